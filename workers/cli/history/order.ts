/** In which order the lines of a history happened. */
import type { HistoryOperation } from '../../core/linearizability/history.ts';
import type { HistoryEntry } from './entry.ts';
import { CommandError } from '../system/terminal.ts';

export type Placed<Item = HistoryEntry> = { readonly entry: Item; readonly line: number };

type Timed = Pick<HistoryEntry, 'time' | 'type'>;

function compareTimes({ entry: a }: Placed<Timed>, { entry: b }: Placed<Timed>): number {
  return a.time! < b.time! ? -1 : a.time! > b.time! ? 1 : 0;
}

/**
 * Whether the lines stand in the order of their times, as far as they have one: then they also tell what came first at
 * one time.
 */
function isInOrder(placed: readonly Placed<Timed>[]): boolean {
  const timed = placed.filter(({ entry }) => entry.time !== null);
  return timed.every((item, at) => at === 0 || compareTimes(timed[at - 1]!, item) <= 0);
}

/**
 * Lines in the order of their times: logs of several clients may stand one after the other.
 * @returns null where they stand in it already
 * @throws CommandError where a line without a time could be anywhere
 */
export function byTime<Item extends Timed>(placed: readonly Placed<Item>[]): readonly Placed<Item>[] | null {
  if (isInOrder(placed)) return null;
  const untimed = placed.find(({ entry }) => entry.time === null);
  if (untimed) {
    throw new CommandError(
      'line {line}: time is missing; the lines are not in the order of their times, so each needs one',
      { line: untimed.line },
    );
  }
  return placed.toSorted(compareTimes);
}

/**
 * Operations that touch at one time, in different logs, may have overlapped: there, invocations come before results.
 * @param events what stands at each place of the history
 * @returns the operations at their new places, and what stands there
 */
export function overlapping<Item extends Timed>(
  operations: readonly HistoryOperation[],
  events: readonly Placed<Item>[],
): { readonly operations: readonly HistoryOperation[]; readonly events: readonly Placed<Item>[] } {
  const isResult = (place: number): number => (events[place]!.entry.type === 'invoke' ? 0 : 1);
  const places = events
    .map((_, place) => place)
    .sort((a, b) => compareTimes(events[a]!, events[b]!) || isResult(a) - isResult(b) || a - b);
  const moved = new Map(places.map((before, after) => [before, after]));
  return {
    operations: operations.map((operation) => ({
      ...operation,
      invoked: moved.get(operation.invoked)!,
      returned: operation.returned === null ? null : moved.get(operation.returned)!,
    })),
    events: places.map((place) => events[place]!),
  };
}

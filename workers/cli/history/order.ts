/** Orders the lines of a history in time. */
import type { HistoryOperation } from '../../core/linearizability/history.ts';
import type { HistoryEntry } from './entry.ts';
import { CommandError } from '../system/terminal.ts';

export type Placed<Item = HistoryEntry> = { readonly entry: Item; readonly line: number };

type Timed = Pick<HistoryEntry, 'time' | 'type'>;

function compareTimes({ entry: a }: Placed<Timed>, { entry: b }: Placed<Timed>): number {
  return a.time! < b.time! ? -1 : a.time! > b.time! ? 1 : 0;
}

/** Whether the lines with timestamps are sorted by them. If so, the line order also breaks ties. */
function isInOrder(placed: readonly Placed<Timed>[]): boolean {
  const timed = placed.filter(({ entry }) => entry.time !== null);
  return timed.every((item, at) => at === 0 || compareTimes(timed[at - 1]!, item) <= 0);
}

/**
 * Sorts lines by time: the logs of several clients may be concatenated.
 * @returns null if they are already sorted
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
 * @param events the entry at each position of the history
 * @returns the operations at their new positions, and the reordered entries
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

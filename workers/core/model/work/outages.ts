/** The outages of a run: those of its groups, and the times in which a protocol was unavailable, merged. */
import { onClock, type Nanoseconds } from '../time.ts';
import type { GroupOutage } from './score.ts';
import type { Period } from './state.ts';

/** An intervention that was applied. `isRepair`: it restores a link or a node. `isBreak`: it takes one away. */
export type Fault = {
  readonly id: string;
  readonly time: Nanoseconds;
  readonly isRepair: boolean;
  readonly isBreak: boolean;
};

export type RunOutage = {
  readonly from: Nanoseconds;
  /** Null while the outage lasts. */
  readonly to: Nanoseconds | null;
  /** The outage's units that failed, that were done late, and that are still overdue. */
  readonly failed: number;
  readonly late: number;
  readonly overdue: number;
  /** The intervention just before the outage. */
  readonly cause: Fault | null;
  /** The affected groups. */
  readonly groups: readonly string[];
  /** It has ended only because a group's work has, and that group has done nothing since. */
  readonly hasStopped?: true;
};

/** An outage before merging. Those of one `layer` count different units; another layer may count the same ones again. */
export type PartialOutage = RunOutage & { readonly layer: string };

/** An outage is `failing` or `falling-behind` by most of its bad units; a silence of over half of it is `stalled`. */
export function periodsOf({ from, to, bad, failed, silence, hasStopped }: GroupOutage, now: Nanoseconds): Period[] {
  // The instant of the last unit is part of an outage that only the end of the work has ended.
  const whole: Period = {
    from,
    to: to && hasStopped ? to + 1 : to,
    state: failed >= bad / 2 ? 'failing' : 'falling-behind',
    ...(hasStopped && { hasStopped }),
  };
  if (silence.to - silence.from <= ((to ?? now) - from) / 2) return [whole];
  const end = to === null && silence.to === now ? null : silence.to;
  return [whole, { from: silence.from, to: end, state: 'stalled', countsFrom: 2 * silence.from - from }];
}

/** An outage's likely cause: the last intervention from `earliest` to its start, preferring faults to repairs. */
export function causeOf(faults: readonly Fault[], earliest: Nanoseconds, from: Nanoseconds): Fault | null {
  const recent = faults.filter(({ time }) => earliest <= time && time <= from);
  return recent.findLast(({ isRepair }) => !isRepair) ?? recent.at(-1) ?? null;
}

export function hasFaultBetween(faults: readonly Fault[], after: Nanoseconds, until: Nanoseconds): boolean {
  return faults.some(({ time, isRepair }) => !isRepair && after < time && time <= until);
}

/** Joins several outages, which are sorted by start time, into one. */
export function joinOutages(parts: readonly (RunOutage & { readonly layer?: string })[]): RunOutage {
  const layers = [...new Set(parts.map(({ layer }) => layer))];
  const most = (count: 'failed' | 'late' | 'overdue'): number =>
    Math.max(...layers.map((layer) => parts.reduce((sum, part) => sum + (part.layer === layer ? part[count] : 0), 0)));
  const end = parts.reduce((latest, { to }) => Math.max(latest, to ?? Infinity), 0);
  return {
    from: parts[0]!.from,
    to: end === Infinity ? null : end,
    failed: most('failed'),
    late: most('late'),
    overdue: most('overdue'),
    cause: parts[0]!.cause,
    groups: [...new Set(parts.flatMap(({ groups }) => groups))],
    ...(parts.some(({ hasStopped }) => hasStopped) && { hasStopped: true }),
  };
}

/** How much of a period lies in outages. */
export function sumOutages(outages: readonly RunOutage[], from: Nanoseconds, to: Nanoseconds): Nanoseconds {
  const lengths = outages.map((outage) => Math.min(to, outage.to ?? to) - Math.max(from, outage.from));
  return lengths.reduce((sum, length) => sum + Math.max(0, length), 0);
}

/** The same for a reader, who sees the outages' starts and ends as the clock shows them. */
export function sumOutagesOnClock(outages: readonly RunOutage[], from: Nanoseconds, to: Nanoseconds): Nanoseconds {
  const shown = outages.map((outage) => ({ ...outage, from: onClock(outage.from), to: onClock(outage.to ?? to) }));
  return sumOutages(shown, onClock(from), to);
}

/** Merges outages that overlap. */
export function mergeOutages(all: readonly PartialOutage[]): readonly RunOutage[] {
  const overlapping: PartialOutage[][] = [];
  let end = -1;
  for (const next of all.toSorted((a, b) => a.from - b.from)) {
    if (next.from > end) overlapping.push([]);
    overlapping.at(-1)!.push(next);
    end = Math.max(end, next.to ?? Infinity);
  }
  return overlapping.map(joinOutages);
}

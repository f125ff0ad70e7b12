/** The state of a run, or of one of its groups, at any time. It follows from the outages. */
import type { Nanoseconds } from '../time.ts';

/** From worst to best. */
export const outageStates = ['stalled', 'failing', 'falling-behind'] as const;
export const workStates = [...outageStates, 'healthy', 'idle'] as const;
export type WorkState = (typeof workStates)[number];

/** Whether a state shows no problem: healthy or idle. */
export function isWell(state: WorkState): boolean {
  return state === 'healthy' || state === 'idle';
}

export function worstOf(states: readonly WorkState[]): WorkState {
  return workStates.find((state) => states.includes(state)) ?? 'idle';
}

/** A period in which a run or a group was unhealthy. `to` is null while it lasts. */
export type Period = {
  readonly from: Nanoseconds;
  readonly to: Nanoseconds | null;
  readonly state: WorkState;
  /** The intervention just before it. */
  readonly cause?: { readonly time: Nanoseconds } | null;
  /** It has ended only because the work has. */
  readonly hasStopped?: true;
  /** A silence is a stall only once it has lasted for half of its outage so far. */
  readonly countsFrom?: Nanoseconds;
};

export function covers({ from, to }: Omit<Period, 'state'>, time: Nanoseconds): boolean {
  return from <= time && time < (to ?? Infinity);
}

/**
 * The worst state of the periods that cover a time, and since when. A stall counts only as `failing` while other groups
 * are served, that is, if a unit was completed in its latter half.
 * @param reading the live metrics at that time; outside the periods its `state` distinguishes idle from healthy
 */
export function stateAt(
  periods: readonly Period[],
  reading: { readonly time: Nanoseconds; readonly state: WorkState; readonly lastDoneAt?: Nanoseconds | null },
): { readonly state: WorkState; readonly since: Nanoseconds | null } {
  const { time, lastDoneAt } = reading;
  const present = periods.filter((period) => covers(period, time) && time >= (period.countsFrom ?? 0));
  if (present.length === 0) return { state: reading.state === 'idle' ? 'idle' : 'healthy', since: null };
  const worst = worstOf(present.map(({ state }) => state));
  const since = Math.min(...present.filter(({ state }) => state === worst).map(({ from }) => from));
  return { state: worst === 'stalled' && (lastDoneAt ?? 0) > (since + time) / 2 ? 'failing' : worst, since };
}

/**
 * The requests that ended in the last seconds. The slices of the other charts grow with the run, and would reach back
 * further than the label says.
 */
import type { TapeEvent } from '../../../../core/model/event.ts';
import type { Fold, Metric, WorldView } from '../../../../core/model/invariant.ts';
import { MILLISECOND, SECOND, type Nanoseconds } from '../../../../core/model/time.ts';
import { addDelays, delayAt, noDelays, withDelay, type DelaySamples } from '../../../../core/model/work/delays.ts';

/** Long enough for a meaningful p99, and short enough that a changed setting soon shows. */
export const LATELY = 3 * SECOND;
/** The name of the metric for the percentage of requests that failed within the last `LATELY`. */
export const FAILED_LATELY = 'failedLatelyPercent';
/** The window's start moves in steps of this length. */
const SLOT = 100 * MILLISECOND;

type Slot = { readonly from: Nanoseconds; readonly delays: DelaySamples; readonly failed: number };
export type Slots = readonly Slot[];

const within = (slots: Slots, time: Nanoseconds): Slots => slots.filter(({ from }) => from >= time - LATELY);

function see(slots: Slots, { time, effects }: TapeEvent): Slots {
  const from = time - (time % SLOT);
  const isOpen = slots.at(-1)?.from === from;
  let { delays, failed } = isOpen ? slots.at(-1)! : { delays: noDelays, failed: 0 };
  for (const effect of effects) {
    if (effect.kind !== 'note') continue;
    const { key, args } = effect;
    if (key === 'balance.done') delays = withDelay(delays, Math.round(Number(args['took']) * MILLISECOND));
    if (key === 'balance.fail') failed += 1;
    if (key === 'balance.forgotten') failed += Number(args['requests']);
  }
  return [...(isOpen ? slots.slice(0, -1) : within(slots, time)), { from, delays, failed }];
}

export const latelyRecord: Fold<Slots> = {
  on: ['balance.done', 'balance.fail', 'balance.forgotten'],
  initial: [],
  step: see,
};

export function delaysLately(slots: Slots, time: Nanoseconds): DelaySamples {
  return within(slots, time).reduce((all, { delays }) => addDelays(all, delays), noDelays);
}

/** Creates a metric: the given latency percentile, in ms, of the recently answered requests. */
export function recentLatencyMetric(name: string, percent: number): Metric<Slots> {
  return {
    name,
    ...latelyRecord,
    read(slots, { time }) {
      const latency = delayAt(delaysLately(slots, time), percent);
      return latency === null ? null : latency / MILLISECOND;
    },
  };
}

/**
 * A metric: the percentage of recently ended requests that failed; null if none has ended.
 * @param lost counts the requests sent after `since` that will never be answered; they count as failed
 */
export function failedLatelyMetric(
  name: string,
  lost: (worldView: WorldView, since: Nanoseconds) => number,
): Metric<Slots> {
  return {
    name,
    ...latelyRecord,
    read(all, worldView) {
      const slots = within(all, worldView.time);
      const failed = slots.reduce((total, slot) => total + slot.failed, lost(worldView, worldView.time - LATELY));
      const ended = slots.reduce((total, { delays }) => total + delays.histogram.count, failed);
      return ended === 0 ? null : (100 * failed) / ended;
    },
  };
}

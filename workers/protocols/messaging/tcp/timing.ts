/** Round-trip times and the retransmission timeout (RFC 6298). */
import { MILLISECOND, SECOND, type Nanoseconds } from '../../../core/model/time.ts';
import type { Draft, Timing } from './state.ts';

/** The timeout before the first RTT sample (RFC 6298, 2.1). */
export const FIRST_TIMEOUT = SECOND;

/** Linux waits no longer than this (`tcp_rto_max_ms`). */
const TIMEOUT_MAX = 120 * SECOND;

/** Linux keeps the part of the timeout that allows for variation at least this long. */
const VARIATION_MIN = 200 * MILLISECOND;

export const nothingMeasured: Timing = {
  smoothed: null,
  variation: 0,
  least: 0,
  margin: 0,
  marginMost: 0,
  marginUntil: 0,
  reordered: false,
  newest: null,
  probed: null,
};

/** RFC 6298, 2.2 and 2.3, with α = 1/8 and β = 1/4. */
export function measure(timing: Draft['timing'], sample: Nanoseconds): void {
  const { smoothed, variation, least } = timing;
  timing.least = least === 0 ? sample : Math.min(least, sample);
  if (smoothed === null) {
    timing.smoothed = sample;
    timing.variation = Math.floor(sample / 2);
  } else {
    timing.variation = Math.floor((3 * variation + Math.abs(smoothed - sample)) / 4);
    timing.smoothed = Math.floor((7 * smoothed + sample) / 8);
  }
  timing.marginMost = Math.max(timing.marginMost, 4 * timing.variation);
  timing.margin = Math.max(timing.margin, timing.marginMost);
}

/** Lets the margin fall, once a round trip (Linux: `tcp_rtt_estimator`). */
export function relaxMargin({ timing, sending }: Draft): void {
  if (sending.una <= timing.marginUntil) return;
  timing.margin -= Math.floor((timing.margin - timing.marginMost) / 4);
  timing.marginMost = 0;
  timing.marginUntil = sending.next;
}

/**
 * SRTT + 4 · RTTVAR, at least `shortest` (RFC 6298, 2.4), doubled for each time that it ran out in a row.
 * Like Linux, it adds at least 200 ms to SRTT, unless a shorter timeout is wanted.
 */
export function timeoutOf({ smoothed, margin }: Timing, shortest: Nanoseconds, tries: number): Nanoseconds {
  const once =
    smoothed === null
      ? FIRST_TIMEOUT
      : Math.max(shortest, smoothed + Math.max(margin, Math.min(shortest, VARIATION_MIN)));
  let timeout = once;
  for (let doubled = 0; doubled < tries && timeout < TIMEOUT_MAX; doubled++) timeout *= 2;
  return Math.min(timeout, TIMEOUT_MAX);
}

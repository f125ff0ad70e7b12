/** When requests and messages arrive. The times depend on nothing but the seed, so two runs are given the same work. */
import type { DrawKey } from '../../../core/model/protocol.ts';
import { SECOND, type Nanoseconds } from '../../../core/model/time.ts';
import { variate } from '../variates.ts';

export type Drawing = { draw(of: DrawKey, below: number): number };

/** `rate` is that of all sources together; `burst` counts only for bursty arrivals. */
export type Pattern = {
  readonly arrivals: 'constant' | 'poisson' | 'bursty' | 'trace';
  readonly rate: number;
  readonly burst: number;
};

/** A source's index (`place`), the number of sources (`clients`), and the number of requests that it has made. */
export type Source = { readonly place: number; readonly clients: number; readonly begun: number };

/** The gap before the `number`-th arrival of a Poisson process. */
export function poissonGap(self: Drawing, mean: Nanoseconds, number: number): Nanoseconds {
  return variate('exponential', mean, 0, (n, below) => self.draw(['arrival', number, n], below));
}

/** The time from a source's last request to its next, in an open loop. */
export function arrivalGap(
  self: Drawing,
  { arrivals, rate, burst }: Pattern,
  { begun, place, clients }: Source,
): Nanoseconds {
  const mean = Math.round((SECOND * clients) / rate);
  switch (arrivals) {
    case 'constant':
    case 'trace':
      // The sources take turns.
      return begun === 0 ? Math.floor((mean * place) / clients) : mean;
    case 'poisson':
      return poissonGap(self, mean, begun);
    case 'bursty':
      return begun % burst > 0 ? 0 : poissonGap(self, mean * burst, begun);
  }
}

/** The rate at a time. It is linear between two points, and constant before the first and after the last. */
export type RatePoint = { readonly at: Nanoseconds; readonly rate: number };

/**
 * When the area under a curve, counted from a time, has grown to a given number of requests. A gap that is drawn for
 * one request a second thus becomes the gap at a changing rate (Çinlar's inversion).
 * @returns null if the rate falls to 0 for good before that
 */
export function timeAfterRequests(
  curve: readonly RatePoint[],
  from: Nanoseconds,
  requests: number,
): Nanoseconds | null {
  let [time, left] = [from, requests];
  for (let next = curve.findIndex(({ at }) => at > from); next >= 0 && next < curve.length; next++) {
    const [start, end] = [curve[next - 1] ?? curve[0]!, curve[next]!];
    if (end.at <= time) continue;
    const slope = end.at === start.at ? 0 : ((end.rate - start.rate) * SECOND) / (end.at - start.at);
    const rate = end.rate - (slope * (end.at - time)) / SECOND;
    const area = (((rate + end.rate) / 2) * (end.at - time)) / SECOND;
    if (area > left) {
      const reached = Math.sqrt(Math.max(0, rate * rate + 2 * slope * left));
      return left === 0 ? time : time + Math.round((2 * left * SECOND) / (rate + reached));
    }
    [time, left] = [end.at, left - area];
  }
  const { rate } = curve.at(-1)!;
  return rate > 0 ? time + Math.round((left * SECOND) / rate) : null;
}

/** The load of clients, from the times of their recorded requests. */
import { MICROSECOND, SECOND, type Nanoseconds } from '../../../core/model/time.ts';
import type { JsonObject } from '../../../core/util/json.ts';
import type { Call } from '../calls.ts';
import { grouped, mean, rateOf, rounded, sum, variation } from '../messages.ts';
import { writeTime } from './times.ts';

/** Up to this many requests are replayed as recorded, since random arrivals would give other counts. */
const REPLAYED_MAX = 200;
const WINDOWS = 10;
/** Chance exceeds this χ² of ten windows once in a thousand. */
const STEADY_MAX = 27.9;
/** Below this coefficient of variation, gaps count as constant. */
const EVEN = 0.4;

const writeRate = (rate: number): string => `${Math.min(1_000_000, Math.max(0.001, rounded(rate)))}/s`;

function fitRate(times: readonly Nanoseconds[]): JsonObject {
  const width = times.at(-1)! / WINDOWS;
  const windows = grouped(times, (time) => Math.min(WINDOWS - 1, Math.floor(time / width)));
  const counts = Array.from({ length: WINDOWS }, (_, at) => windows.get(at)?.length ?? 0);
  const usual = times.length / WINDOWS;
  const isSteady = sum(counts.map((count) => (count - usual) ** 2 / usual)) <= STEADY_MAX;
  const points = counts.map((count, at) => ({
    at: writeTime((at + 0.5) * width),
    rate: writeRate((count * SECOND) / width),
  }));
  const isEven = variation(times.slice(1).map((time, at) => time - times[at]!)) < EVEN;
  return { rate: isSteady ? writeRate(rateOf(times)) : points, ...(isEven && { arrivals: 'constant' }) };
}

/** For how many requests each of these stands, as the traces state it. */
export const findSampling = (calls: readonly Call[]): number =>
  Math.min(1_000_000, rounded(mean(calls.map(({ span }) => span?.sampled ?? 1)) ?? 1));

/** @returns the settings of the clients, and how long their load lasts */
export function fitArrivals(
  calls: readonly Call[],
  nameCall: (call: Call) => string,
): { settings: JsonObject; length: Nanoseconds } {
  const times = calls.map(({ time }) => time - calls[0]!.time);
  const mix = [...grouped(calls, nameCall)];
  const isReplayed = (calls.length <= REPLAYED_MAX && findSampling(calls) === 1) || times.at(-1) === 0;
  const entries = calls.map(
    (call, at) => `${Math.round(times[at]! / MICROSECOND) / 1e6}s${mix.length > 1 ? ` ${nameCall(call)}` : ''}`,
  );
  const shares = mix.map(([to, own]) => [to, `${Number(((100 * own.length) / calls.length).toFixed(3))}%`]);
  return {
    settings: {
      calls: mix.length > 1 ? Object.fromEntries(shares) : mix[0]![0],
      ...(isReplayed ? { trace: entries.join('; ') } : fitRate(times)),
    },
    length: times.at(-1)!,
  };
}

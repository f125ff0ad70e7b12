import type { Json } from '../util/json.ts';
import { TIME_MAX, type Nanoseconds } from './time.ts';

/**
 * One request of a trace: the time from the start of the run, and optionally a key and a service time. A bare number is
 * the time alone.
 */
export type Traced = Nanoseconds | { readonly time: Nanoseconds; readonly key?: string; readonly work?: Nanoseconds };

export function tracedTime(traced: Traced): Nanoseconds {
  return typeof traced === 'number' ? traced : traced.time;
}

function isTime(value: Json | undefined): boolean {
  return typeof value === 'number' && Number.isSafeInteger(value) && value >= 0 && value <= TIME_MAX;
}

/** Whether a JSON value is a valid request of a trace. */
export function isTraced(value: Json): value is Traced {
  if (typeof value !== 'object' || value === null || Array.isArray(value)) return isTime(value);
  const { time, key, work, ...others } = value as { readonly [name: string]: Json };
  return (
    isTime(time) &&
    (key === undefined || typeof key === 'string') &&
    (work === undefined || isTime(work)) &&
    Object.keys(others).length === 0
  );
}

type Load = { readonly curve?: readonly { at: Nanoseconds }[]; readonly trace?: readonly Traced[] };

/** The last point of a curve, or the last request of a log, in any of these processes. */
export function endOfLoad(processes: readonly { readonly config: object }[]): Nanoseconds {
  return processes.reduce((latest, { config }) => {
    const { curve, trace } = config as Load;
    const lastRequest = Array.isArray(trace) ? tracedTime(trace.at(-1) ?? 0) : 0;
    return Math.max(latest, lastRequest, (Array.isArray(curve) && curve.at(-1)?.at) || 0);
  }, 0);
}

/** The arithmetic of rate limits and retries, which balancers and services share. */
import { SECOND, type Nanoseconds } from '../../../core/model/time.ts';
import type { DrawKey } from '../../../core/model/protocol.ts';
import type { Drawing } from './arrivals.ts';

export type TokenBucket = { readonly level: number; readonly at: Nanoseconds };

/** Refills the bucket by `rate` tokens a second up to `burst`, and takes one token if there is one. */
export function takeToken(
  before: TokenBucket,
  now: Nanoseconds,
  rate: number,
  burst: number,
): { readonly bucket: TokenBucket; readonly granted: boolean } {
  const level = Math.min(burst, before.level + ((now - before.at) * rate) / SECOND);
  const granted = level >= 1;
  return { bucket: { level: granted ? level - 1 : level, at: now }, granted };
}

/** A retry waits a drawn part of this time: it doubles with each attempt, up to 10 times the base (Envoy). */
function backOffRange(base: Nanoseconds, attempt: number): Nanoseconds {
  let factor = 1;
  for (let tried = 1; tried < attempt && factor < 10; tried++) factor *= 2;
  return base * Math.min(10, factor);
}

/** @param of what the draw is for */
export function drawBackOff(self: Drawing, base: Nanoseconds, attempt: number, of: DrawKey): Nanoseconds {
  const range = backOffRange(base, attempt);
  return range === 0 ? 0 : self.draw(of, range);
}

/** Retries at once: a per cent of the requests under way, and 3 in any case (Envoy, `retry_budget`). 0%: no budget. */
export function retriesAllowed(underway: number, percent: number): number {
  return percent === 0 ? Infinity : Math.max(3, Math.floor((underway * percent) / 100));
}

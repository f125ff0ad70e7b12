/** The rate limit of balancers and services. */
import { SECOND, type Nanoseconds } from '../../../core/model/time.ts';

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

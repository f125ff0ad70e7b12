import { decimal, explainEach, type Candidate, type Policy } from './policy.ts';
import { MILLISECOND, type Nanoseconds } from '../../../core/model/time.ts';
import { exp } from '../../shared/variates.ts';

type Measured = Pick<Candidate, 'latency' | 'latencyAt'>;

/** Finagle's load for a server that has requests in flight and has never answered (ns). */
const PENALTY = 0x7fffffffffff;

/**
 * Updates the peak EWMA with a sample (Finagle, `Metric.observe`): a slower sample counts at once, a faster one
 * gradually.
 */
export function observeLatency(
  { latency, latencyAt }: Measured,
  sample: Nanoseconds,
  now: Nanoseconds,
  decay: Nanoseconds,
): Measured {
  if (sample > latency) return { latency: sample, latencyAt: now };
  const old = exp(-Math.min(700, Math.max(0, now - latencyAt) / decay));
  return { latency: latency * old + sample * (1 - old), latencyAt: now };
}

/** Decays a server's latency on reading: Finagle treats each read as a sample of 0, so old samples fade. */
export function withDecayedLatency<One extends Measured>(one: One, now: Nanoseconds, decay: Nanoseconds): One {
  return { ...one, ...observeLatency(one, 0, now, decay) };
}

/** The expected wait at a server: the peak EWMA of its latency × (requests in flight + 1). */
function waitOf({ latency, active }: Candidate): number {
  return latency === 0 && active > 0 ? PENALTY + active : latency * (active + 1);
}

const milliseconds = (load: number): string => (load >= PENALTY ? '∞' : decimal(load / MILLISECOND));

/** Draws two distinct candidates at random, or the only one. */
function pairOf(
  candidates: readonly Candidate[],
  draw: (below: number) => number,
): readonly [Candidate] | readonly [Candidate, Candidate] {
  if (candidates.length === 1) return [candidates[0]!];
  const first = draw(candidates.length);
  const second = draw(candidates.length - 1);
  return [candidates[first]!, candidates[second < first ? second : second + 1]!];
}

function waitText(server: Candidate): string {
  return `${decimal(server.latency / MILLISECOND)} · (${server.active} + 1) = ${milliseconds(waitOf(server))} ms`;
}

/**
 * Least response time: of two distinct random servers, the one with the shorter expected wait; the second on a tie.
 */
export const peakEwma: Policy<null> = {
  id: 'peak-ewma',
  source: 'Finagle, P2CPick with PeakEwma; linkerd',
  initial: () => null,
  pick(state, candidates, { now }, draw, { decay }) {
    const drawn = pairOf(candidates, draw).map((one) => withDecayedLatency(one, now, decay));
    const [first, last = first!] = drawn;
    const least = waitOf(first!) < waitOf(last) ? first! : last;
    return {
      server: least.index,
      state,
      why: () => ({ steps: [...explainEach(drawn, waitText), `min = ${milliseconds(waitOf(least))} ms`] }),
      drawn: drawn.map(({ index }) => index),
    };
  },
};

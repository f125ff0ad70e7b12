/** CUBIC (RFC 9438) with Linux's constants, and HyStart, with which Linux leaves slow start before a loss. */
import { MILLISECOND, SECOND, type Nanoseconds } from '../../../../core/model/time.ts';
import type { Cubic, Draft, Epoch, Round } from '../state.ts';

/** The share of the window that is left after a loss. */
export const BETA = 717 / 1024;

/** Segments per cubed second. */
const C = 0.4;

/** The increase in segments per round trip at which a flow that reduces to `BETA` matches Reno (RFC 9438, 4.3). */
const ALPHA = (3 * (1 - BETA)) / (1 + BETA);

export const freshCubic: Cubic = { peak: 0, epoch: null, round: null };

/** Newton's method from above: `Math.cbrt` may differ between engines. */
export function cubeRoot(value: number): number {
  if (value === 0) return 0;
  let root = Math.max(1, value);
  for (;;) {
    const next = (2 * root + value / (root * root)) / 3;
    if (next >= root) return root;
    root = next;
  }
}

/** A flow that loses below its last peak aims lower still, to make room for others (RFC 9438, 4.7). */
export function afterLoss({ peak }: Cubic, window: number): Cubic {
  return { peak: window < peak ? Math.floor((window * (1 + BETA)) / 2) : window, epoch: null, round: null };
}

function epochFrom(peak: number, window: number, now: Nanoseconds): Epoch {
  const plateau = Math.max(peak, window);
  return { plateauAt: now + Math.round(cubeRoot((plateau - window) / C) * SECOND), plateau, renoWindow: window };
}

/**
 * Moves along the curve.
 * @returns how many acknowledged segments are worth one segment more in the window
 */
export function followCurve(
  { congestion, timing }: Draft,
  cubic: Cubic,
  acknowledged: number,
  now: Nanoseconds,
): number {
  const { window } = congestion;
  const { plateauAt, plateau, renoWindow: before } = cubic.epoch ?? epochFrom(cubic.peak, window, now);
  const renoWindow = before + (ALPHA * acknowledged) / window;
  congestion.cubic = { peak: cubic.peak, epoch: { plateauAt, plateau, renoWindow }, round: null };
  const seconds = (now + timing.least - plateauAt) / SECOND;
  const target = Math.max(plateau + Math.trunc(C * seconds * seconds * seconds), Math.floor(renoWindow));
  const cost = target > window ? Math.floor(window / (target - window)) : 100 * window;
  // Before the first loss the window grows by at least 5% a round trip, and never by more than half.
  return Math.max(2, cubic.peak === 0 ? Math.min(cost, 20) : cost);
}

/** The curve does not advance while the sender is idle (RFC 9438, 5.8). */
export function afterPause(cubic: Cubic, pause: Nanoseconds): Cubic {
  const { epoch } = cubic;
  return epoch ? { ...cubic, epoch: { ...epoch, plateauAt: epoch.plateauAt + pause } } : cubic;
}

const HYSTART_WINDOW_MIN = 16;
const HYSTART_SAMPLES = 8;
const TRAIN_GAP = 2 * MILLISECOND;

/** Whether closely spaced acknowledgements last for half a round trip, or a queue has made the round trip longer. */
function isPathFull({ startedAt, trainAt, samples, least }: Round, shortest: Nanoseconds): boolean {
  const rise = Math.min(Math.max(shortest / 8, 4 * MILLISECOND), 16 * MILLISECOND);
  return trainAt - startedAt > (shortest + MILLISECOND) / 2 || (samples > HYSTART_SAMPLES && least > shortest + rise);
}

/** HyStart: takes a round-trip time of slow start, and ends slow start when the path is full. */
export function watchSlowStart({ congestion, sending, timing }: Draft, sample: Nanoseconds, now: Nanoseconds): void {
  const { cubic, window } = congestion;
  if (!cubic) return;
  const before =
    cubic.round && sending.una <= cubic.round.until
      ? cubic.round
      : { until: sending.next, startedAt: now, trainAt: now, samples: 0, least: sample };
  const trainAt = now - before.trainAt <= TRAIN_GAP ? now : before.trainAt;
  const round =
    window < HYSTART_WINDOW_MIN
      ? before
      : { ...before, trainAt, samples: before.samples + 1, least: Math.min(before.least, sample) };
  congestion.cubic = { ...cubic, round };
  if (isPathFull(round, timing.least)) congestion.threshold = window;
}

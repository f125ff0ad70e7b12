import type { Speed } from '../state/types.ts';

/** The playback speeds offered, slowest first. At `even`, every event takes the same wall-clock time. */
export const SPEEDS: readonly Speed[] = [
  'even',
  0.001,
  0.002,
  0.005,
  0.01,
  0.02,
  0.05,
  0.1,
  0.2,
  0.5,
  1,
  2,
  5,
  10,
  20,
  50,
  100,
];

const rank = (speed: Speed): number => (speed === 'even' ? 0 : speed);

/** The next slower (−1) or faster (1) of the offered speeds; `speed` itself if there is none. */
export function nextSpeed(speed: Speed, direction: 1 | -1): Speed {
  const next =
    direction === 1
      ? SPEEDS.find((other) => rank(other) > rank(speed))
      : SPEEDS.findLast((other) => rank(other) < rank(speed));
  return next ?? speed;
}

import { MARGIN } from './axis.ts';

/** Half the height of a bracket, and how close two may come (px). */
const HALF = 7;
const CLOSEST = 6;

/** Brackets at the ends of a span of the rail, from `start` to `end` px. A bracket that is out of view is omitted. */
export function bracketsPath(start: number, end: number, width: number, y: number): string {
  // Push apart the brackets of a very short span, which would overlap.
  const apart = Math.max(0, (CLOSEST - (end - start)) / 2);
  return [start - apart, end + apart]
    .filter((x) => x >= MARGIN - 1 && x <= width - MARGIN + 1)
    .map((x) => `M${x.toFixed(1)} ${y - HALF}v${2 * HALF}`)
    .join('');
}

/** A crack between rows, for nodes in columns: in each column it passes between the nodes of the two sides. */
import { OUTSIDE, type CrackRoom } from './crack.ts';
import type { Box, Point } from '../layout/geometry.ts';

/** The crack's distance from the corner of a frame that it goes around (px). */
const CORNER = 6;

type Range = { readonly left: number; readonly right: number; readonly top: number; readonly bottom: number };

/**
 * @param isAbove the side that a node is on
 * @returns the crack's path from the stage's left edge to its right, and its least distance from the nodes (px); null
 *   if the sides do not lie one above the other
 */
export function betweenRows(
  boxes: readonly Box[],
  isAbove: (at: number) => boolean,
  { width, height }: Pick<CrackRoom, 'width' | 'height'>,
): { readonly way: readonly Point[]; readonly room: number } | null {
  const ranges = columnsOf(boxes).map((column): Range => {
    const of = (above: boolean): readonly Box[] => column.filter((at) => isAbove(at) === above).map((at) => boxes[at]!);
    const all = column.map((at) => boxes[at]!);
    return {
      left: Math.min(...all.map(({ x, halfWidth }) => x - halfWidth)) - CORNER,
      right: Math.max(...all.map(({ x, halfWidth }) => x + halfWidth)) + CORNER,
      top: Math.max(0, ...of(true).map(({ y, halfHeight }) => y + halfHeight)),
      bottom: Math.min(height, ...of(false).map(({ y, halfHeight }) => y - halfHeight)),
    };
  });
  if (ranges.length < 2 || ranges.some(({ top, bottom }) => bottom <= top)) return null;
  const middle = ({ top, bottom }: Range): number => (top + bottom) / 2;
  const way = ranges.flatMap((range): readonly Point[] => [
    { x: range.left, y: middle(range) },
    { x: range.right, y: middle(range) },
  ]);
  return {
    way: [{ x: -OUTSIDE, y: way[0]!.y }, ...way, { x: width + OUTSIDE, y: way.at(-1)!.y }],
    room: Math.min(...ranges.map(({ top, bottom }) => (bottom - top) / 2)),
  };
}

/** Groups vertically aligned boxes into columns, from left to right. */
function columnsOf(boxes: readonly Box[]): readonly (readonly number[])[] {
  const columns: number[][] = [];
  let end = -Infinity;
  const order = boxes
    .map((_, at) => at)
    .toSorted((a, b) => boxes[a]!.x - boxes[a]!.halfWidth - (boxes[b]!.x - boxes[b]!.halfWidth));
  for (const at of order) {
    const { x, halfWidth } = boxes[at]!;
    if (x - halfWidth >= end) columns.push([]);
    columns.at(-1)!.push(at);
    end = Math.max(end, x + halfWidth);
  }
  return columns;
}

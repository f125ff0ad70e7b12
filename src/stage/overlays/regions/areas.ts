/** Computes each region's area, which holds its nodes and no others, with room for its name. */
import type { NodeId } from '../../../../workers/core/model/topology.ts';
import { anyOverlap, textWidth, totalOverlap, type Box, type Point } from '../../layout/geometry.ts';
import { outlineAround } from '../../paint/groups.ts';

export type Member = { readonly id: NodeId; readonly region: string | undefined; readonly box: Box };

/** `box`: null if the area is not a rectangle. `name`: the start of the baseline of the region's name. */
export type Area = { readonly region: string; readonly path: string; readonly box: Box | null; readonly name: Point };

/** The height of the line with a region's name, and the radius of the corners (px). */
const REGION_HEAD = 18;
const CORNER = 8;
/** The paddings to try between an area's edge and its contents, the largest first (px). */
const MARGINS = [12, 3];

const cornersOf = ({ x, y, halfWidth, halfHeight }: Box, inset = 0): readonly Point[] =>
  [-1, 1].flatMap((right) =>
    [-1, 1].map((down) => ({ x: x + right * (halfWidth - inset), y: y + down * (halfHeight - inset) })),
  );

function enclose(region: string, boxes: readonly Box[], margin: number): Box {
  const corners = boxes.flatMap((box) => cornersOf(box));
  const [xs, ys] = [corners.map(({ x }) => x), corners.map(({ y }) => y)];
  const [left, right] = [Math.min(...xs) - margin, Math.max(...xs) + margin];
  const [top, bottom] = [Math.min(...ys) - margin / 2 - REGION_HEAD, Math.max(...ys) + margin];
  const halfWidth = Math.max((right - left) / 2, textWidth(region, 12, true) / 2 + CORNER);
  return { x: (left + right) / 2, y: (top + bottom) / 2, halfWidth, halfHeight: (bottom - top) / 2 };
}

/** In the first corner where no text is in the way, from the upper left one. */
function placeName(region: string, area: Box, texts: readonly Box[]): Point {
  const size = { halfWidth: textWidth(region, 12, true) / 2, halfHeight: REGION_HEAD / 2 };
  const aside = area.halfWidth - CORNER - size.halfWidth;
  // Only the top has room for a name; below, the name lies on the outline.
  const rows = [size.halfHeight - area.halfHeight, area.halfHeight];
  const corners = rows.flatMap((dy) => [-aside, aside].map((dx) => ({ x: area.x + dx, y: area.y + dy })));
  const { x, y } = corners.find((corner) => totalOverlap({ ...corner, ...size }, texts) === 0) ?? corners[0]!;
  return { x: x - size.halfWidth, y: y + size.halfHeight - 3 };
}

/**
 * The areas are rectangles, which include their nodes' labels if there is room. If rectangles would overlap, as after a
 * node was dragged, each area closely follows its nodes instead.
 * @param texts the labels on links and the controls, which the names avoid
 */
export function findAreas(
  nodes: readonly Member[],
  wordsAt?: (node: NodeId) => Box | undefined,
  texts: readonly Box[] = [],
): readonly Area[] {
  const regions = [...new Set(nodes.flatMap(({ region }) => region ?? []))];
  const members = regions.map((region) => nodes.filter((node) => node.region === region));
  const outside = nodes.filter(({ region }) => region === undefined).map(({ box }) => box);
  for (const withWords of [true, false]) {
    for (const margin of MARGINS) {
      const held = members.map((own) => own.flatMap(({ id, box }) => [box, (withWords && wordsAt?.(id)) || box]));
      const boxes = held.map((own, at) => enclose(regions[at]!, own, margin));
      if (anyOverlap(boxes) || outside.some((box) => anyOverlap([box, ...boxes]))) continue;
      return boxes.map((box, at) => ({
        region: regions[at]!,
        path: outlineAround(cornersOf(box, CORNER), CORNER),
        box,
        name: placeName(regions[at]!, box, texts),
      }));
    }
  }
  return members.map((own, at) => {
    const { box } = own.reduce((top, node) => (node.box.y < top.box.y ? node : top));
    const path = outlineAround(
      own.flatMap((node) => cornersOf(node.box, CORNER / 2)),
      CORNER,
    );
    return {
      region: regions[at]!,
      path,
      box: null,
      name: { x: box.x - box.halfWidth, y: box.y - box.halfHeight - CORNER },
    };
  });
}

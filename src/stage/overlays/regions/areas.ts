/** Computes each region's area, which holds its nodes and no others, with room for its name. */
import type { NodeId } from '../../../../workers/core/model/topology.ts';
import { anyOverlap, textWidth, type Box, type Point, type Size } from '../../layout/geometry.ts';
import { outlineAround } from '../../paint/groups.ts';

export type Member = { readonly id: NodeId; readonly region: string | undefined; readonly box: Box };

/** `box`: null if the area is not a rectangle. `around`: the rectangle in whose corners its name may stand. */
export type Area = { readonly region: string; readonly path: string; readonly box: Box | null; readonly around: Box };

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

/** The places that a region's name tries: left, right and centre; inside the top, on the bottom, below, then above. */
export function placesOfName({ around: { x, y, halfWidth, halfHeight } }: Area, halfOfName: number): Point[] {
  const aside = halfWidth - CORNER - halfOfName;
  const rows = [REGION_HEAD / 2 - halfHeight, halfHeight, halfHeight + REGION_HEAD / 2, -halfHeight - REGION_HEAD / 2];
  return rows.flatMap((dy) => [-aside, aside, 0].map((dx) => ({ x: x + dx, y: y + dy })));
}

/**
 * The areas are rectangles, which include their nodes' labels if there is room. If rectangles would overlap, as after a
 * node was dragged, each area closely follows its nodes instead.
 */
export function findAreas(
  nodes: readonly Member[],
  stage?: Size,
  wordsAt?: (node: NodeId) => Box | undefined,
): readonly Area[] {
  const regions = [...new Set(nodes.flatMap(({ region }) => region ?? []))];
  const members = regions.map((region) => nodes.filter((node) => node.region === region));
  const outside = nodes.filter(({ region }) => region === undefined).map(({ box }) => box);
  const isOnStage = (box: Box): boolean =>
    !stage || cornersOf(box).every(({ x, y }) => Math.min(x, y, stage.width - x, stage.height - y) > 0);
  for (const withWords of [true, false]) {
    for (const margin of MARGINS) {
      const held = members.map((own) => own.flatMap(({ id, box }) => [box, (withWords && wordsAt?.(id)) || box]));
      const boxes = held.map((own, at) => enclose(regions[at]!, own, margin));
      const canShrink = withWords || margin !== MARGINS.at(-1);
      if (canShrink && !boxes.every(isOnStage)) continue;
      if (anyOverlap(boxes) || outside.some((box) => anyOverlap([box, ...boxes]))) continue;
      return boxes.map((box, at) => ({
        region: regions[at]!,
        path: outlineAround(cornersOf(box, CORNER), CORNER),
        box,
        around: box,
      }));
    }
  }
  return members.map((own, at) => {
    const { box } = own.reduce((top, node) => (node.box.y < top.box.y ? node : top));
    const path = outlineAround(
      own.flatMap((node) => cornersOf(node.box, CORNER / 2)),
      CORNER,
    );
    return { region: regions[at]!, path, box: null, around: enclose(regions[at]!, [box], CORNER) };
  });
}

import {
  centroid,
  between,
  distance,
  lengthInside,
  lengthOfWay,
  rotate,
  padded,
  type Box,
  type Point,
} from '../layout/geometry.ts';

/** A crack in the sheet: its centre line from end to end, and its paths. */
export type SheetCrack = {
  readonly line: readonly Point[];
  /** The paths of the gap, of its two edges, and of the dotted line that marks an intervention. */
  readonly gap: string;
  readonly edges: readonly [string, string];
  readonly middle: string;
  /** Whether it goes from edge to edge of the stage. */
  readonly through: boolean;
};

export type CrackRoom = {
  readonly width: number;
  readonly height: number;
  readonly nodes: readonly Box[];
  readonly controls?: readonly Box[];
};

/** Half the width of the gap (px). */
const HALF_WIDTH = 7.25;
/** How far a crack that does not divide the sheet extends beyond its last link (px). */
const BEYOND = 34;
/** A crack's zigzag: the length and the depth of a tooth (px). */
const TOOTH = 72;
const TOOTH_DEPTH = 11;
/** How far a dividing crack extends beyond the stage (px). */
export const OUTSIDE = 10;
/** A crack keeps this far from nodes (px). */
const CLEAR = 6;
/** A path longer than the straight line by this factor is not drawn as one crack. */
const DETOUR = 1.6;

/**
 * One crack through the places where links are cut.
 * @param through whether it divides the sheet: then it goes from edge to edge.
 * @returns null where no single crack leads through all of them without touching a node.
 */
export function sheetCrack(cuts: readonly Point[], through: boolean, room: CrackRoom): SheetCrack | null {
  if (cuts.length < 2) return null;
  const axis = axisOf(cuts);
  const along = (point: Point): number => point.x * axis.x + point.y * axis.y;
  const inner = cuts.toSorted((a, b) => along(a) - along(b));
  const first = inner[0];
  const last = inner.at(-1);
  if (!first || !last) return null;
  const straight = distance(first, last);
  if (lengthOfWay(inner) > DETOUR * straight + 30) return null;
  const back = { x: -axis.x, y: -axis.y };
  const start = through ? wayOut(first, back, room) : beyond(first, back);
  const end = through ? wayOut(last, axis, room) : beyond(last, axis);
  if (!start || !end) return null;
  const line = jagged([start, ...inner, end]);
  if (touches(line, room.nodes, CLEAR)) return null;
  const isOutside = ({ x, y }: Point): boolean => Math.min(x, y, room.width - x, room.height - y) < 0;
  return { line, through, ...drawn(line, axis, through && [start, end].every(isOutside)) };
}

/** The narrowest that a crack is drawn (px). */
const HALF_WIDTH_MIN = 4;

/** A crack along a given path, through the sheet from left to right. `room`: its least distance from frames (px). */
export function crackOn(way: readonly Point[], room: number): SheetCrack {
  const half = Math.min(HALF_WIDTH, Math.max(HALF_WIDTH_MIN, room - 2));
  const line = jagged(way, Math.max(1.5, Math.min(TOOTH_DEPTH, room - half)));
  return { line, through: true, ...drawn(line, { x: 1, y: 0 }, true, half) };
}

/** The main direction along which the points lie, pointing down or right. */
function axisOf(points: readonly Point[]): Point {
  const { x, y } = centroid(points);
  let [xx, xy, yy] = [0, 0, 0];
  for (const point of points) {
    xx += (point.x - x) ** 2;
    xy += (point.x - x) * (point.y - y);
    yy += (point.y - y) ** 2;
  }
  const angle = Math.atan2(2 * xy, xx - yy) / 2;
  const axis = { x: Math.cos(angle), y: Math.sin(angle) };
  const forward = Math.abs(axis.y) > 0.5 ? axis.y > 0 : axis.x > 0;
  return forward ? axis : { x: -axis.x, y: -axis.y };
}

/** Where a crack ends when extended from `from`, straight on or deflected by a node: off the stage, or before a control. */
function wayOut(from: Point, direction: Point, room: CrackRoom): Point | null {
  for (const turn of [0, 10, -10, 20, -20, 32, -32, 45, -45, 60, -60]) {
    const angle = (turn * Math.PI) / 180;
    let to = leaves(from, rotate(direction, angle), room);
    while (distance(from, to) > CLEAR && touches([from, to], room.controls ?? [], CLEAR)) to = between(from, to, 0.95);
    // Leave room for the zigzag.
    if (!touches([from, to], room.nodes, CLEAR + TOOTH_DEPTH)) return to;
  }
  return null;
}

function leaves(from: Point, direction: Point, { width, height }: CrackRoom): Point {
  const ways = [
    direction.x > 0 ? (width + OUTSIDE - from.x) / direction.x : Infinity,
    direction.x < 0 ? (-OUTSIDE - from.x) / direction.x : Infinity,
    direction.y > 0 ? (height + OUTSIDE - from.y) / direction.y : Infinity,
    direction.y < 0 ? (-OUTSIDE - from.y) / direction.y : Infinity,
  ];
  const far = Math.max(0, Math.min(...ways));
  return { x: from.x + direction.x * far, y: from.y + direction.y * far };
}

function beyond(from: Point, direction: Point): Point {
  return { x: from.x + direction.x * BEYOND, y: from.y + direction.y * BEYOND };
}

/** Adds a deterministic zigzag to long straight segments. */
function jagged(points: readonly Point[], depthMax = TOOTH_DEPTH): readonly Point[] {
  const line: Point[] = [];
  let side = 1;
  points.forEach((point, at) => {
    const before = points[at - 1];
    if (before) {
      const far = distance(before, point);
      const teeth = Math.round(far / TOOTH);
      const normal = { x: -(point.y - before.y) / (far || 1), y: (point.x - before.x) / (far || 1) };
      for (let tooth = 1; tooth <= teeth; tooth += 1) {
        const share = tooth / (teeth + 1);
        // Neither depth nor side repeats too soon.
        const depth = depthMax * side * (tooth % 3 === 0 ? 0.6 : 1);
        side = -side;
        const { x, y } = between(before, point, share);
        line.push({ x: x + normal.x * depth, y: y + normal.y * depth });
      }
    }
    line.push(point);
  });
  return line;
}

export function touches(line: readonly Point[], boxes: readonly Box[], clearance: number): boolean {
  return line.slice(1).some((point, at) => {
    const before = line[at] ?? point;
    return boxes.some((box) => lengthInside(padded(box, clearance), before, point) > 0);
  });
}

function drawn(
  line: readonly Point[],
  axis: Point,
  through: boolean,
  half = HALF_WIDTH,
): Pick<SheetCrack, 'gap' | 'edges' | 'middle'> {
  const normal = { x: axis.y, y: -axis.x };
  const shifted = (by: number): readonly Point[] =>
    line.map((point, at) => {
      // A crack that ends inside the sheet tapers to a point.
      const tip = !through && (at === 0 || at === line.length - 1);
      return tip ? point : { x: point.x + normal.x * by, y: point.y + normal.y * by };
    });
  const [left, right] = [shifted(-half), shifted(half)];
  return {
    gap: `${pathThrough([...left, ...right.toReversed()])}z`,
    edges: [pathThrough(left), pathThrough(right)],
    middle: pathThrough(line),
  };
}

function pathThrough(points: readonly Point[]): string {
  return points.map(({ x, y }, at) => `${at === 0 ? 'M' : 'L'}${x.toFixed(1)} ${y.toFixed(1)}`).join('');
}

/** Points on a crack, about a label's height apart. */
export function pointsAlong({ line }: SheetCrack): readonly Point[] {
  return line.slice(1).flatMap((point, at) => {
    const before = line[at] ?? point;
    const steps = Math.max(1, Math.round(distance(before, point) / 24));
    return Array.from({ length: steps }, (_, step) => between(before, point, (step + 0.5) / steps));
  });
}

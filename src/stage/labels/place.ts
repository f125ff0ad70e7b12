/** Places all labels of a stage in one pass, as a map does: the important ones first, and none on another. */
import {
  crossSegments,
  lengthInside,
  overlap,
  padded,
  totalOverlap,
  type Box,
  type Extent,
  type Point,
  type Size,
} from '../layout/geometry.ts';

/** The kinds of labels, in the order in which they choose their places. */
export const PRIORITIES = ['named', 'step', 'name', 'cut', 'tag', 'status', 'area', 'cost', 'extra'] as const;

/** A node, or what else a label can belong to. */
export type Body = { readonly box: Box; readonly round: boolean };

/** A straight piece of a link or a crack. A label stays on its owner's side of a line that `divides` the stage. */
export type StageLine = {
  readonly id: string;
  readonly from: Point;
  readonly to: Point;
  readonly halfWidth: number;
  readonly divides?: boolean;
  /** A label is omitted rather than placed across this line. */
  readonly isSolid?: boolean;
};

/** One way to write a label: its size, and the places for its middle, the best first. */
export type LabelForm = Extent & {
  readonly places: (earlier: LabelMap) => readonly Point[];
  /** For what the user has asked for, where the nodes leave no room. */
  readonly mayCoverBodies?: true;
  readonly mustClearLines?: boolean;
};

export type Label = {
  /** The same from frame to frame. */
  readonly id: string;
  readonly priority: (typeof PRIORITIES)[number];
  /** The first form that has a free place is taken. Without one, the label is omitted. */
  readonly forms: readonly LabelForm[];
  /** No other body may be nearer to the label than these. */
  readonly owners?: readonly Body[];
  /** The id of the lines that the label is meant to lie on. */
  readonly on?: string;
  /** A line leads from the label to this point, and later labels keep off it. */
  readonly tiedTo?: Point;
};

/** Labels cover neither `bodies` nor `taken` areas, and as little of the `lines` as they can. */
export type Room = Size & {
  readonly bodies: readonly Body[];
  readonly taken: readonly Box[];
  readonly lines: readonly StageLine[];
};

/** `form` and `place` are indices. */
export type LabelPlace = { readonly box: Box; readonly form: number; readonly place: number };
export type LabelMap = ReadonlyMap<string, LabelPlace>;

/** A layer's labels for one frame, and how it draws them once they are placed. */
export type LayerLabels = {
  readonly labels: readonly Label[];
  /** What the layer has drawn that labels should keep off. */
  readonly lines?: readonly StageLine[];
  /** What it has drawn that no label may cover. */
  readonly taken?: readonly Box[];
  readonly draw?: (placement: LabelMap) => void;
};

/** The costs of: each step down the list of places, moving, a px of covered line, a px² taken from another label. */
const COST = { later: 1, moving: 30, line: 4, displacing: 0.3 };
/** A label at the very edge would look cut off (px). */
const EDGE = 3;

/** The distance between a label and a body's outline; negative where they overlap. */
export function gapTo(label: Box, { box, round }: Body): number {
  const dx = Math.abs(label.x - box.x) - label.halfWidth - (round ? 0 : box.halfWidth);
  const dy = Math.abs(label.y - box.y) - label.halfHeight - (round ? 0 : box.halfHeight);
  return (dx > 0 && dy > 0 ? Math.hypot(dx, dy) : Math.max(dx, dy)) - (round ? box.halfWidth : 0);
}

/** Whether a label's box covers no body, and no other body is nearer to it than its nearest owner. */
function clearsBodies(box: Box, { owners }: Label, { bodies }: Room): boolean {
  const ownerGap = owners ? Math.min(...owners.map((owner) => gapTo(box, owner))) : 0;
  return ownerGap >= 0 && bodies.every((body) => gapTo(box, body) >= ownerGap);
}

/** Whether at least one owner has no dividing line between itself and the box, and no such line crosses the box. */
function isOnOwnSide(box: Box, { owners }: Label, { lines }: Room): boolean {
  const isCutOffFrom = (owner: Body): boolean =>
    lines.some(
      ({ divides, from, to }) => divides && (crossSegments(box, owner.box, from, to) ?? lengthInside(box, from, to)),
    );
  return !owners?.every(isCutOffFrom);
}

/** A label's box around a point, moved inwards from the edge. Null if the point is off stage or the box too large. */
function boxOnStage({ x, y }: Point, { halfWidth, halfHeight }: Extent, { width, height }: Size): Box | null {
  const fits = Math.min(width / 2 - halfWidth, height / 2 - halfHeight) >= EDGE;
  if (!fits || Math.min(x, y, width - x, height - y) < 0) return null;
  const within = (middle: number, half: number, end: number): number =>
    Math.max(half + EDGE, Math.min(end - half - EDGE, middle));
  return { x: within(x, halfWidth, width), y: within(y, halfHeight, height), halfWidth, halfHeight };
}

/** How much of the lines a box covers (px), weighted by their widths. Infinity if it covers a solid line. */
function coveredLength(box: Box, { on }: Label, { lines }: Room): number {
  let length = 0;
  for (const { id, from, to, halfWidth, isSolid } of lines) {
    const inside = id === on ? 0 : lengthInside(padded(box, halfWidth), from, to);
    if (isSolid && inside > 0) return Infinity;
    length += inside * halfWidth;
  }
  return length;
}

/** The cheapest free place of the first form that has one. `earlier` has the labels already placed in this pass. */
function findPlace(label: Label, room: Room, earlier: LabelMap, previous: LabelMap): LabelPlace | undefined {
  const previousPlace = previous.get(label.id);
  const heldByLaterLabels = [...previous].flatMap(([id, { box }]) => (id === label.id || earlier.has(id) ? [] : box));
  let best: LabelPlace | undefined;
  let leastCost = Infinity;
  for (const [form, shape] of label.forms.entries()) {
    for (const [place, point] of shape.places(earlier).entries()) {
      const baseCost =
        place * COST.later - (form === previousPlace?.form && place === previousPlace.place ? COST.moving : 0);
      const box = baseCost < leastCost && boxOnStage(point, shape, room);
      if (!box || room.taken.some((other) => overlap(box, other) > 0)) continue;
      if (!shape.mayCoverBodies && !(clearsBodies(box, label, room) && isOnOwnSide(box, label, room))) continue;
      const covered = coveredLength(box, label, room);
      if (covered > 0 && shape.mustClearLines) continue;
      const cost = baseCost + covered * COST.line + totalOverlap(box, heldByLaterLabels) * COST.displacing;
      if (cost < leastCost) best = { box, form, place };
      leastCost = Math.min(leastCost, cost);
    }
    if (best) break;
  }
  return best;
}

/** Places labels in order of priority. A label leaves its place in the `previous` frame only for a much better one. */
export function placeLabels(labels: readonly Label[], room: Room, previous: LabelMap = new Map()): LabelMap {
  const placement = new Map<string, LabelPlace>();
  const taken = [...room.taken];
  const lines = [...room.lines];
  const rank = ({ priority }: Label): number => PRIORITIES.indexOf(priority);
  for (const label of labels.toSorted((a, b) => rank(a) - rank(b))) {
    const placed = findPlace(label, { ...room, taken, lines }, placement, previous);
    if (!placed) continue;
    placement.set(label.id, placed);
    taken.push(placed.box);
    if (label.tiedTo) lines.push({ id: label.id, from: placed.box, to: label.tiedTo, halfWidth: 1, isSolid: true });
  }
  return placement;
}

/** Those of a layer's labels that have a place. */
export function withPlaces<Own extends Label>(labels: readonly Own[], placement: LabelMap): (Own & LabelPlace)[] {
  return labels.flatMap((label) => {
    const placed = placement.get(label.id);
    return placed ? [{ ...label, ...placed }] : [];
  });
}

import { distance, lengthOf, straightCurve, textWidth, type Curve, type Point } from '../layout/geometry.ts';
import type { LinkMark, MarkSize, NodeMark, Lanes } from '../scene/scene.ts';
import { laneSizes, type LanePlan, type LaneSizes } from './plan.ts';

/** Spacing of the lanes that end at the same box (px). All must end within the box. */
const ABREAST = 6;
/** Size of the smallest letters in a disc (px). */
const LABEL = 11;
/** Below this distance an S-curve would double back (px). */
const NEAREST = 14;
/** The width that a box keeps beside another, and the gap for its queue length (px). */
const BOX = { least: 60, gap: 36 };

/** Sizes and link paths of marks in lanes. */
export function lanesOf(plan: LanePlan): Lanes {
  let sizes: LaneSizes = laneSizes(plan, 1);
  return {
    get radius() {
      return sizes.radius;
    },
    scaled(scale, nodes = []) {
      sizes = narrowBoxes(laneSizes(plan, scale), nodes, scale);
      return sizes.detail;
    },
    sizeOf: (node) => frameOf(node, plan) ?? sizeOf(node, sizes),
    curveOf: plan.route ?? ((link) => curveOf(link, plan)),
  };
}

/** Narrows the servers' boxes so that neighbours in a row do not overlap, as they might in a drawn network. */
function narrowBoxes(sizes: LaneSizes, nodes: readonly NodeMark[], scale: number): LaneSizes {
  const homes = nodes.filter(({ kind }) => kind.outline === 'box').map(({ home }) => home);
  let leastDistance = Infinity;
  for (const { x, y } of homes) {
    const beside = homes.filter((other) => other.x > x && Math.abs(other.y - y) * scale < 2 * sizes.boxHalfHeight);
    leastDistance = Math.min(leastDistance, ...beside.map((other) => (other.x - x) * scale));
  }
  const width = Math.max(BOX.least, leastDistance - BOX.gap);
  return { ...sizes, boxHalfWidth: Math.min(sizes.boxHalfWidth, width / 2) };
}

/** A frame keeps its size when the camera zooms. */
function frameOf({ spec }: NodeMark, { frames }: LanePlan): MarkSize | null {
  const size = frames.get(spec.id);
  return size ? { ...size, round: false, disc: 0, inside: true } : null;
}

function sizeOf({ kind, spec }: NodeMark, sizes: LaneSizes): MarkSize | null {
  if ((spec.column ?? kind.column) === undefined) return null;
  const round = (radius: number, room: number): MarkSize => ({
    halfWidth: radius,
    halfHeight: radius,
    round: true,
    disc: radius,
    inside: textWidth(spec.label, LABEL, true) <= room,
  });
  switch (kind.outline) {
    case 'circle':
      return round(sizes.circleRadius, 2 * sizes.circleRadius - 2);
    case 'disc':
    case 'diamond':
      // A label in the middle of a diamond can use nearly its full width.
      return round(sizes.diamondRadius, 1.6 * sizes.diamondRadius);
    case 'tag':
    case 'box':
    case 'frame':
      return {
        halfWidth: sizes.boxHalfWidth,
        halfHeight: sizes.boxHalfHeight,
        round: false,
        disc: 0,
        inside: sizes.detail !== 'small',
      };
  }
}

/**
 * A link's lane, from left to right. Null if the link neither joins adjacent columns nor leads around frames, or if
 * there is no room for an S-curve.
 */
function curveOf(link: LinkMark, { places, reach }: LanePlan): Curve | null {
  const rank = ({ spec }: NodeMark): number => places.get(spec.id) ?? -1;
  const [a, b] = link.ends;
  const [left, right] = rank(a) < rank(b) ? [a, b] : [b, a];
  if (rank(left) < 0) return null;
  if (rank(right) === rank(left)) return wayBeside(a, b);
  if (rank(right) - rank(left) > 1) return wayAround(a, b);
  const isBox = right.outline === 'box';
  const beside = right.links.filter(({ ends }) => ends.some((end) => rank(end) === rank(left)));
  const from = { x: left.box.x + left.box.halfWidth, y: left.box.y };
  const to = { x: right.box.x - right.box.halfWidth, y: right.box.y + (isBox ? abreast(link, beside, right) : 0) };
  const room = to.x - from.x;
  if (room < NEAREST) return null;
  // A link whose first end is the right one has no straight section.
  if (left === b) return sCurve(to, from);
  return isBox ? laneCurve(from, to, Math.min(reach, room)) : sCurve(from, to);
}

/** Clearance of a path that leads around frames (px). */
const CLEAR = 28;

/**
 * A path around the frames between two nodes. It ends at a frame's upper or lower edge, whichever is nearer to the
 * other end.
 */
function wayAround(a: NodeMark, b: NodeMark): Curve | null {
  const frame = b.outline === 'frame' ? b : a;
  if (frame.outline !== 'frame') return null;
  const other = frame === b ? a : b;
  const side = other.outline !== 'frame' && other.box.y <= frame.box.y + 1 ? -1 : 1;
  const edge = frame.box.y + side * frame.box.halfHeight;
  const endOf = (node: NodeMark): Curve['from'] => {
    if (node.outline === 'frame') return { x: node.box.x, y: node.box.y + side * node.box.halfHeight };
    return { x: node.box.x + Math.sign(frame.box.x - node.box.x) * node.box.halfWidth, y: node.box.y };
  };
  const [from, to] = [endOf(a), endOf(b)];
  const height = edge + side * (CLEAR + 0.7 * Math.abs(endOf(other).y - edge));
  return { from, first: { x: from.x, y: height }, second: { x: to.x, y: height }, to, straight: false, around: true };
}

/** A path between non-adjacent frames of one column: a bow at their side, past the frames between them. */
function wayBeside(a: NodeMark, b: NodeMark): Curve | null {
  const apart = b.box.y - a.box.y;
  if (a.outline !== 'frame' || b.outline !== 'frame' || Math.abs(apart) < 4 * a.box.halfHeight) return null;
  // At the stage's left edge, a bow would leave it.
  const side = a.home.x - a.box.halfWidth < CLEAR ? 1 : -1;
  const x = a.box.x + side * a.box.halfWidth;
  const inward = (Math.sign(apart) * a.box.halfHeight) / 2;
  const [from, to] = [
    { x, y: a.box.y + inward },
    { x, y: b.box.y - inward },
  ];
  const bow = x + side * (Math.min(CLEAR, (a.box.x - a.box.halfWidth) / 4) + Math.abs(apart) / 20);
  return { from, first: { x: bow, y: from.y }, second: { x: bow, y: to.y }, to, straight: false };
}

export function sCurve(from: Curve['from'], to: Curve['to']): Curve {
  if (from.y === to.y) return straightCurve(from, to);
  const half = (to.x - from.x) / 2;
  return { from, first: { x: from.x + half, y: from.y }, second: { x: to.x - half, y: to.y }, to, straight: false };
}

/** The vertical offset of a lane's end from the middle of its box, spreading the lanes that end there (px). */
function abreast(link: LinkMark, beside: readonly LinkMark[], box: NodeMark): number {
  const lanes = beside.toSorted((a, b) => heightOf(a, box) - heightOf(b, box));
  const step = Math.min(ABREAST, (2 * box.box.halfHeight - 6) / Math.max(1, lanes.length - 1));
  return (lanes.indexOf(link) - (lanes.length - 1) / 2) * Math.max(0, step);
}

/** The y position of a link's other end. */
function heightOf({ ends: [a, b] }: LinkMark, node: NodeMark): number {
  return (a === node ? b : a).box.y;
}

/** A lane: leaves `from` horizontally, S-curves to the height of `to` within `reach` px, then runs straight. */
export function laneCurve(from: Point, to: Point, reach: number): Curve {
  const at = { x: from.x + reach, y: to.y };
  const bent: Curve = {
    from,
    first: { x: from.x + reach * 0.54, y: from.y },
    second: { x: from.x + reach * 0.44, y: to.y },
    to: at,
    straight: false,
  };
  const [before, after] = [lengthOf(bent), distance(at, to)];
  return after < 1 ? bent : { ...bent, to, bend: { at, share: before / (before + after) } };
}

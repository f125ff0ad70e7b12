import type { Insets } from './camera.ts';
import { SOME, type NodeMark, type Scene } from '../scene/scene.ts';
import { LABELLED_MAX, ROOMY_WIDTH } from '../layout/detail.ts';
import { padded, type Box, type Size } from '../layout/geometry.ts';

/** A stage above an open drawer on a laptop is less tall than this (px). */
const SHORT_HEIGHT = 420;
/** A network that shares its room with a view or a long answer may be less tall than this (px). */
const LOW_HEIGHT = 280;
/** The room beside a disc for its role, its log and a short text (px). */
const BLOCK_ROOM = 200;
/** The room for a node's words (px), and the largest share of the stage that each margin for them takes. */
const WORDS = { room: 100, share: 0.18 };
/** The room around a node for the ring of its selection, and for a region's outline and name (px). */
export const AROUND = { node: 6, region: 18 };
/** From the middle of a small node, its name, the cracks of its links and a group's outline reach this far (px). */
const REACH = 28;
/** The room between the controls and the nodes, and the height that a network keeps before it gives any (px). */
const CONTROL_GAP = { usual: 10, table: 66 };
const HEIGHT_PER_NODE = 30;

/** Whether a stage, such as half of one above a drawer, has no room for roles and logs beside its discs. */
export function isCramped({ width, height }: Size): boolean {
  return height < SHORT_HEIGHT && width < 4 * BLOCK_ROOM;
}

/** Whether a stage, such as a phone's above a view, is so low that large discs need its whole width. */
export function isLowForDiscs({ nodes }: Scene, { height }: Size): boolean {
  return height < LOW_HEIGHT && nodes.some(({ kind }) => kind.outline === 'disc');
}

export function hasRegions({ nodes }: Scene): boolean {
  return nodes.some(({ spec }) => spec.region !== undefined);
}

/** Whether the network is a large full mesh on an oval, with its labels around it. */
export function isCrowdedMesh({ nodes: { length }, links }: Scene): boolean {
  return length > SOME && length <= LABELLED_MAX && 2 * links.length === length * (length - 1);
}

/** How far the controls reach into a stage from above and from below (px). */
export type Bars = Pick<Insets, 'top' | 'bottom'>;

/** How far the controls reach into the upper and the lower half of the stage, each from its edge. */
export function measureBars(controls: readonly Box[], { width, height }: Size): Bars {
  const inside = controls.filter(({ x, halfWidth }) => Math.abs(x - width / 2) < width / 2 + halfWidth);
  const reach = (depthOf: (box: Box) => number): number =>
    Math.max(0, ...inside.map((box) => depthOf(box) + box.halfHeight).filter((depth) => depth < height / 2));
  return { top: reach(({ y }) => y), bottom: reach(({ y }) => height - y) };
}

/** The area around a node that no control may cover. A large disc's box already includes the room for its rings. */
export function roomAround({ box, round, disc }: NodeMark, { lanes }: Scene): Box {
  const ring = round && disc < box.halfWidth ? 1 : AROUND.node - 1;
  return padded(box, Math.max(ring, lanes ? 0 : REACH - box.halfHeight));
}

/** The margins around a fitted network: enough for whole nodes clear of the controls, and for labels if room allows. */
export function insetsOf(scene: Scene, size: Size, bars: Bars, hasTables = false): Insets {
  const { nodes, lanes } = scene;
  const reach = (half: 'halfWidth' | 'halfHeight'): number =>
    Math.max(...nodes.map((node) => roomAround(node, scene)[half])) + (hasRegions(scene) ? AROUND.region : 1);
  const hasBlocks = nodes.some(({ outline }) => outline === 'disc');
  const share = size.width < ROOMY_WIDTH || isCramped(size) ? WORDS.share / 2 : WORDS.share;
  const sideMargin = Math.max(
    // A server's queue length stands beside its box.
    reach('halfWidth') + (nodes.some(({ outline }) => outline === 'box') ? REACH : AROUND.node),
    Math.min(hasBlocks ? BLOCK_ROOM : WORDS.room, share * size.width),
  );
  // A narrow stage has no room for tables beside its nodes, so they go above and below.
  const wantedGap = hasTables && size.width < 4 * BLOCK_ROOM ? CONTROL_GAP.table : CONTROL_GAP.usual;
  const spareHeight = size.height - bars.top - bars.bottom - 2 * reach('halfHeight') - nodes.length * HEIGHT_PER_NODE;
  const gap = Math.max(0, Math.min(wantedGap, spareHeight / 2));
  const marginFor = (bar: number): number =>
    Math.max(
      bar + gap + reach('halfHeight'),
      Math.min(WORDS.room, (isLowForDiscs(scene, size) ? 0 : WORDS.share) * (size.height - bars.top)),
    );
  const band = lanes?.band ? lanes.band.height + lanes.band.above : 0;
  return { top: marginFor(bars.top) + band, right: sideMargin, bottom: marginFor(bars.bottom), left: sideMargin };
}

/** Lays out a system of parts: its tiers in the order in which requests pass them, across the stage or down a phone. */
import type { NodeId, NodeSpec } from '../../../workers/core/model/topology.ts';
import type { Point, Size } from '../layout/geometry.ts';
import type { Kinds } from '../scene/kinds.ts';
import type { FrameSize } from './frames.ts';
import { NARROW, type LanePlan } from './plan.ts';

/** Margins, the room of a tier without frames, the least gap between tiers, and the gap between frames (px). */
const wide = { edge: 30, top: 58, bottom: 44, disc: 60, gap: 56, between: 12 };
const narrow = { edge: 8, top: 52, bottom: 10, disc: 26, gap: 14, between: 6 };
const thumbnail = { edge: 14, top: 16, bottom: 16, disc: 22, gap: 22, between: 5 };
/** A frame's largest size with one row, and the height of each further row (px). */
const FRAME = { width: 210, height: 62, row: 40 };
/** With less room per node than this, no frames are drawn (px). */
const PITCH_MIN = 13;
const DISC_PITCH = 84;
/** The gap between two regions' bands, for their edges and a name (px). */
const REGION_GAP = 30;

type Tier = { readonly nodes: readonly NodeId[]; readonly hasFrames: boolean };

/**
 * @param rows the number of queues of each node
 * @returns null if the nodes have no columns of their own, or there are too many
 */
export function planTiers(
  nodes: readonly NodeSpec[],
  kinds: Kinds,
  size: Size,
  rows: ReadonlyMap<NodeId, number> | 'thumbnail',
): LanePlan | null {
  const isFrame = (id: NodeId): boolean => kinds.get(id)?.outline === 'frame';
  const tiers = tiersOf(nodes, isFrame);
  if (tiers.length < 2) return null;
  const isDown = rows !== 'thumbnail' && size.width < NARROW;
  const margins = rows === 'thumbnail' ? thumbnail : isDown ? narrow : wide;
  const ground = { ...margins, top: margins.top + roomForRegionName(nodes) };
  const [width, height] = [size.width - 2 * ground.edge, size.height - ground.top - ground.bottom];
  const [along, across] = isDown ? [height, width] : [width, height];
  const bands = divideIntoBands(nodes, across, rows === 'thumbnail' ? REGION_GAP / 3 : REGION_GAP);
  const closest = bands[0]!.pitch;
  if (closest < PITCH_MIN) return null;
  const framed = tiers.filter(({ hasFrames }) => hasFrames).length;
  const others = (tiers.length - framed) * ground.disc;
  const share = (along - others - (tiers.length - 1) * ground.gap) / Math.max(1, framed);
  const depth = Math.min(isDown ? FRAME.height : FRAME.width, share);
  if (depth < PITCH_MIN) return null;
  const gap = Math.min(3 * ground.gap, (along - others - framed * depth) / (tiers.length - 1));
  const positions = new Map<NodeId, Point>();
  const frames = new Map<NodeId, FrameSize>();
  let edge = (along - others - framed * depth - (tiers.length - 1) * gap) / 2;
  for (const { nodes: own, hasFrames } of tiers) {
    const middle = edge + (hasFrames ? depth : ground.disc) / 2;
    const queues = rows === 'thumbnail' ? 1 : Math.max(1, ...own.map((id) => rows.get(id) ?? 1));
    const most = isDown ? FRAME.width : FRAME.height + (queues - 1) * FRAME.row;
    for (const { id, aside, pitch } of spreadTier(own, bands, hasFrames ? most + 3 * ground.between : DISC_PITCH)) {
      const breadth = Math.min(most, pitch - Math.min(ground.between, pitch / 5));
      const [x, y, frameWidth, frameHeight] = isDown
        ? [aside, middle, breadth, depth]
        : [middle, aside, depth, breadth];
      positions.set(id, { x: ground.edge + x, y: ground.top + y });
      if (isFrame(id)) frames.set(id, { halfWidth: frameWidth / 2, halfHeight: frameHeight / 2 });
    }
    edge += (hasFrames ? depth : ground.disc) + gap;
  }
  const discs = Math.min(
    across,
    ...tiers.flatMap((tier) =>
      tier.nodes.every(isFrame) ? [] : spreadTier(tier.nodes, bands, across).map(({ pitch }) => pitch),
    ),
  );
  return {
    positions,
    frames,
    // Lanes only lead from left to right, so a downward layout has no column indexes, and straight links.
    places: new Map(isDown ? [] : tiers.flatMap((tier, place) => tier.nodes.map((id) => [id, place] as const))),
    pitch: { circle: discs, diamond: discs, box: Infinity, frame: closest },
    narrow: margins !== wide,
    boxHalfWidth: ground.disc / 2,
    reach: gap,
    words: { left: ground.edge, top: ground.top, middle: ground.top + height / 2 },
  };
}

function roomForRegionName(nodes: readonly NodeSpec[]): number {
  return nodes.some(({ region }) => region !== undefined) ? 0.7 * REGION_GAP : 0;
}

/** A stripe along the flow. `pitch` is the room of each node in its fullest tier (px). */
type Band = {
  readonly nodes: ReadonlySet<NodeId>;
  readonly middle: number;
  readonly breadth: number;
  readonly pitch: number;
};

/** Each region has a band of its own, unless the regions follow each other along the flow. */
function divideIntoBands(nodes: readonly NodeSpec[], across: number, gap: number): readonly Band[] {
  const regions = [...new Set(nodes.map(({ region }) => region))];
  const members = regions.map((region) => nodes.filter((node) => node.region === region));
  const isAmong = ({ column = 0 }: NodeSpec, others: readonly NodeSpec[]): boolean =>
    others.some((other) => other.column! <= column) && others.some((other) => other.column! >= column);
  const isMixed = members.some((own) => nodes.some((node) => node.region !== own[0]!.region && isAmong(node, own)));
  const groups = isMixed ? members : [nodes];
  const counts = groups.map((own) =>
    Math.max(...own.map(({ column }) => own.filter((node) => node.column === column).length)),
  );
  const pitch = (across - (groups.length - 1) * gap) / counts.reduce((sum, count) => sum + count);
  let end = -gap;
  return groups.map((own, at) => {
    const breadth = counts[at]! * pitch;
    end += gap + breadth;
    return { nodes: new Set(own.map(({ id }) => id)), middle: end - breadth / 2, breadth, pitch };
  });
}

/** Positions the nodes of one tier, centred in their bands. */
function spreadTier(nodes: readonly NodeId[], bands: readonly Band[], pitchMax: number) {
  return bands.flatMap((band) => {
    const own = nodes.filter((id) => band.nodes.has(id));
    const pitch = Math.min(band.breadth / own.length, pitchMax);
    return own.map((id, at) => ({ id, pitch, aside: band.middle + (at - (own.length - 1) / 2) * pitch }));
  });
}

function tiersOf(nodes: readonly NodeSpec[], isFrame: (id: NodeId) => boolean): readonly Tier[] {
  const columns = [...new Set(nodes.map(({ column }) => column))];
  if (columns.includes(undefined)) return [];
  return columns
    .toSorted((a, b) => a! - b!)
    .map((column) => nodes.filter((node) => node.column === column).map(({ id }) => id))
    .map((own) => ({ nodes: own, hasFrames: own.some(isFrame) }));
}

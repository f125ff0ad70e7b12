/** Fits the layered layout of a system's diagram to the stage, with each part as a stack of its nodes. */
import { placeInLayers, placeStacks, type Call, type Card } from '../../../workers/analysis/diagram/layout.ts';
import type { Scenario } from '../../../workers/core/model/scenario.ts';
import type { NodeId } from '../../../workers/core/model/topology.ts';
import type { Point, Size } from '../layout/geometry.ts';
import type { Kinds } from '../scene/kinds.ts';
import type { FrameSize } from './frames.ts';
import type { PartOf } from '../scene/lane-view.ts';
import { NARROW, type LanePlan } from './plan.ts';
import { routeLinks, type TierSlot } from './tier-links.ts';

/** Margins, the room of a tier without frames, the least gap between tiers, and the gap between frames (px). */
const wide = { edge: 30, top: 58, bottom: 44, disc: 60, gap: 56, between: 12 };
const narrow = { edge: 8, top: 52, bottom: 10, disc: 26, gap: 14, between: 6 };
const thumbnail = { edge: 14, top: 16, bottom: 16, disc: 22, gap: 22, between: 5 };
/** A frame's largest size with one row, and the height of each further row (px). */
const FRAME = { width: 210, height: 62, row: 40 };
/** With less room per node than this, no frames are drawn (px). */
const PITCH_MIN = 13;
const DISC_PITCH = 84;
/** A trace may have more services, whose layout would block the page for seconds. */
const PARTS_MAX = 100;
/** The height of a region's name (px). */
const REGION_HEAD = 21;

/**
 * Tiers follow each other `along` the flow of requests: to the right, or down a phone. Nodes are stacked `across` it.
 * @param rows the number of queues of each node
 * @returns null if the nodes have no columns of their own, or there are too many
 */
export function planTiers(
  scenario: Scenario,
  kinds: Kinds,
  size: Size,
  rows: ReadonlyMap<NodeId, number> | 'thumbnail',
  partOf: PartOf,
): LanePlan | null {
  if (scenario.topology.nodes.some(({ column }) => column === undefined)) return null;
  const { graph, nodesOf } = readParts(scenario, partOf);
  if (graph.parts.length > PARTS_MAX) return null;
  const { cards, variant } = placeInLayers(graph);
  const layers = [...new Set(cards.map(({ x }) => x))].sort((a, b) => a - b);
  const tiers = layers.map((x) => cards.filter((card) => card.x === x).flatMap(nodesOf));
  const isFrame = (id: NodeId): boolean => kinds.get(id)?.outline === 'frame';
  const isDown = rows !== 'thumbnail' && size.width < NARROW;
  const margins = rows === 'thumbnail' ? thumbnail : isDown ? narrow : wide;
  const head = graph.regions.length > 0 ? REGION_HEAD : 0;
  const [left, top] = [margins.edge, margins.top + head];
  const [width, height] = [size.width - 2 * left, size.height - top - margins.bottom];
  const [along, across] = isDown ? [height, width] : [width, height];
  const { spans, gap } = spreadTiers(
    tiers.map((tier) => tier.some(isFrame)),
    along,
    isDown ? FRAME.height : FRAME.width,
    { ...margins, gap: Math.max(margins.gap, head) },
  );
  const isCrowded = tiers.some(({ length }, at) => Math.min(across / length, spans[at]!.depth) < PITCH_MIN);
  if (tiers.length < 2 || isCrowded) return null;

  const queuesOf = (id: NodeId): number => (rows !== 'thumbnail' && rows.get(id)) || 1;
  const breadthOf = (ids: readonly NodeId[]): number =>
    isDown ? FRAME.width : FRAME.height + (Math.max(...ids.map(queuesOf)) - 1) * FRAME.row;
  const wanted = cards.map(nodesOf).map((ids) => {
    const share = across / tiers.find((tier) => tier.includes(ids[0]!))!.length;
    return ids.length * Math.min(share, ids.some(isFrame) ? breadthOf(ids) + 3 * margins.between : DISC_PITCH);
  });
  const places = new Map<NodeId, TierSlot>();
  const positions = new Map<NodeId, Point>();
  const frames = new Map<NodeId, FrameSize>();
  let discs = across;
  for (const [at, stack] of placeStacks(graph, { cards, variant }, wanted, across).entries()) {
    const [ids, tier] = [nodesOf(stack), layers.indexOf(cards[at]!.x)];
    const [{ middle, depth }, pitch] = [spans[tier]!, stack.height / ids.length];
    const breadth = Math.min(breadthOf(ids), pitch - Math.min(margins.between, pitch / 5));
    for (const [row, id] of ids.entries()) {
      const aside = stack.y + (row + 0.5) * pitch;
      const [x, y, frameWidth, frameHeight] = isDown
        ? [aside, middle, breadth, depth]
        : [middle, aside, depth, breadth];
      places.set(id, { stack, tier, aside });
      positions.set(id, { x: left + x, y: top + y });
      if (isFrame(id)) frames.set(id, { halfWidth: frameWidth / 2, halfHeight: frameHeight / 2 });
      else discs = Math.min(discs, pitch);
    }
  }
  return {
    positions,
    frames,
    places: new Map(),
    route: routeLinks(places, margins.edge, isDown),
    pitch: { circle: discs, diamond: discs, box: Infinity },
    narrow: margins !== wide,
    boxHalfWidth: margins.disc / 2,
    reach: gap,
    words: { left, top, middle: top + height / 2 },
  };
}

/** The first of the nodes that share a node's top process. Without a source, that is all that tells its part. */
function findFirstPeer(node: NodeId, { processes }: Scenario): NodeId {
  const top = processes.findLast(({ nodes }) => nodes !== 'all' && nodes.includes(node));
  return top?.nodes[0] ?? node;
}

/** Calls are read from the network, since a trace or a scenario in the full form has no source. */
function readParts(scenario: Scenario, partOf: PartOf) {
  const { nodes, links } = scenario.topology;
  const members = nodes.map(({ id, column = 0, region = null }) => {
    const part = partOf(id) === id ? findFirstPeer(id, scenario) : partOf(id);
    return { id, column, region, part };
  });
  const byId = new Map(members.map((member) => [member.id, member]));
  const calls = new Map<string, Call>();
  for (const { ends } of links) {
    const [from = '', to = ''] = ends
      .flatMap((id) => byId.get(id) ?? [])
      .sort((a, b) => a.column - b.column)
      .map(({ part }) => part);
    if (to && from !== to) calls.set(`${from}\n${to}`, { from, to, kind: 'calls' });
  }
  const parts = [...new Set(members.map(({ part }) => part))].map((name) => {
    const regions = members.filter(({ part }) => part === name).map(({ region }) => region);
    return { name, count: 1, regions: [...new Set(regions)] };
  });
  return {
    graph: { parts, regions: [...new Set(members.flatMap(({ region }) => region ?? []))], calls: [...calls.values()] },
    nodesOf: (card: Card) =>
      members.flatMap(({ id, part, region }) => (part === card.part && region === card.region ? id : [])),
  };
}

/** Tiers with frames share the length that the others and the gaps leave. */
function spreadTiers(haveFrames: readonly boolean[], length: number, depthMax: number, margins: typeof wide) {
  const [framed, gaps] = [haveFrames.filter(Boolean).length, haveFrames.length - 1];
  const room = length - (haveFrames.length - framed) * margins.disc;
  const share = Math.min(depthMax, (room - gaps * margins.gap) / Math.max(1, framed));
  const gap = Math.min(3 * margins.gap, (room - framed * share) / gaps);
  let end = (room - framed * share - gaps * gap) / 2 - gap;
  const spans = haveFrames.map((hasFrames) => {
    const depth = hasFrames ? share : margins.disc;
    end += gap + depth;
    return { middle: end - depth / 2, depth };
  });
  return { spans, gap };
}

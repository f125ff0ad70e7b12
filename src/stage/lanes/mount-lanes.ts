/** The entry of the lanes' chunk, which is loaded with the first node whose kind has a column. */
import type { Scenario } from '../../../workers/core/model/scenario.ts';
import type { LinkSpec, NodeId } from '../../../workers/core/model/topology.ts';
import { formatNumber } from '../../base/i18n/format.ts';
import { translate } from '../../base/i18n/text.ts';
import type { Frame, LinkAt, NodeAt } from '../../run/state/types.ts';
import type { RequestQueue } from '../../../workers/core/model/presentation/process-view.ts';
import type { Box, Curve, Size } from '../layout/geometry.ts';
import type { Kinds } from '../scene/kinds.ts';
import type { LinkMark, NodeMark, Scene } from '../scene/scene.ts';
import { labelsIn, statusOf } from '../scene/node-status.ts';
import { cutOf } from '../../run/frames/connection.ts';
import type * as Band from './band.ts';
import { choicesOf, laneRole, outText, type Choices } from './choices.ts';
import { lanesOf } from './lanes.ts';
import { coveredByLines, lineOf, mountLines } from './lines.ts';
import { importWithRetry } from '../../base/util/lazy-import.ts';
import { planLanes } from './plan.ts';
import { mountWeights } from './weights.ts';
import { mountQueues } from './queues.ts';
import { hasTickets, planRows, rowsOf } from './rows.ts';
import type * as Tiers from './tiers.ts';
import { slotsOf, type Slots } from './slots.ts';
import type { LaneLayout, LaneView, PartOf } from '../scene/lane-view.ts';

export { outgrows, rowsIn } from './frames.ts';

let planTiers: typeof Tiers.planTiers | undefined;
let band: typeof Band | undefined;

/** Loads the code that draws tickets or lays out a system. @returns null if it is loaded already, or is not needed */
export function loadLayout(scenario: Scenario): Promise<void> | null {
  if (!band && hasTickets(scenario)) return importWithRetry(() => import('./band.ts')).then((all) => void (band = all));
  if (planTiers || scenario.topology.nodes[0]?.column === undefined) return null;
  return importWithRetry(() => import('./tiers.ts')).then((module) => void (planTiers = module.planTiers));
}

/**
 * Lays out the nodes in rows if tickets are drawn and there is room, otherwise in columns.
 * @param queues the number of queues of each node
 * @returns null if the nodes have no fixed columns
 */
export function layOutLanes(
  scenario: Scenario,
  kinds: Kinds,
  links: readonly LinkSpec[],
  size: Size,
  queues: ReadonlyMap<NodeId, number>,
  partOf: PartOf,
  frame?: Frame | null,
): LaneLayout | null {
  const rows = hasTickets(scenario) ? planRows(kinds, size) : null;
  if (rows) return { ...rows, lanes: rowsOf(rows) };
  // Instances join and leave during a run.
  const nodes = frame?.nodes.flatMap(({ spec }) => (spec.column === undefined ? [] : spec));
  const present = nodes?.length ? { ...scenario, topology: { nodes, links } } : scenario;
  const columns = planTiers?.(present, kinds, size, queues, partOf) ?? planLanes(kinds, links, size, null, queues);
  return columns && { ...columns, lanes: lanesOf(columns) };
}

/** Responses pass this far above the queued requests (px). */
const ABOVE = 3;

export function mountLanes(svg: SVGSVGElement): LaneView {
  const lines = mountLines(svg);
  const queues = mountQueues(svg);
  const drawWeights = mountWeights(svg);
  let drawBand: ReturnType<typeof Band.mountBand> | undefined;
  let seen: { readonly frame: Frame; readonly scene: Scene } | null = null;
  let nodes: readonly NodeAt[] = [];
  let choices: Choices = choicesOf([]);
  let waiting: WaitingLines = new Map();
  return {
    update(frame, scene) {
      seen = { frame, scene };
      if (nodes !== frame.nodes) choices = choicesOf(frame.nodes);
      nodes = frame.nodes;
      const names = labelsIn((id) => frame.nodes.find(({ spec }) => spec.id === id));
      waiting = putLines(scene, frame, (at) => outText(choices, at.spec.id) || statusOf(at, names), waiting);
    },
    draw(width) {
      if (!seen) return undefined;
      const { scene, frame } = seen;
      lines.draw(scene, frame, waiting);
      drawWeights(scene, choices.weights);
      drawBand ??= band?.mountBand(svg);
      const { taken = [], ...captions } = queues.draw(scene, frame, width);
      const covered = taken.concat(band?.coveredByBand(scene) ?? [], coveredByLines([...waiting.values()]));
      return {
        ...captions,
        taken: covered,
        draw(placement) {
          captions.draw?.(placement);
          drawBand?.(scene, frame, placement);
        },
      };
    },
    get hasBand() {
      return seen?.scene.lanes?.band !== undefined;
    },
    roleOf: ({ spec, ends }) =>
      ends.some(({ kind }) => kind.isControlPlane) ? 'control' : laneRole(choices, spec.ends),
    description(node) {
      const weight = choices.weights.get(node);
      const weighed = weight === undefined ? '' : `${translate('stage.lane.weight')} ${formatNumber(weight, 2)}`;
      return [outText(choices, node), weighed].filter(Boolean).join(translate('stage.separator'));
    },
  };
}

/**
 * Ends each lane at the tail of its server's queue.
 * @param status a server's status in words
 * @param before the queues of the previous frame; unchanged ones keep their identity
 * @returns each server's queue and its position
 */
export function putLines(
  scene: Scene,
  { nodes, links, flights }: Pick<Frame, 'nodes' | 'links'> & Partial<Frame>,
  status: (server: NodeAt) => string,
  before: WaitingLines = new Map(),
): WaitingLines {
  const lines = new Map(
    nodes.flatMap((at): [NodeId, Waiting][] => {
      const mark = scene.node(at.spec.id);
      const line = at.up ? lineOf(at, flights) : null;
      return mark?.outline === 'box' ? [[at.spec.id, waitingAt(mark, line, status(at), before.get(at.spec.id))]] : [];
    }),
  );
  const states = new Map(links.map((link) => [link.spec.id, link]));
  for (const link of scene.links) {
    link.line = lineOn(link, lines.get(link.ends[1].spec.id)?.slots, states.get(link.spec.id), scene.glyphRadius);
  }
  return lines;
}

/** A server's queue, and the inputs of its position. */
type Waiting = {
  readonly line: RequestQueue | null;
  readonly label: string;
  readonly box: Box;
  readonly lane: Curve | undefined;
  readonly slots: Slots;
};
export type WaitingLines = ReadonlyMap<NodeId, Waiting>;

function waitingAt(mark: NodeMark, line: Waiting['line'], label: string, before: Waiting | undefined): Waiting {
  const { box } = mark;
  const lane = mark.links[0]?.curve;
  if (before && before.line === line && before.label === label && before.box === box && before.lane === lane) {
    return before;
  }
  return { line, label, box, lane, slots: slotsOf(mark, line?.waiting.length ?? 0, line?.length ?? 0, label) };
}

/** Where a lane ends at the tail of a queue. On a cut lane, packets keep their true places. */
function lineOn(
  { curve, ends: [, server] }: LinkMark,
  own: Slots | undefined,
  at: LinkAt | undefined,
  radius: number,
): LinkMark['line'] {
  const { bend, to } = curve;
  if (!own || !bend) return null;
  const run = to.x - bend.at.x;
  const left = Math.min(1, Math.max(0, (own.tail - bend.at.x) / (run || 1)));
  const tail = bend.share + (1 - bend.share) * left;
  const cut = at && cutOf(at.state) !== null;
  return {
    at: server.spec.id,
    tail,
    until: cut ? 1 : tail,
    above: Math.min(own.height / 2 + radius + ABOVE, server.box.halfHeight + ABOVE),
  };
}

import type { OpenFileRequest } from '../../core/contract/types.ts';
import type { Registry } from '../../core/model/protocol.ts';
import type { Scenario } from '../../core/model/scenario.ts';
import { scenarioForDrawing } from '../../core/model/sheet.ts';
import { SECOND } from '../../core/model/time.ts';
import { DEFAULT_DETECTION, defaultDirection, otherEnd } from '../../core/model/topology.ts';
import type { GeographicPosition, LinkDirection, LinkSpec, Topology } from '../../core/model/topology.ts';
import { assertAttribute, costOf, type CostChoice } from '../graphs/costs.ts';
import type { Graph } from '../graphs/graph.ts';
import { fileError } from '../text/file-error.ts';
import { shown } from '../text/input-error.ts';
import { shortened } from '../graphs/names.ts';
import { nearest } from '../text/nearest.ts';
import { graphProtocolsOf } from './offers.ts';
import { place } from './placement.ts';

/** The choice of protocol and options for a graph. */
export type GraphChoice = Omit<OpenFileRequest, 'name' | 'bytes'>;

/** The mean radius of the Earth in metres (IUGG). */
const EARTH_RADIUS = 6_371_009;
/** Light in fibre, metres a second: two thirds of that in vacuum. */
const FIBRE_SPEED = 200_000_000;
/** Two routers in one city: a kilometre of fibre. */
const LATENCY_MIN = 5_000;

/** How long light takes from one place to another in fibre along the great circle, in whole nanoseconds. */
export function latencyBetween(a: GeographicPosition, b: GeographicPosition): number {
  const radians = Math.PI / 180;
  const [phiA, phiB] = [a.latitude * radians, b.latitude * radians];
  const sinePhi = Math.sin((phiB - phiA) / 2);
  const sineLambda = Math.sin(((b.longitude - a.longitude) * radians) / 2);
  const haversine = sinePhi * sinePhi + Math.cos(phiA) * Math.cos(phiB) * sineLambda * sineLambda;
  const metres = 2 * EARTH_RADIUS * Math.asin(Math.min(1, Math.sqrt(haversine)));
  return Math.max(LATENCY_MIN, Math.round((metres / FIBRE_SPEED) * SECOND));
}

/** Names of files and networks in any alphabet, as a part of an id. */
export function slug(name: string): string {
  const ascii = name
    .normalize('NFKD')
    .replace(/\p{Mn}/gu, '')
    .toLowerCase()
    .replace(/[^a-z0-9]+/g, '-')
    .replace(/^-+|-+$/g, '');
  return ascii.slice(0, 60) || 'graph';
}

/** A name in the letter case of the file. */
function spelledAsIn(names: readonly string[], typed: string): string {
  return names.includes(typed) ? typed : (names.find((name) => name.toLowerCase() === typed.toLowerCase()) ?? typed);
}

/** The graph as a network, with the cost and the propagation delay of each link direction. */
function networkOf(graph: Graph, choice: CostChoice, directed: boolean): Topology {
  const { cost: attribute, costDivide } = choice;
  if (costDivide !== undefined && !(Number.isFinite(costDivide) && costDivide > 0)) {
    throw fileError('graph.divide', { value: shown(costDivide) });
  }
  if (attribute !== undefined) assertAttribute(graph.links, graph.costs, attribute);
  const positions = new Map(graph.nodes.map((node) => [node.id, node.position]));
  const links = graph.links.map((link): LinkSpec => {
    const [a, b] = [positions.get(link.ends[0]), positions.get(link.ends[1])];
    const there: LinkDirection = {
      ...defaultDirection,
      cost: costOf(link, link.ends, choice),
      latency: a && b ? latencyBetween(a, b) : defaultDirection.latency,
    };
    const back = link.back ? { ...there, cost: costOf(link.back, [link.ends[1], link.ends[0]], choice) } : there;
    const spec = { id: link.id, ends: link.ends, directions: [there, back], detection: DEFAULT_DETECTION } as const;
    return directed && link.from !== undefined
      ? { ...spec, ends: [link.from, otherEnd(spec, link.from)], oneWay: true }
      : spec;
  });
  return { nodes: graph.nodes, links };
}

/**
 * A scenario of a graph from a file. It plays as soon as it is open.
 * @throws InputError when the graph is too large for the protocol, or an edge has no cost that it can carry
 */
export function scenarioOf(
  graph: Graph,
  { protocol, source, directed = false, ...costs }: GraphChoice,
  registry: Registry,
): Scenario {
  const protocols = graphProtocolsOf(registry);
  const isDirected = directed && graph.links.some(({ from }) => from !== undefined);
  const chosen = protocols.find(({ name, most = Infinity, directed: can = false }) =>
    protocol === undefined ? graph.nodes.length <= most && (can || !isDirected) : name === protocol,
  );
  const { name: what, wholeCosts, directed: follows } = chosen ?? protocols[0]!;
  if (isDirected && !follows) throw fileError('graph.needs-both-ways', { protocol: what });
  const cost = costs.cost === undefined ? {} : { cost: spelledAsIn(graph.costs, costs.cost) };
  const network = networkOf(graph, { ...costs, ...cost, wholeCosts }, isDirected);
  const title = shortened(graph.name);
  const sheet = scenarioForDrawing(`routing-${slug(graph.name)}`, { en: title, zh: title }, network, {
    what,
    ...(source !== undefined && { first: source }),
  });
  const { opening, ...scenario } = place(sheet, sheet, registry);
  const select = source ?? graph.nodes[0]?.id;
  return {
    ...scenario,
    opening: { time: opening.time, speed: opening.speed, ...(select !== undefined && { select }) },
  };
}

/**
 * Finds a node by its id, or by its label where no other node has the same.
 * @throws InputError naming the nearest one, or the ids among which to choose
 */
export function findNode(graph: Graph, typed: string): string {
  const name = typed.normalize('NFC');
  if (graph.nodes.some((node) => node.id === name)) return name;
  const labelled = graph.nodes.filter((node) => node.label === name || node.name === name);
  if (labelled.length > 1) {
    throw fileError('graph.label-twice', { name: shown(name), ids: labelled.map((node) => node.id) });
  }
  const [node] = labelled;
  if (node) return node.id;
  const meant = nearest(
    name,
    graph.nodes.flatMap(({ id, label }) => [id, label]),
  );
  if (meant === null) throw fileError('graph.no-node', { name: shown(name) });
  throw fileError('graph.no-node-nearest', { name: shown(name), nearest: shown(meant) });
}

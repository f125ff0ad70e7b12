/** Distance vectors after each round, in which every router takes in what its neighbours sent in the round before. */
import type { WorldView } from '../../../core/model/invariant.ts';
import type { StepRecorderOf, StepTable } from '../../../core/model/presentation/steps.ts';
import type { ProtocolWarning } from '../../../core/model/protocol.ts';
import type { Scenario } from '../../../core/model/scenario.ts';
import type { Settings } from '../../../core/model/setting.ts';
import type { Nanoseconds } from '../../../core/model/time.ts';
import type { NodeId, Topology } from '../../../core/model/topology.ts';
import { compareNames, lookUp } from '../../../core/util/names.ts';
import { workingLinks } from '../../shared/scenarios/working-links.ts';
import { configsOf } from '../../shared/scenarios/configs.ts';
import { NONE, stepWords } from '../../shared/step-words.ts';
import type { State } from '../examples/bellman-ford.ts';
import type { Exercise } from '../own/builtin.ts';

export { default } from '../examples/bellman-ford.ts';

const NAME = 'bellman-ford';
/** A larger network is beyond the protocol's limit, and gets that warning. */
const NODES_COMPARED_MAX = 200;

const settings = {
  infinity: { type: 'number', default: 200, minimum: 1, fixed: true, isAdded: true },
  /** The tables show only the vector of `source`, or only the distances to `destination`. */
  source: { type: 'node', default: '', fixed: true, isAdded: true },
  destination: { type: 'node', default: '', fixed: true, isAdded: true },
} as const satisfies Settings;

type States = Map<NodeId, State | undefined>;
/** The rounds from the start, or from a change of the network at the time `since`. */
type Period = { readonly since: Nanoseconds; readonly rounds: States[] };
type Layout = {
  readonly nodes: readonly NodeId[];
  readonly source: NodeId;
  readonly destination: NodeId;
  readonly nameOf: (node: NodeId) => string;
};

const statesIn = (worldView: WorldView): States =>
  new Map(worldView.nodes.map((node) => [node, worldView.state(node, NAME) as State | undefined]));

/** Sums of decimal costs lose their rounding errors. */
const distanceText = (distance: number | undefined): string =>
  distance === undefined ? '∞' : String(Number(distance.toPrecision(12)));

function routeText(state: State | undefined, to: NodeId, { nameOf }: Layout): string {
  if (!state) return NONE;
  const via = lookUp(state.via, to);
  return distanceText(lookUp(state.distance, to)) + (via === undefined ? '' : ` (${nameOf(via)})`);
}

function rowsOfRound(states: States, layout: Layout): string[][] {
  const { nodes, source, destination, nameOf } = layout;
  if (destination) return [nodes.map((node) => routeText(states.get(node), destination, layout))];
  const vectorOf = (node: NodeId): string[] => [
    nameOf(node),
    ...nodes.map((to) => routeText(states.get(node), to, layout)),
  ];
  return (source ? [source] : nodes).map(vectorOf);
}

/** The last rounds, which change nothing in the table, are left out. */
function tableOfPeriod({ rounds }: Period, change: number, layout: Layout): StepTable {
  const { nodes, destination, nameOf } = layout;
  const all = rounds.map((states) => rowsOfRound(states, layout));
  const last = all.findLastIndex((rows, round) => JSON.stringify(rows) !== JSON.stringify(all[round - 1]));
  const to = nameOf(destination);
  const what = destination
    ? { en: `Distances to ${to}`, zh: `到 ${to} 的距离` }
    : { en: 'Distance vectors', zh: '距离向量' };
  return {
    title: change === 0 ? what : { en: `${what.en} after change ${change}`, zh: `第 ${change} 次变化之后：${what.zh}` },
    columns: [stepWords.round, ...(destination ? [] : [stepWords.router]), ...nodes.map(nameOf)],
    rows: all.slice(0, last + 1).flatMap((rows, round) => rows.map((cells) => [String(round), ...cells])),
  };
}

/** A router's own vector below those that it has stored of its neighbours, as Kurose and Ross print it. */
function storedTable(state: State | undefined, { nodes, source, nameOf }: Layout): StepTable {
  const vectors = state
    ? nodes.map((node) => (node === source ? state.distance : node in state.costs && lookUp(state.heard, node)))
    : [];
  return {
    title: { en: `Distance table of ${nameOf(source)}`, zh: `${nameOf(source)} 的距离表` },
    columns: [{ en: 'from', zh: '从' }, ...nodes.map(nameOf)],
    rows: vectors.flatMap((vector, at) =>
      vector ? [[nameOf(nodes[at]!), ...nodes.map((to) => distanceText(lookUp(vector, to)))]] : [],
    ),
  };
}

/** Messages keep in step only on links that are all equally fast. */
function hasRounds({ topology }: Scenario): boolean {
  const directions = topology.links.flatMap((link) => link.directions);
  return directions.every(({ latency, jitter }) => jitter === 0 && latency === directions[0]!.latency);
}

const steps: StepRecorderOf = (scenario, nameOf) => {
  if (!hasRounds(scenario)) return null;
  const periods: Period[] = [{ since: 0, rounds: [new Map()] }];
  /** The round of each event of the last period: one more than that of its cause. */
  const roundOf = new Map<number | null, number>();
  return {
    take({ event, time, cause, node, process, input }, worldView) {
      const { since, rounds } = periods.at(-1)!;
      if (input.kind === 'intervention' && time > since) {
        periods.push({ since: time, rounds: [rounds.at(-1)!] });
        roundOf.clear();
      }
      if (process !== NAME || node === null || input.kind === 'drop') return;
      const first = since === 0 ? 0 : 1;
      const round = input.kind === 'receive' ? (roundOf.get(cause) ?? 0) + 1 : first;
      roundOf.set(event, round);
      if (round >= rounds.length) rounds.push(statesIn(worldView));
      else rounds.at(-1)!.set(node, worldView.state(node, NAME) as State);
    },
    tables(worldView) {
      const [{ source = '', destination = '' } = {}] = configsOf(scenario, NAME, settings).values();
      const layout = { nodes: worldView.nodes.toSorted(compareNames), source, destination, nameOf };
      const stored = source ? [storedTable(statesIn(worldView).get(source), layout)] : [];
      return [...periods.map((period, change) => tableOfPeriod(period, change, layout)), ...stored];
    },
  };
};

/** The largest distance between two connected nodes (Floyd and Warshall). */
function diameterOf({ nodes, links }: Topology): number {
  const indexOf = new Map(nodes.map(({ id }, index) => [id, index]));
  const distances = nodes.map((_node, from) => nodes.map((_other, to) => (from === to ? 0 : Infinity)));
  for (const { ends, directions } of links.filter((link) => link.ends.every((end) => indexOf.has(end)))) {
    for (const side of [0, 1] as const) {
      const [row, to] = [distances[indexOf.get(ends[side])!]!, indexOf.get(ends[1 - side]!)!];
      row[to] = Math.min(row[to]!, directions[side].cost);
    }
  }
  for (const [via, onward] of distances.entries()) {
    for (const row of distances) onward.forEach((rest, to) => (row[to] = Math.min(row[to]!, row[via]! + rest)));
  }
  return distances.flat().reduce((most, distance) => (distance < Infinity ? Math.max(most, distance) : most), 0);
}

/** A limit that the scenario does not give must not hide a link or a route. */
function warnings(scenario: Scenario): ProtocolWarning[] {
  const { topology, processes, interventions } = scenario;
  if (processes.some(({ protocol, config }) => protocol === NAME && 'infinity' in config)) return [];
  const changes = interventions.flatMap(({ do: action }) => (action.kind === 'set-link' ? action.set : []));
  const ways = [...topology.links.flatMap(({ directions }) => directions), ...changes];
  const networks = topology.nodes.length > NODES_COMPARED_MAX ? [] : workingLinks(scenario);
  const longest = Math.max(0, ...networks.map((links) => diameterOf({ nodes: topology.nodes, links })));
  const cost = ways.reduce((most, way) => Math.max(most, way.cost ?? 0), longest);
  const infinity = settings.infinity.default;
  return cost < infinity ? [] : [{ key: 'warning.above-infinity', args: { cost, infinity } }];
}

export const exercise: Exercise = { settings, steps, warnings };

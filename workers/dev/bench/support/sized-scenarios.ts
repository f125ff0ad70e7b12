/** For each protocol, a scenario in which any number of nodes run it. */
import { scenarioOfTest } from '../../../cli/maelstrom/test.ts';
import { place } from '../../../io/scenarios/placement.ts';
import { applySettings } from '../../../io/scenarios/settings.ts';
import type { Json } from '../../../core/util/json.ts';
import type { ProtocolEntry } from '../../../core/model/protocol.ts';
import type { ProcessSpec, Scenario } from '../../../core/model/scenario.ts';
import { scenarioForDrawing } from '../../../core/model/sheet.ts';
import { MILLISECOND } from '../../../core/model/time.ts';
import type { NodeId } from '../../../core/model/topology.ts';
import { challenges } from '../../../protocols/maelstrom/challenges.ts';
import { builtinScenarios, registry } from '../../../protocols/registry.ts';
import { routingIfNeeded } from '../../../protocols/shared/scenarios/reachability.ts';
import { link, nodesOf } from '../../../protocols/shared/scenarios/topology.ts';
import { preferentialAttachment, type RandomGraph } from './graphs.ts';

/** `routed`: all nodes talk to each other, through a router. */
type Example = { readonly id: string; readonly copied: NodeId; readonly routed?: true; readonly transport?: string };

/** Of the protocols that cannot be placed onto any network: a built-in scenario, and the node that is copied in it. */
const examples: { readonly [protocol: string]: Example } = {
  service: { id: 'system-cache-stampede', copied: 'users' },
  kv: { id: 'raft-snapshot', copied: 'C1' },
  tcp: { id: 'broker-sensors', copied: 's2' },
  'store-and-forward': { id: 'message-store-and-forward', copied: 'B' },
  udp: { id: 'message-socket', copied: 'C', transport: 'udp' },
  quic: { id: 'message-over-udp', copied: 'C', transport: 'quic' },
  tls: { id: 'message-phases', copied: 'C' },
  http: { id: 'message-post', copied: 'C' },
  calls: { id: 'message-deadline', copied: 'stock', routed: true },
  grpc: { id: 'message-stream', copied: 'C' },
  dns: { id: 'message-phases', copied: 'C' },
  rabbitmq: { id: 'broker-work-queue', copied: 'shop' },
  kafka: { id: 'broker-partitions', copied: 'shop' },
  mqtt: { id: 'broker-sensors', copied: 's2' },
  zeromq: { id: 'broker-slow-subscriber', copied: 'phone' },
  gossip: { id: 'coordination-rumours', copied: 'm30', routed: true },
  consul: { id: 'coordination-service-gone', copied: 'web2', routed: true },
  zookeeper: { id: 'coordination-lock', copied: 'D' },
  replication: { id: 'application-lost-write', copied: 'db3', routed: true },
  'multi-primary': { id: 'application-two-primaries', copied: 'west', routed: true },
  bittorrent: { id: 'application-file-sharing', copied: 'p4' },
  fleet: { id: 'application-sensor-fleet', copied: 'mill' },
};

/**
 * A protocol that runs on any network is tried on one with short paths; one that needs routes also on a ring. None
 * where no example is known.
 */
export function sizedScenarios(
  { protocol: { name }, placements = [] }: ProtocolEntry,
  nodes: number,
): readonly Scenario[] {
  const random = preferentialAttachment(nodes, 2, 1);
  // These two run on every node, under or over another protocol.
  if (name === 'dijkstra') return [onGraph('balance', random)];
  if (name === 'probe') return [withProbes(onGraph('link-state', random))];
  if (name === 'maelstrom') {
    // One node holds the clients.
    const options = { ...challenges['3d'].options, example: 'retry', nodeCount: nodes - 1 };
    return [scenarioOfTest({ options }, 1, registry)];
  }
  const [placement] = placements;
  if (placement?.routes) return [onGraph(placement.name, random)];
  if (placement) return [random, ring(nodes)].map((graph) => onGraph(placement.name, graph));
  const example = examples[name];
  return example ? [withCopies(example, name, nodes)] : [];
}

function withProbes(scenario: Scenario): Scenario {
  return {
    ...scenario,
    processes: [...scenario.processes, { protocol: 'probe', nodes: 'all', config: { from: 'n0', to: 'n9' } }],
  };
}

function ring(size: number): RandomGraph {
  return { size, edges: Array.from({ length: size }, (_item, at) => [at, (at + 1) % size, 1]) };
}

function onGraph(what: string, { size, edges }: RandomGraph): Scenario {
  const nodes = nodesOf(Array.from({ length: size }, (_item, at) => `n${at}`));
  const links = edges.map(([a, b]) => link(`n${a}`, `n${b}`, { latency: MILLISECOND }));
  const sheet = scenarioForDrawing('sized', { en: '', zh: '' }, { nodes, links }, { what });
  return place(sheet, sheet, registry);
}

/** The example without its faults, with copies of one node: every list that names the node names the copies too. */
function withCopies({ id, copied, routed, transport }: Example, protocol: string, size: number): Scenario {
  const builtin = builtinScenarios.find((each) => each.id === id)!;
  const scenario = transport === undefined ? builtin : applySettings(builtin, { set: { transport } }, registry);
  const original = scenario.topology.nodes.map((node) => node.id);
  const nodesIn = ({ nodes }: ProcessSpec): readonly NodeId[] => (nodes === 'all' ? original : nodes);
  const running = scenario.processes.filter((spec) => spec.protocol === protocol).flatMap(nodesIn);
  const copies = Array.from({ length: size - running.length }, (_item, at) => `copy${at}`);
  const extended = (value: Json): Json =>
    Array.isArray(value) && value.includes(copied) ? [...value, ...copies] : value;
  const processes = scenario.processes.map((spec) => ({
    ...spec,
    nodes: nodesIn(spec).includes(copied) ? [...nodesIn(spec), ...copies] : nodesIn(spec),
    config: Object.fromEntries(Object.entries(spec.config).map(([name, value]) => [name, extended(value)])),
  }));
  const all = [...original, ...copies];
  if (routed) {
    const topology = {
      nodes: nodesOf(['router', ...all]),
      links: all.map((node) => link('router', node, { latency: MILLISECOND })),
    };
    return { ...scenario, topology, processes: [...routingIfNeeded(topology), ...processes], interventions: [] };
  }
  const { links } = scenario.topology;
  const neighbours = links.flatMap(({ ends }) => (ends.includes(copied) ? ends.filter((end) => end !== copied) : []));
  const added = copies.flatMap((copy) =>
    neighbours.map((neighbour) => link(copy, neighbour, { latency: MILLISECOND })),
  );
  return { ...scenario, topology: { nodes: nodesOf(all), links: [...links, ...added] }, processes, interventions: [] };
}

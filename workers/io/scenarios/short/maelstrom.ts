/** A test of Maelstrom in the short form: its network, its length and its faults follow from `run.maelstrom`. */
import { compareAddresses, type AddressedIntervention } from '../../../core/model/intervention.ts';
import type { Scenario } from '../../../core/model/scenario.ts';
import { MILLISECOND, SECOND, writeDuration } from '../../../core/model/time.ts';
import type { NodeId, NodeSpec } from '../../../core/model/topology.ts';
import type { Json, JsonObject } from '../../../core/util/json.ts';
import { isClient } from '../../../protocols/maelstrom/maelstrom/message.ts';
import { LATENCY_MIN } from '../../../protocols/maelstrom/maelstrom/protocol.ts';
import {
  configIn,
  horizonOf,
  MAELSTROM,
  maelstromSettings,
  TEST_NODES_MAX,
  withDefaults,
  type Config,
} from '../../../protocols/maelstrom/maelstrom/settings.ts';
import { programNetwork, serviceNamed } from '../../../protocols/maelstrom/maelstrom/state.ts';
import { SERVICES } from '../../../protocols/maelstrom/services.ts';
import { workloads } from '../../../protocols/maelstrom/workloads/workloads.ts';
import { FINAL_HEAL, nemesisOf } from '../../maelstrom/nemesis.ts';
import { shown } from '../../text/input-error.ts';
import { itemsOf, Reader } from './reader.ts';
import { entriesOfRun } from './run.ts';
import { readSettings } from './values.ts';

/** Unused services would only crowd the picture. A name that the code concatenates could be any service. */
function servicesOf({ services }: Config, code: string): readonly NodeId[] {
  const mayUseAny = /[}'"`]-(kv|tso)\b/.test(code);
  return SERVICES.filter((name) => mayUseAny || services.includes(name) || code.includes(name));
}

const at = (id: NodeId, x: number, y: number): NodeSpec => ({
  id,
  label: id,
  drawn: { x: Math.round(x + 0.1) + 0, y: Math.round(y + 0.1) + 0 },
});

/** The nodes on a circle, the clients on its left and the services on its right. */
function placed(nodes: readonly NodeId[], services: readonly NodeId[], clients: NodeId): readonly NodeSpec[] {
  const radius = Math.max(150, 14 * nodes.length);
  const onCircle = nodes.map((id, index) => {
    const angle = (2 * Math.PI * index) / nodes.length;
    return at(id, radius * Math.sin(angle), -radius * Math.cos(angle));
  });
  const beside = services.map((id, index) => at(id, 2 * radius, ((index + 0.6 - services.length / 2) * radius) / 2));
  return [...onCircle, ...beside, at(clients, -2 * radius, radius / 8)];
}

function linksOf(config: Config, nodes: readonly NodeId[], services: readonly NodeId[], given: JsonObject): Json {
  const between = nodes.flatMap((node, index) => [...nodes.slice(index + 1), ...services].map((to) => [node, to]));
  const direct = { latency: writeDuration(LATENCY_MIN), jitter: 0, loss: 0, duplication: 0, reordering: 0 };
  return {
    shape: 'none',
    latency: writeDuration(Math.max(LATENCY_MIN, config.latency)),
    bandwidth: 0,
    detection: null,
    ...given,
    pairs: [
      ...between,
      ...nodes.map((node) => ({ ends: [config.clients, node], ...direct })),
      ...itemsOf(given['pairs'], []).map(([pair]) => pair),
    ],
  };
}

function nodesOf(reader: Reader, { nodeCount, names }: Config): readonly NodeId[] {
  if (nodeCount !== null) return Array.from({ length: nodeCount }, (_node, index) => `n${index}`);
  const isFree = (name: string, index: number): boolean =>
    !isClient(name) && !serviceNamed(name) && names.indexOf(name) === index && index < TEST_NODES_MAX;
  const taken = names.find((name, index) => !isFree(name, index));
  if (taken !== undefined) {
    reader.report(['run', MAELSTROM, 'names'], 'short.name-of-node', { found: shown(taken), maximum: TEST_NODES_MAX });
  }
  return names.filter(isFree);
}

/** Errors in the options are reported when `run` is read. */
export function withDefaultsOfTest(reader: Reader, document: JsonObject): JsonObject {
  const given = entriesOfRun(document['run']).find(([name]) => name === MAELSTROM)?.[1];
  const config = withDefaults(readSettings(new Reader(), maelstromSettings, given, [], null));
  const { code = '', links = {} } = document;
  if (typeof code !== 'string') reader.report(['code'], 'code.not-text');
  for (const key of ['nodes', 'regions', 'parts']) if (key in document) reader.report([key], 'short.of-maelstrom');
  const { workload, latency } = config;
  const nodes = nodesOf(reader, config);
  const services = servicesOf(config, typeof code === 'string' ? code : '');
  return {
    title: { en: `Maelstrom: ${workload}`, zh: `Maelstrom：${workload}` },
    until: writeDuration(horizonOf(config)),
    // At this speed a message takes half a second on screen.
    opening: { speed: latency < 10 * MILLISECOND ? 'even' : (2 * latency) / SECOND },
    ...document,
    nodes: placed(nodes, services, config.clients),
    links: linksOf(config, nodes, services, reader.object(links, ['links'])),
  };
}

/** Before the final reads Maelstrom heals the network, so a cut that somebody makes by hand ends then too. */
function finalHeal(config: Config, { topology, interventions }: Scenario): readonly AddressedIntervention[] {
  const links = programNetwork(topology, config).links.map(({ id }) => id);
  if (!workloads[config.workload].final || links.length === 0) return [];
  const address = { time: config.timeLimit, done: 0, order: interventions.length + 1 };
  return [{ id: FINAL_HEAL, at: address, do: { kind: 'heal', links } }];
}

/** Adds the faults, and names the nodes that run no program. */
export function completedTest(scenario: Scenario): Scenario {
  const config = configIn(scenario);
  const faults = nemesisOf(config, scenario.topology, scenario.seed).flat();
  const interventions = [...scenario.interventions, ...faults, ...finalHeal(config, scenario)];
  const services = SERVICES.filter((name) => scenario.topology.nodes.some(({ id }) => id === name));
  return {
    ...scenario,
    // Clients do not talk to services, so the network needs no routing.
    processes: scenario.processes
      .filter(({ protocol }) => protocol === MAELSTROM)
      .map((spec) => ({ ...spec, config: { ...spec.config, clients: config.clients, services } })),
    interventions: interventions.sort((a, b) => compareAddresses(a.at, b.at)),
  };
}

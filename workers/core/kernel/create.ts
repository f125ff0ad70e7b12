/** Builds the initial simulation state: nodes with their processes, links, and the scheduled requests. */
import { clockOf } from '../model/clock.ts';
import type { Json } from '../util/json.ts';
import type { ProtocolEntry, Registry } from '../model/protocol.ts';
import type { ProcessSpec } from '../model/scenario.ts';
import { defaultsOf } from '../model/setting.ts';
import type { Nanoseconds } from '../model/time.ts';
import type { LinkSpec, NodeId, NodeSpec } from '../model/topology.ts';
import { nameWords } from './draws.ts';
import { findNode, processNamed, schedule, scheduleRequest, World, type Setup } from './world.ts';
import { originalOf } from '../model/members.ts';

function processConfig(entry: ProtocolEntry, spec: ProcessSpec): Json {
  // Unlike a spread, this gives equal keys the same hidden class.
  return Object.assign(defaultsOf(entry.settings, spec.config), spec.config);
}

/** The processes of a node, lowest layer first. */
function processesOn(setup: Setup, node: NodeId): readonly ProcessSpec[] {
  return setup.scenario.processes.filter((process) => process.nodes === 'all' || process.nodes.includes(node));
}

/**
 * How long a run must do only background work, such as heartbeats, to count as quiescent: the longest time that any of
 * its processes declares.
 */
export function settlingTime(world: World): Nanoseconds {
  const times = world.processes.map(({ entry, config }) => entry.protocol.settling?.(config) ?? 0);
  return times.reduce((longest, time) => Math.max(longest, time), 0);
}

/** A protocol by name. @throws Error if the registry does not have the protocol */
export function findEntry(registry: Registry, protocol: string): ProtocolEntry {
  const entry = registry.find((candidate) => candidate.protocol.name === protocol);
  if (!entry) throw new Error(`The scenario names a protocol that does not exist: ${protocol}`);
  return entry;
}

/**
 * Adds a node with its processes. A node that is added again after its removal has no state, but its counters of
 * packets and random draws continue, so that no id is used twice.
 * @returns the node's index
 */
export function addNode(world: World, setup: Setup, spec: NodeSpec): number {
  const known = world.nodeIndices.get(spec.id);
  return known !== undefined && world.nodes[known]?.removed
    ? reviveNode(world, setup, known, spec)
    : createNode(world, setup, spec);
}

/** Points each process's `carrier` at the transport process on the same node, such as TCP, that sends its messages. */
function joinLayers(world: World, processes: readonly number[]): void {
  for (const carrier of processes) {
    const { entry, config } = world.processes[carrier]!;
    const carried = entry.protocol.carriedProtocols?.(config) ?? [];
    for (const index of processes) {
      if (index !== carrier && carried.includes(world.processes[index]!.name)) {
        world.processes[index]!.carrier = carrier;
      }
    }
  }
}

function reviveNode(world: World, setup: Setup, index: number, spec: NodeSpec): number {
  const node = world.nodes[index]!;
  Object.assign(node, {
    spec,
    up: true,
    answers: false,
    lastRoutes: null,
    clock: clockOf(spec.clock, world.time),
    removed: false,
    routes: null,
    ways: null,
    interfaces: null,
  });
  for (const [at, process] of processesOn(setup, spec.id).entries()) {
    const record = world.processes[node.processes[at]!]!;
    Object.assign(record, {
      config: processConfig(record.entry, process),
      state: undefined,
      disk: undefined,
      synced: undefined,
    });
  }
  return index;
}

/** Adds a node with the processes of another, and their present settings. @returns the node's index */
export function addCopy(world: World, setup: Setup, spec: NodeSpec, original: number): number {
  const specs = processesOn(setup, originalOf(spec.id, setup.interventions));
  const index = createNode(world, setup, spec, specs);
  for (const process of world.nodes[index]!.processes) {
    const record = world.processes[process]!;
    record.config = world.processes[processNamed(world, world.nodes[original]!, record.name) ?? process]!.config;
  }
  return index;
}

function createNode(world: World, setup: Setup, spec: NodeSpec, specs = processesOn(setup, spec.id)): number {
  const index = world.nodes.length;
  const processes: number[] = [];
  for (const process of specs) {
    const entry = findEntry(setup.registry, process.protocol);
    processes.push(world.processes.length);
    world.processes.push({
      node: index,
      entry,
      name: process.protocol,
      cluster: process.cluster ?? null,
      carrier: null,
      sockets: process.transport ? new Map() : null,
      skipsHandshake: process.transport === 'connected',
      words: nameWords(`${spec.id}/${process.protocol}`),
      config: processConfig(entry, process),
      state: undefined,
      disk: undefined,
      synced: undefined,
      writeBackAt: null,
      hasExited: false,
      isExiting: false,
      draws: 0,
      sentTo: new Map(),
      timers: new Map(),
    });
  }
  joinLayers(world, processes);
  world.nodes.push({
    spec,
    words: nameWords(spec.id),
    up: true,
    answers: false,
    shutdown: null,
    isPaused: false,
    lastRoutes: null,
    clock: clockOf(spec.clock, world.time),
    removed: false,
    sent: 0,
    packetStem: `${spec.id}.`,
    routes: null,
    links: [],
    ways: null,
    interfaces: null,
    processes,
  });
  return index;
}

/**
 * Adds a link between existing nodes.
 * @param carrier whether both ends start with the link up
 * @returns the link's index
 */
export function addLink(world: World, spec: LinkSpec, carrier: boolean): number {
  const index = world.links.length;
  const ends = [findNode(world, spec.ends[0]), findNode(world, spec.ends[1])] as const;
  world.links.push({
    origin: spec,
    spec,
    words: nameWords(spec.id),
    ends,
    removed: false,
    cut: [null, null],
    busyUntil: [0, 0],
    lastArrive: [0, 0],
    carried: [0, 0, 0, 0, 0, 0, 0, 0, 0, 0],
    told: [carrier, carrier],
  });
  for (const end of new Set(ends)) {
    const node = world.nodes[end]!;
    node.links = [...node.links, index];
    node.ways = null;
    node.interfaces = null;
  }
  return index;
}

/**
 * Creates the initial simulation state, with the start of every process and the scenario's requests in the event queue.
 */
export function createWorld(setup: Setup, folds: readonly Json[]): World {
  const world = new World();
  world.folds = folds.slice();
  world.ownsFold = folds.map(() => false);
  const { nodes, links } = setup.scenario.topology;
  world.nodeIndices = new Map(nodes.map((node, index) => [node.id, index]));
  world.linkIndices = new Map(links.map((link, index) => [link.id, index]));
  for (const node of nodes) addNode(world, setup, node);
  for (const link of links) addLink(world, link, true);
  for (let process = 0; process < world.processes.length; process++) {
    schedule(world, 0, { kind: 'start', process, reason: 'boot' }, null, false, null);
  }
  for (const request of setup.scenario.workload) {
    const node = world.nodes[findNode(world, request.node)];
    const process = node && processNamed(world, node, request.process);
    if (process !== undefined) scheduleRequest(world, request.time, process, request.request, null, null);
  }
  world.settling = settlingTime(world);
  return world;
}

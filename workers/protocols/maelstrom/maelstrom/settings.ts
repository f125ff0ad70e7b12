/** The options of `maelstrom test`, with Maelstrom's defaults, and the values derived from them. */
import type { Scenario } from '../../../core/model/scenario.ts';
import {
  defaultsOf,
  type ConfigOf,
  type RequestOf,
  type Requests,
  type Settings,
} from '../../../core/model/setting.ts';
import { HOUR, SECOND, type Nanoseconds } from '../../../core/model/time.ts';
import type { NodeId } from '../../../core/model/topology.ts';
import { SERVICES } from '../services.ts';
import { TOPOLOGIES } from '../topologies.ts';
import { models } from '../workloads/transactions/models.ts';
import type { WorkloadOptions } from '../workloads/workload.ts';
import { WORKLOADS, workloads } from '../workloads/workloads.ts';

export const MAELSTROM = 'maelstrom';

/** Maelstrom has only the first. */
export const NEMESES = ['partition', 'one-way', 'loss', 'duplicate', 'pause', 'crash'] as const;

export const TEST_NODES_MAX = 100;
const fixed = true;

export const maelstromSettings = {
  workload: { type: 'text', choices: WORKLOADS, default: 'lin-kv', fixed },
  /** The nodes n0, n1, and so on. */
  nodeCount: { type: 'integer', default: null, minimum: 1, maximum: TEST_NODES_MAX, fixed },
  /** The names of the nodes, where there is no count. */
  names: { type: 'text', list: true, filled: true, default: ['n1', 'n2', 'n3', 'n4', 'n5'], fixed },
  timeLimit: { type: 'duration', default: 60 * SECOND, maximum: HOUR, fixed },
  rate: { type: 'number', default: 5, minimum: 0, least: 0.001, maximum: 100_000, fixed },
  clientsPerNode: { type: 'integer', default: 1, minimum: 1, maximum: 100, fixed },
  /** The number of all clients, in the place of `clientsPerNode`. */
  concurrency: { type: 'integer', default: null, minimum: 1, maximum: 10_000, fixed },
  latency: { type: 'duration', default: 0, maximum: 60 * SECOND, fixed },
  latencyDist: { type: 'text', choices: ['constant', 'uniform', 'exponential'], default: 'constant', fixed },
  nemesis: { type: 'text', list: true, choices: NEMESES, default: [], fixed },
  nemesisInterval: { type: 'duration', default: 10 * SECOND, minimum: SECOND / 10, maximum: HOUR, fixed },
  topology: { type: 'text', choices: TOPOLOGIES, default: 'grid', fixed },
  availability: { type: 'number', default: null, minimum: 0, maximum: 1, fixed },
  consistencyModels: {
    type: 'text',
    list: true,
    filled: true,
    choices: [...models.keys()],
    default: ['strict-serializable'],
    fixed,
  },
  keyCount: { type: 'integer', default: null, minimum: 1, maximum: 1000, fixed },
  maxTxnLength: { type: 'integer', default: 4, minimum: 1, maximum: 100, fixed },
  maxWritesPerKey: { type: 'integer', default: 16, minimum: 1, maximum: 1_000_000_000, fixed },
  /** The services in the network, besides those that the code names. */
  services: { type: 'text', list: true, choices: SERVICES, default: [], fixed },
  /** The built-in program for a scenario without code. With `none` a node only sends the lines of `write` requests. */
  example: { type: 'text', choices: ['none', 'flood', 'retry'], default: 'none', fixed },
  /** The node that holds all clients. */
  clients: { type: 'node', default: 'clients', fixed },
} as const satisfies Settings;

export const maelstromRequests = {
  /** As SIGSTOP and SIGCONT: messages and timers wait. */
  pause: {},
  resume: {},
  /** The output of a real process. */
  write: {
    lines: { type: 'text', list: true },
    log: { type: 'text', list: true },
    failure: {
      type: 'object',
      fields: { kind: { type: 'text', choices: ['exit', 'flood'] }, what: { type: 'text' } },
      optional: true,
    },
  },
} as const satisfies Requests;

export type Config = ConfigOf<typeof maelstromSettings>;
export type NodeRequest = RequestOf<typeof maelstromRequests>;

/** @param given settings that have been validated */
export const withDefaults = (given: object | undefined): Config => ({ ...defaultsOf(maelstromSettings), ...given });

export function configIn({ processes }: Pick<Scenario, 'processes'>): Config {
  return withDefaults(processes.find(({ protocol }) => protocol === MAELSTROM)?.config);
}

export const INIT_TIMEOUT = 10 * SECOND;
/** From the end of the last operation to the final reads, and also the longest time for those. */
export const RECOVERY_TIME = 10 * SECOND;

export function timeoutOf({ workload, latency }: Config): Nanoseconds {
  return workload === 'lin-kv' ? Math.max(SECOND, 10 * latency) : 5 * SECOND;
}

/** By this time a test has its verdict, however slowly the nodes answer. */
export function horizonOf(config: Config): Nanoseconds {
  const workload = workloads[config.workload];
  // A request may have a follow-up.
  const longest = timeoutOf(config) * (workload.answered ? 2 : 1);
  const finals = workload.final ? RECOVERY_TIME * (workload.finalAgain ? 2 : 1) + longest : 0;
  return Math.max(config.timeLimit, INIT_TIMEOUT) + longest + finals + SECOND;
}

/** In lin-kv twice as many clients as nodes share a key, so their number is rounded up. */
export function clientCountOf({ workload, concurrency, clientsPerNode }: Config, nodes: number): number {
  const wanted = concurrency ?? clientsPerNode * nodes;
  return workload === 'lin-kv' ? 2 * nodes * Math.ceil(wanted / (2 * nodes)) : wanted;
}

export function workloadOptionsOf(config: Config, nodes: readonly NodeId[]): WorkloadOptions {
  const { topology, availability, consistencyModels, keyCount, maxTxnLength, maxWritesPerKey } = config;
  const clients = nodes.length === 0 ? 0 : clientCountOf(config, nodes.length);
  return { nodes, clients, topology, availability, consistencyModels, keyCount, maxTxnLength, maxWritesPerKey };
}

/** The challenges of Gossip Glomers: their options in the scenario short form, and the limits on their metrics. */
import type { JsonObject } from '../../core/util/json.ts';

export type Figure = 'messagesPerOperation' | 'stableLatencyMedianMs' | 'stableLatencyMaxMs';

export type Challenge = {
  readonly options: JsonObject;
  readonly below?: { readonly [figure in Figure]: number };
};

const partitions = { nemesis: ['partition'] };
const total = { availability: 1 };
const broadcast = { workload: 'broadcast', nodeCount: 5, timeLimit: '20s', rate: 10 };
const efficient = { ...broadcast, nodeCount: 25, rate: 100, latency: '100ms' };
const busy = { nodeCount: 2, timeLimit: '20s', rate: 1000, clientsPerNode: 2 };
const kafka = { workload: 'kafka', ...busy };
const transactions = { workload: 'txn-rw-register', ...busy, consistencyModels: ['read-uncommitted'], ...total };

export const CHALLENGES = ['1', '2', '3a', '3b', '3c', '3d', '3e', '4', '5a', '5b', '5c', '6a', '6b', '6c'] as const;
export type ChallengeName = (typeof CHALLENGES)[number];

export const challenges: { readonly [name in ChallengeName]: Challenge } = {
  '1': { options: { workload: 'echo', nodeCount: 1, timeLimit: '10s' } },
  '2': { options: { workload: 'unique-ids', nodeCount: 3, timeLimit: '30s', rate: 1000, ...total, ...partitions } },
  '3a': { options: { ...broadcast, nodeCount: 1 } },
  '3b': { options: broadcast },
  '3c': { options: { ...broadcast, ...partitions } },
  '3d': {
    options: efficient,
    below: { messagesPerOperation: 30, stableLatencyMedianMs: 400, stableLatencyMaxMs: 600 },
  },
  '3e': {
    options: efficient,
    below: { messagesPerOperation: 20, stableLatencyMedianMs: 1000, stableLatencyMaxMs: 2000 },
  },
  '4': { options: { workload: 'g-counter', nodeCount: 3, timeLimit: '20s', rate: 100, ...partitions } },
  '5a': { options: { ...kafka, nodeCount: 1 } },
  '5b': { options: kafka },
  '5c': { options: kafka },
  '6a': { options: { ...transactions, nodeCount: 1 } },
  '6b': { options: { ...transactions, ...partitions } },
  '6c': { options: { ...transactions, consistencyModels: ['read-committed'], ...partitions } },
};

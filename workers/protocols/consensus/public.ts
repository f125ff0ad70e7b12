/** The exports with which other families' scenarios run Raft, or the key-value store above a replicated log. */
import type { ParameterDraft } from '../../core/model/parameter.ts';
import type { ProcessSpec, WorkloadRequest } from '../../core/model/scenario.ts';
import { SECOND, type Nanoseconds } from '../../core/model/time.ts';
import type { NodeId } from '../../core/model/topology.ts';
import type { JsonObject } from '../../core/util/json.ts';
import { raftSettings } from './raft/settings.ts';

export { kvSettings } from './kv/settings.ts';
export { raftSettings };

/** Raft on these servers, which are the voters. */
export function raftOn(servers: readonly NodeId[], config: JsonObject = {}): ProcessSpec {
  return { protocol: 'raft', nodes: servers, config: { voters: servers, ...config } };
}

/** A scripted request that makes a server's election timeout elapse at `time`, so that it campaigns first. */
export function campaignAt(time: Nanoseconds, node: NodeId): WorkloadRequest {
  return { time, node, process: 'raft', request: { kind: 'campaign' } };
}

/** A client that writes `x ← 1`, `x ← 2` and so on, one every `interval`. */
export function proposals(
  node: NodeId,
  start: Nanoseconds,
  interval: Nanoseconds,
  count: number,
  first = 1,
): readonly WorkloadRequest[] {
  return Array.from({ length: count }, (_item, index) => ({
    time: start + index * interval,
    node,
    process: 'raft',
    request: { kind: 'propose', data: `x ← ${first + index}` },
  }));
}

/** A store on these servers, above Raft, and its clients. */
export function kvOn(servers: readonly NodeId[], clients: readonly NodeId[], config: JsonObject = {}): ProcessSpec {
  return { protocol: 'kv', nodes: [...servers, ...clients], config: { servers, ...config } };
}

/** The parameters of the clients' workload. */
export const clientParameters: readonly ParameterDraft[] = [
  { name: 'requestInterval', sets: [{ protocol: 'kv', config: 'interval' }], maximum: 60 * SECOND },
  { name: 'requestTimeout', sets: [{ protocol: 'kv', config: 'timeout' }], maximum: 60 * SECOND },
  { name: 'requests', sets: [{ protocol: 'kv', config: 'count' }] },
  { name: 'loop', sets: [{ protocol: 'kv', config: 'loop' }] },
  { name: 'sessions', sets: [{ protocol: 'kv', config: 'sessions' }] },
  {
    name: 'reads',
    choices: raftSettings.reads.choices,
    sets: [
      { protocol: 'kv', config: 'reads' },
      { protocol: 'raft', config: 'reads' },
    ],
  },
];

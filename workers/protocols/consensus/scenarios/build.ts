import type { JsonObject } from '../../../core/util/json.ts';
import type { ParameterDraft } from '../../../core/model/parameter.ts';
import type { ProcessSpec, Scenario, WorkloadRequest } from '../../../core/model/scenario.ts';
import type { Settings } from '../../../core/model/setting.ts';
import { MILLISECOND, SECOND, type Nanoseconds } from '../../../core/model/time.ts';
import {
  DEFAULT_DETECTION,
  defaultDirection,
  type LinkDirection,
  type LinkSpec,
  type NodeId,
} from '../../../core/model/topology.ts';
import { scenarioOf, type ScenarioDraft } from '../../shared/scenarios/builder.ts';
import { linkStateSettings } from '../../routing/link-state/settings.ts';
import { kvSettings } from '../kv/settings.ts';
import { raftSettings } from '../raft/settings.ts';
import type { Config } from '../raft/state.ts';

export { happens, nodesOf } from '../../shared/scenarios/builder.ts';

/** `S1` to `S5`. */
export function serversOf(count: number): readonly NodeId[] {
  return Array.from({ length: count }, (_item, index) => `S${index + 1}`);
}

/** Between any two of the nodes a link, `S1-S2`: 5 ms and up to 2 ms more unless told otherwise. */
export function meshOf(nodes: readonly NodeId[], direction: Partial<LinkDirection> = {}): readonly LinkSpec[] {
  const full = { ...defaultDirection, latency: 5 * MILLISECOND, jitter: 2 * MILLISECOND, ...direction };
  return nodes.flatMap((a, at) =>
    nodes.slice(at + 1).map((b): LinkSpec => ({
      id: `${a}-${b}`,
      ends: [a, b],
      directions: [full, full],
      detection: DEFAULT_DETECTION,
    })),
  );
}

/** Raft on these servers, which are the voters. */
export function raftOn(servers: readonly NodeId[], config: JsonObject = {}): ProcessSpec {
  return { protocol: 'raft', nodes: servers, config: { voters: servers, ...config } };
}

type Draft = Omit<ScenarioDraft, 'family'> & Partial<Pick<ScenarioDraft, 'family'>>;

const settings = new Map<string, Settings>([
  ['raft', raftSettings],
  ['kv', kvSettings],
  ['link-state', linkStateSettings],
]);

/** A scenario of the Raft family, with what most of them share. */
export function raftScenario(draft: Draft): Scenario {
  return scenarioOf({ family: 'raft', ...draft }, settings);
}

/** The times that can be set before any run of Raft. */
export const timingParameters = raftParameters('electionTimeoutMin', 'electionTimeoutMax', 'heartbeatInterval').map(
  (draft): ParameterDraft => ({ ...draft, maximum: 60 * SECOND }),
);

/** Parameters that set these settings of Raft. */
export function raftParameters(...names: readonly (keyof Config)[]): readonly ParameterDraft[] {
  return names.map((config) => ({ sets: [{ protocol: 'raft', config }] }));
}

/** The election timeout of one server elapses now: it is the first to ask. */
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

/** `C1` to `C3`. */
export function clientsOf(count: number): readonly NodeId[] {
  return Array.from({ length: count }, (_item, index) => `C${index + 1}`);
}

/** Links between all servers, and from each client to each server. */
export function clientMesh(
  servers: readonly NodeId[],
  clients: readonly NodeId[],
  direction: Partial<LinkDirection> = {},
): readonly LinkSpec[] {
  return meshOf([...servers, ...clients], direction).filter(({ ends }) => servers.includes(ends[0]));
}

/** A store on these servers, above Raft, and its clients. */
export function kvOn(servers: readonly NodeId[], clients: readonly NodeId[], config: JsonObject = {}): ProcessSpec {
  return { protocol: 'kv', nodes: [...servers, ...clients], config: { servers, ...config } };
}

/** What can be set of the clients' work. */
export const clientParameters: readonly ParameterDraft[] = [
  { name: 'requestInterval', sets: [{ protocol: 'kv', config: 'interval' }], maximum: 60 * SECOND },
  { name: 'requestTimeout', sets: [{ protocol: 'kv', config: 'timeout' }], maximum: 60 * SECOND },
  { name: 'requests', sets: [{ protocol: 'kv', config: 'count' }] },
  { name: 'loop', sets: [{ protocol: 'kv', config: 'loop' }] },
  { name: 'sessions', sets: [{ protocol: 'kv', config: 'sessions' }] },
  {
    name: 'reads',
    sets: [
      { protocol: 'kv', config: 'reads' },
      { protocol: 'raft', config: 'reads' },
    ],
  },
];

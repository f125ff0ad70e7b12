/** A part of a system as the user has described it, and the values derived from that description. */
import type { NoteArgs } from '../../../core/model/event.ts';
import type { Settings } from '../../../core/model/setting.ts';
import type { NodeId } from '../../../core/model/topology.ts';
import type { Json, JsonObject } from '../../../core/util/json.ts';
import { countFirst } from '../../shared/requests/autoscaler.ts';
import { numbered } from '../../shared/scenarios/topology.ts';
import { partKinds, type Arrow, type KindName } from './kinds.ts';

/** A call to `PART` or `PART/ENDPOINT`. `options` are among `callOptions`. */
export type PartCall = {
  readonly to: string;
  readonly options: JsonObject;
  readonly otherwise?: PartCall;
  readonly undo?: PartCall;
};

/** `work` is already in the step format of the protocol `service`. */
export type PartStep =
  | { readonly work: JsonObject }
  | { readonly calls: readonly PartCall[] }
  | { readonly publish: string };

/** An endpoint; for clients, one kind of request with its `share` of the traffic. */
export type PartEndpoint = {
  readonly name: string;
  readonly share?: number;
  readonly idempotent?: true;
  readonly steps: readonly PartStep[];
};

/**
 * `settings` has only what was given, each value valid by the kind's declaration. Where `work`, `rate` or `count` was
 * more than a number, it is the mean or the largest value, and `percentiles`, `curve` or `autoscaling` has the whole.
 * With `endpoints`, the arrows list what their steps name.
 */
export type Part = {
  readonly name: string;
  readonly is: KindName;
  readonly settings: JsonObject;
  readonly endpoints?: readonly PartEndpoint[];
  /** The scenario has a rolling update of this part, so the part gets a control plane. */
  readonly isUpdated?: boolean;
  /** The further nodes on which an update starts new instances. */
  readonly spare?: number;
} & { readonly [arrow in Arrow]?: readonly string[] };

/** An error or warning about a part. `at` is the arrow or setting concerned, and `key` a text in `workers/io/text/`. */
export type Remark<Key extends string> = {
  readonly part: string;
  readonly at: string | null;
  readonly key: Key;
  readonly args: NoteArgs;
};

export function settingOf({ is, settings }: Part, name: string): Json | undefined {
  const declared = partKinds[is].settings[name];
  return settings[name] ?? presetFor({ is, settings })[name] ?? declared?.follows?.(settings) ?? declared?.default;
}

/** The part's defaults from the real program that its `like` names. */
function presetFor({ is, settings: { like } }: Pick<Part, 'is' | 'settings'>): JsonObject {
  return (typeof like === 'string' && partKinds[is].settings['like']?.presets?.[like]) || {};
}

export function numberOf(part: Part, name: string): number {
  return Number(settingOf(part, name));
}

/** The fraction of a part's requests that make the call at this index of its `calls`. */
export function shareOf(part: Part, at: number): number {
  return Number([settingOf(part, 'callShares')].flat()[at] ?? 1);
}

/** The part's settings, with its kind's defaults, limited to those that a protocol has `declared`. */
export function settingsFor(part: Part, declared: Settings, except: readonly string[] = []): JsonObject {
  const names = Object.keys(partKinds[part.is].settings).sort();
  const shared = names.filter((name) => Object.hasOwn(declared, name) && !except.includes(name));
  const isDerived = (name: string) => declared[name]!.follows !== undefined && !(name in part.settings);
  const differs = (name: string) =>
    (settingOf(part, name) !== declared[name]!.default && !isDerived(name)) || name in presetFor(part);
  return Object.fromEntries(shared.filter(differs).map((name) => [name, settingOf(part, name)!]));
}

const numberedIfSeveral = (name: string, count: number): readonly string[] =>
  count === 1 ? [name] : numbered(`${name}-`, count);

/** A sole instance has the part's name; several are numbered: `api-1`. Shards and their servers likewise: `db-1-2`. */
export function listShards(part: Part): readonly { readonly name: string; readonly servers: readonly NodeId[] }[] {
  const count = Number(settingOf(part, partKinds[part.is].countedBy ?? 'count') ?? 1);
  const names = numberedIfSeveral(part.name, Number(settingOf(part, 'shards') ?? 1));
  const spare = part.spare ? numbered(`${part.name}-`, count + part.spare).slice(count) : [];
  return names.map((name) => ({ name, servers: [...numberedIfSeveral(name, count), ...spare] }));
}

export function instancesOf(part: Part): readonly NodeId[] {
  return listShards(part).flatMap(({ servers }) => servers);
}

export function isReplicated(part: Part): boolean {
  return part.is === 'database' && numberOf(part, 'count') > 1;
}

export function monitorOf(part: Part, shard: string): NodeId | null {
  return isReplicated(part) && numberOf(part, 'failover') > 0 ? `${shard}-monitor` : null;
}

/** The nodes that work together: a broker's, a Raft cluster's, or the servers of a shard with their monitor. */
export function listClusters(part: Part): readonly (readonly NodeId[])[] {
  return listShards(part).map(({ name, servers }) => servers.concat(monitorOf(part, name) ?? []));
}

/** A part has a control plane if its instances are scaled, restarted, updated, or taken out when they are dead. */
export function controlPlaneOf(part: Part): NodeId | null {
  const isWatched = ['deregisterAfter', 'restartBackOff'].some((name) => numberOf(part, name) > 0);
  return 'autoscaling' in part.settings || isWatched || part.isUpdated ? `${part.name}-control` : null;
}

/** The instances that do not run at the beginning. */
export function listStandby(part: Part): readonly NodeId[] {
  const { autoscaling } = part.settings as { readonly autoscaling?: Parameters<typeof countFirst>[0] };
  if (!autoscaling && !part.isUpdated) return [];
  return instancesOf(part).slice(autoscaling ? countFirst(autoscaling) : numberOf(part, 'count'));
}

export function nodesOfPart(part: Part): readonly NodeId[] {
  return listClusters(part)
    .flat()
    .concat(controlPlaneOf(part) ?? []);
}

/** Splits an arrow's target: `orders`, or `bus/orders` with a topic or an endpoint. */
export function endOf(text: string): { readonly part: string; readonly topic: string | null } {
  const slash = text.indexOf('/');
  return slash < 0 ? { part: text, topic: null } : { part: text.slice(0, slash), topic: text.slice(slash + 1) };
}

/** The parts at which a part's arrows of one kind end, each once. */
export function endsOf(parts: readonly Part[], from: Part, arrow: Arrow): readonly Part[] {
  const names = new Set((from[arrow] ?? []).map((text) => endOf(text).part));
  return [...names].flatMap((name) => parts.find((part) => part.name === name) ?? []);
}

export function callersOf(parts: readonly Part[], part: Part): readonly Part[] {
  return parts.filter((other) => other.calls?.some((text) => endOf(text).part === part.name));
}

export function groupOf(part: Part): string {
  const group = settingOf(part, 'group');
  return typeof group === 'string' && group !== '' ? group : part.name;
}

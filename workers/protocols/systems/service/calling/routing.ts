/** Which key a call has, and which instances of a part get it. */
import { numberMapGet } from '../../../../core/util/number-map.ts';
import type { NodeId } from '../../../../core/model/topology.ts';
import { zipfRank } from '../../../shared/variates.ts';
import { accepts } from './connecting.ts';
import { keepIfAny, peerAt, updatePeer } from './peers.ts';
import type { Call, Instance, Process, Scope, Target } from '../state.ts';

/** A call's scope: the call may override `write`, and draws a new key if the callee is a cache with its own keys. */
export function scopeFor(self: Process, request: Scope, { part, keys, skew = 0, write }: Target): Scope {
  const scope = write === undefined ? request : { ...request, write };
  if (keys === undefined) return scope;
  const rank = zipfRank(keys, skew, (n, below) => self.draw(['key', part, scope.trace, n], below));
  return { ...scope, key: `key-${rank}` };
}

const SHARE_STEPS = 1_000_000;

/** Whether a job is among the share that makes a call. */
export function isCallMade(self: Process, job: number, target: number): boolean {
  const { share = 1 } = self.config.calls[target]!;
  return share >= 1 || self.draw(['call', target, job], SHARE_STEPS) < share * SHARE_STEPS;
}

/** The instances of a fan-out: consecutive ones from a random start. Null means that the instance is chosen later. */
export function fanOutOf(self: Process, instance: Instance, target: number, job: number): readonly (NodeId | null)[] {
  const { part, route, fanOut = self.config.fanOut } = self.config.calls[target]!;
  if (fanOut === 1 || (route !== 'random' && route !== 'key')) return [null];
  const nodes = peerAt(self, instance, target).usable;
  if (nodes.length === 1) return [null];
  const first = self.draw(['fan-out', part, job], nodes.length);
  return Array.from(
    { length: Math.min(fanOut, nodes.length) },
    (_node, index) => nodes[(first + index) % nodes.length]!,
  );
}

export function nodeFor(self: Process, instance: Instance, call: Call, id: number): NodeId {
  const { nodes, route, perConnection, hashing } = self.config.calls[call.target]!;
  if (nodes.length === 1) return nodes[0]!;
  const { usable, preferred, connected } = peerAt(self, instance, call.target);
  const draw = (among: readonly NodeId[]): NodeId => among[self.draw(['node', id], among.length)]!;
  if (route === 'key') return ownerOf(call.scope.key, usable, hashing);
  if (route === 'random') {
    return perConnection ? (connected ?? draw(preferred)) : draw(listCandidates(self, instance, call));
  }
  const { servers, primary } = findShard(self, instance, call);
  if (route !== 'replicas' || call.scope.write) return servers[primary]!;
  // A replica that refuses connections is skipped, as by libpq with `load_balance_hosts=random`.
  const replicas = [...servers.slice(primary + 1), ...servers.slice(0, primary)].filter(
    (node) => !call.tried.includes(node) && accepts(self, node),
  );
  return replicas.length === 0 ? servers[primary]! : draw(keepIfAny(replicas, (node) => preferred.includes(node)));
}

function isBalancer(self: Process, node: NodeId): boolean {
  return self.peerConfig?.(node)?.balancers.includes(node) ?? false;
}

/** A retry or a hedge goes to another instance. Of several balancers a live one is reached, as by a floating address. */
function listCandidates(self: Process, instance: Instance, { target, twin, tried, attempt }: Call): readonly NodeId[] {
  const { usable, preferred } = peerAt(self, instance, target);
  const live = isBalancer(self, usable[0]!) ? keepIfAny(usable, (node) => accepts(self, node)) : usable;
  const asked = numberMapGet(instance.calls, twin)?.node;
  if (asked) return keepIfAny(live, (node) => node !== asked);
  const others = keepIfAny(live, (node) => node !== tried.at(-1));
  const untried = keepIfAny(others, (node) => !tried.includes(node));
  // Every second attempt leaves the caller's region, which may be what has failed.
  return preferred === usable
    ? untried
    : keepIfAny(untried, (node) => preferred.includes(node) === (attempt % 2 === 1));
}

/** Consistent hashing is by the highest random weight, which moves as few keys as a ring does. */
export function ownerOf(key: string, nodes: readonly NodeId[], hashing: Target['hashing']): NodeId {
  if (hashing !== 'consistent') return nodes[hashOf(key) % nodes.length]!;
  const weights = nodes.map((node) => hashOf(String(hashOf(`${node} ${key}`))));
  return nodes[weights.indexOf(Math.max(...weights))]!;
}

/** The servers of the shard that has a call's key, and the index of their primary. */
function findShard(self: Process, instance: Instance, { target, scope }: Call) {
  const { nodes, shards: stated = 1 } = self.config.calls[target]!;
  const shards = Math.min(stated, nodes.length);
  const shard = shards === 1 ? 0 : hashOf(scope.key) % shards;
  const size = Math.floor(nodes.length / shards);
  const servers = shards === 1 ? nodes : nodes.slice(shard * size, (shard + 1) * size);
  return { shard, servers, primary: peerAt(self, instance, target).primaries[shard] ?? 0 };
}

/** FNV-1a, without the low bits, which mix badly. */
function hashOf(key: string): number {
  let hash = 0x811c9dc5;
  for (let at = 0; at < key.length; at++) hash = Math.imul(hash ^ key.charCodeAt(at), 0x01000193);
  return hash >>> 4;
}

/** Records this node as the shard's primary. */
export function followPrimary(self: Process, instance: Instance, call: Call, node: NodeId): void {
  const { shard, servers } = findShard(self, instance, call);
  if (!servers.includes(node)) return;
  const before = peerAt(self, instance, call.target).primaries;
  const length = Math.max(before.length, shard + 1);
  const primaries = Array.from({ length }, (_, at) => (at === shard ? servers.indexOf(node) : (before[at] ?? 0)));
  updatePeer(self, instance, call.target, { primaries });
}

/** A primary that cannot be reached may have been replaced: the next host of the list is tried, as libpq does. */
export function doubtPrimary(self: Process, instance: Instance, call: Call): void {
  const { route } = self.config.calls[call.target]!;
  if (route !== 'primary' && route !== 'replicas') return;
  const { servers, primary } = findShard(self, instance, call);
  if (servers[primary] === call.node) followPrimary(self, instance, call, servers[(primary + 1) % servers.length]!);
}

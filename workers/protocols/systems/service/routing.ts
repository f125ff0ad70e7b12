/** Which key a call has, and which instances of a part get it. */
import type { NodeId } from '../../../core/model/topology.ts';
import { zipfRank } from '../../shared/variates.ts';
import type { Call, Instance, Process, Scope, Target } from './state.ts';

/** A part with keys of its own, such as a cache, is asked for one of these. */
export function scopeFor(self: Process, scope: Scope, { part, keys, skew = 0 }: Target): Scope {
  if (keys === undefined) return scope;
  const rank = zipfRank(keys, skew, (n, below) => self.draw(['key', part, scope.trace, n], below));
  return { ...scope, key: `key-${rank}` };
}

/** The instances of a fan-out, next to each other from a drawn one on; null stands for one that is chosen later. */
export function fanOutOf(self: Process, { part, nodes, route }: Target, job: number): readonly (NodeId | null)[] {
  const count = Math.min(self.config.fanOut, nodes.length);
  if (count === 1 || (route !== 'random' && route !== 'key')) return [null];
  const first = self.draw(['fan-out', part, job], nodes.length);
  return Array.from({ length: count }, (_node, index) => nodes[(first + index) % nodes.length]!);
}

export function nodeFor(self: Process, { peers }: Instance, { target, scope }: Call, id: number): NodeId {
  const { nodes, route } = self.config.calls[target]!;
  const { primary } = peers[target]!;
  if (nodes.length === 1) return nodes[0]!;
  if (route === 'random') return nodes[self.draw(['node', id], nodes.length)]!;
  if (route === 'key') return nodes[hashOf(scope.key) % nodes.length]!;
  if (route !== 'replicas' || scope.write) return nodes[primary]!;
  const replicas = [...nodes.slice(primary + 1), ...nodes.slice(0, primary)];
  return replicaFor(self, replicas, id) ?? nodes[primary]!;
}

/** A replica at random. One that takes no connection is passed over, as by libpq with `load_balance_hosts=random`. */
function replicaFor(self: Process, replicas: readonly NodeId[], id: number): NodeId | undefined {
  const accepting = replicas.filter((node) => (self.handshake?.(node) ?? 'accepted') === 'accepted');
  return accepting.length === 0 ? undefined : accepting[self.draw(['node', id], accepting.length)];
}

/** FNV-1a, without the low bits, which mix badly. */
function hashOf(key: string): number {
  let hash = 0x811c9dc5;
  for (let at = 0; at < key.length; at++) hash = Math.imul(hash ^ key.charCodeAt(at), 0x01000193);
  return hash >>> 4;
}

/** From now on this node is taken for the primary. */
export function followPrimary(self: Process, instance: Instance, target: number, node: NodeId): void {
  const primary = self.config.calls[target]!.nodes.indexOf(node);
  if (primary >= 0) instance.peers = instance.peers.with(target, { ...instance.peers[target]!, primary });
}

/** A primary that cannot be reached may have been replaced: the next host of the list is tried, as libpq does. */
export function doubtPrimary(self: Process, instance: Instance, { target, node }: Call): void {
  const { nodes, route } = self.config.calls[target]!;
  const { primary } = instance.peers[target]!;
  if ((route !== 'primary' && route !== 'replicas') || nodes[primary] !== node) return;
  followPrimary(self, instance, target, nodes[(primary + 1) % nodes.length]!);
}

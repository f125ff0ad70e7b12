/** A caller's record of each part that it calls. */
import type { NodeId } from '../../../core/model/topology.ts';
import type { ControlMessage, Instance, InstanceState, Peer, Process } from './state.ts';

export const unknownPeer: Peer = { failures: 0, openUntil: null, probe: 0, primaries: [], usable: [], preferred: [] };

const placeOfPeer = ({ config }: Process, target: number): number =>
  Math.min(config.calls[target]!.peer ?? target, target);

export function peerAt(self: Process, { peers }: InstanceState, target: number): Peer {
  return peers[placeOfPeer(self, target)]!;
}

export function updatePeer(self: Process, instance: Instance, target: number, changes: Partial<Peer>): void {
  instance.peers = instance.peers.with(placeOfPeer(self, target), { ...peerAt(self, instance, target), ...changes });
}

function listNeighboursInRegion(self: Process): readonly NodeId[] {
  const { nodes } = self.map();
  const own = nodes.find(({ id }) => id === self.id)?.region;
  return nodes.filter(({ region }) => region === own).map(({ id }) => id);
}

export function receiveMembers(
  self: Process,
  instance: Instance,
  { instances, absent, lastResort = [] }: Extract<ControlMessage, { kind: 'Members' }>,
): void {
  const ofOtherParts = instance.absent.filter((node) => !instances.includes(node));
  instance.absent = [...ofOtherParts, ...absent.filter((node) => !lastResort.includes(node))];
  updateUsableInstances(self, instance);
}

/** Updates which instances may be called. Draining instances are called only if no other is left. */
export function updateUsableInstances(self: Process, instance: Instance): void {
  const { calls, draining, preferLocal } = self.config;
  const absent = new Set(instance.absent);
  const near = new Set(preferLocal ? listNeighboursInRegion(self) : []);
  const some = (nodes: readonly NodeId[], isKept: (node: NodeId) => boolean): readonly NodeId[] =>
    nodes.some(isKept) && !nodes.every(isKept) ? nodes.filter(isKept) : nodes;
  instance.peers = instance.peers.map((peer, at) => {
    const present = some(calls[at]!.nodes, (node) => !absent.has(node));
    const usable = some(present, (node) => !draining.includes(node));
    const connected = usable.find((node) => node === peer.connected) ?? null;
    return { ...peer, usable, preferred: some(usable, (node) => near.has(node)), connected };
  });
}

export function forgetConnection(instance: Instance, node: NodeId): void {
  instance.peers = instance.peers.map((peer) => (peer.connected === node ? { ...peer, connected: null } : peer));
}

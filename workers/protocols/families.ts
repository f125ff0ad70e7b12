/** The families of algorithms, in the order of the gallery. A new family is its folder and its line here. */
import type { FamilyLoader } from './catalog.ts';

function family(id: string, protocols: string, load: FamilyLoader['load']): FamilyLoader {
  return { id, protocols: protocols.split(' '), load };
}

export const familyLoaders: readonly FamilyLoader[] = [
  family('routing', 'link-state dijkstra distance-vector path-vector probe', () => import('./routing/definition.ts')),
  family('balance', 'balance', () => import('./balancing/definition.ts')),
  family('raft', 'raft kv', () => import('./consensus/definition.ts')),
  family('paxos', 'paxos multi-paxos viewstamped', () => import('./paxos/definition.ts')),
  family('message', 'patterns tcp tls udp http calls grpc quic capture dns', () => import('./messaging/definition.ts')),
  family('broker', 'rabbitmq kafka mqtt zeromq', () => import('./brokers/definition.ts')),
  family('commit', 'commit', () => import('./commit/definition.ts')),
  family('coordination', 'gossip consul zookeeper', () => import('./coordination/definition.ts')),
  family('application', 'replication multi-primary bittorrent fleet', () => import('./applications/definition.ts')),
];

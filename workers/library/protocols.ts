/** `netsplit/protocols`: the built-in protocols, which the library's functions accept like a user's own protocol. */
import type { BuiltinProtocol } from './types.ts';

export const dijkstra: BuiltinProtocol = { builtin: 'dijkstra' };
export const linkState: BuiltinProtocol = { builtin: 'link-state' };
export const distanceVector: BuiltinProtocol = { builtin: 'distance-vector' };
export const pathVector: BuiltinProtocol = { builtin: 'path-vector' };
export const balance: BuiltinProtocol = { builtin: 'balance' };
export const raft: BuiltinProtocol = { builtin: 'raft' };
export const kv: BuiltinProtocol = { builtin: 'kv' };
export const paxos: BuiltinProtocol = { builtin: 'paxos' };
export const multiPaxos: BuiltinProtocol = { builtin: 'multi-paxos' };
export const viewstamped: BuiltinProtocol = { builtin: 'viewstamped' };
export const commit: BuiltinProtocol = { builtin: 'commit' };
export const patterns: BuiltinProtocol = { builtin: 'patterns' };
export const tcp: BuiltinProtocol = { builtin: 'tcp' };
export const kafka: BuiltinProtocol = { builtin: 'kafka' };
export const rabbitmq: BuiltinProtocol = { builtin: 'rabbitmq' };
export const mqtt: BuiltinProtocol = { builtin: 'mqtt' };
export const zeromq: BuiltinProtocol = { builtin: 'zeromq' };
export const gossip: BuiltinProtocol = { builtin: 'gossip' };
export const consul: BuiltinProtocol = { builtin: 'consul' };
export const zookeeper: BuiltinProtocol = { builtin: 'zookeeper' };
export const replication: BuiltinProtocol = { builtin: 'replication' };

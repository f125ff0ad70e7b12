/** Which sockets a node has, and who binds and who connects. */
import type { NodeId } from '../../../core/model/topology.ts';
import type { Config, SocketType, State } from './state.ts';

/** The sockets of the side that sends, and of the side that reads. */
const socketsOf = {
  'PUB/SUB': ['PUB', 'SUB'],
  'PUSH/PULL': ['PUSH', 'PULL'],
  'REQ/REP': ['REQ', 'REP'],
  'DEALER/ROUTER': ['DEALER', 'ROUTER'],
} as const;

export function hasAnswers({ pattern }: Config): boolean {
  return pattern === 'REQ/REP' || pattern === 'DEALER/ROUTER';
}

export function workersOf(config: Config): readonly NodeId[] {
  return hasAnswers(config) ? [] : config.workers;
}

export function roleOf(config: Config, node: NodeId): State['role'] {
  if (workersOf(config).includes(node)) return 'worker';
  return config.producers.includes(node) ? 'producer' : 'consumer';
}

/** The socket with which a node talks to a peer; without a peer, a worker's is the one that reads. */
export function socketOf(config: Config, node: NodeId, peer?: NodeId): SocketType {
  const role = roleOf(config, node);
  const sends = role === 'producer' || (role === 'worker' && peer !== undefined && !config.producers.includes(peer));
  return socketsOf[config.pattern][sends ? 0 : 1];
}

/** The peers to which a node connects. */
export function endpointsOf(config: Config, node: NodeId): readonly NodeId[] {
  const { binds } = config;
  const workers = workersOf(config);
  const producers = config.producers.filter((other) => !workers.includes(other));
  const consumers = config.consumers.filter((other) => !workers.includes(other));
  switch (roleOf(config, node)) {
    case 'producer':
      return binds !== 'consumers' ? [] : workers.length > 0 ? workers : consumers;
    case 'consumer':
      return binds !== 'producers' ? [] : workers.length > 0 ? workers : producers;
    case 'worker':
      return [...(binds === 'consumers' ? [] : producers), ...(binds === 'producers' ? [] : consumers)];
  }
}

/** Whether `sender` is in the stage before that of `node`. */
export function readsFrom(config: Config, node: NodeId, sender: NodeId): boolean {
  const workers = workersOf(config);
  if (workers.includes(node)) return config.producers.includes(sender) && !workers.includes(sender);
  return config.consumers.includes(node) && (workers.length > 0 ? workers : config.producers).includes(sender);
}

/** A consumer's entry in a per-consumer list; the last entry applies to the remaining consumers. */
export function entryOf<Value>(values: readonly Value[], { consumers }: Config, node: NodeId): Value {
  return values[Math.min(Math.max(0, consumers.indexOf(node)), values.length - 1)]!;
}

/** The group of receivers that a message is for: each SUB is a group of its own, other sockets share messages. */
export function groupOf({ pattern }: Config, receiver: NodeId): string {
  return pattern === 'PUB/SUB' ? receiver : socketsOf[pattern][1];
}

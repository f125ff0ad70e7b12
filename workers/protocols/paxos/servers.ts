/** Helpers shared by the leader-based log protocols, Multi-Paxos and Viewstamped Replication. */
import type { Self } from '../../core/model/protocol.ts';
import type { Nanoseconds } from '../../core/model/time.ts';
import type { NodeId } from '../../core/model/topology.ts';

type Timing = { readonly electionTimeoutMin: Nanoseconds; readonly electionTimeoutMax: Nanoseconds };

export function majorityOf(self: Pick<Self<never, never, never>, 'peers' | 'bug'>): number {
  return (self.peers.length >> 1) + (self.bug('majority-floor-half') ? 0 : 1);
}

export function sendToOthers<Message>(
  self: Pick<Self<never, Message, never>, 'id' | 'peers' | 'send'>,
  message: Message,
  background = false,
): void {
  for (const peer of self.peers) if (peer !== self.id) self.send(peer, message, undefined, background);
}

/** Restarts the election timer with a new random timeout, and returns that timeout. */
export function waitForLeader(
  self: Pick<Self<Timing, never, 'election'>, 'config' | 'random' | 'setTimer'>,
): Nanoseconds {
  const { electionTimeoutMin: min, electionTimeoutMax: max } = self.config;
  const timeout = min + self.random(Math.max(0, max - min) + 1);
  self.setTimer('election', timeout, true);
  return timeout;
}

/** Adds `node` to `nodes` unless it is already there. The result is in the order of `peers`. */
export function withNode(
  { peers }: Pick<Self<never, never, never>, 'peers'>,
  nodes: readonly NodeId[],
  node: NodeId,
): readonly NodeId[] {
  return nodes.includes(node) ? nodes : peers.filter((peer) => peer === node || nodes.includes(peer));
}

/** The nodes of each role, and the majorities and ballot numbers that follow from their count. */
import type { Self } from '../../../core/model/protocol.ts';
import type { NodeId } from '../../../core/model/topology.ts';
import type { Config, Message, ServerState, Timer } from './state.ts';

export type Process = Self<Config, Message, Timer>;

/** All nodes but the clients. */
function serversOf(self: Pick<Process, 'config' | 'peers'>): readonly NodeId[] {
  const { clients } = self.config;
  return clients.length === 0 ? self.peers : self.peers.filter((node) => !clients.includes(node));
}

export function acceptorsOf(self: Pick<Process, 'config' | 'peers'>): readonly NodeId[] {
  return self.config.acceptors.length > 0 ? self.config.acceptors : serversOf(self);
}

export function proposersOf(self: Pick<Process, 'config' | 'peers'>): readonly NodeId[] {
  return self.config.proposers.length > 0 ? self.config.proposers : serversOf(self);
}

/** The nodes that may start ballots: only the distinguished proposer if there is one, otherwise all proposers. */
export function activeProposersOf(self: Pick<Process, 'config' | 'peers'>): readonly NodeId[] {
  const { distinguished } = self.config;
  return distinguished === '' ? proposersOf(self) : [distinguished];
}

/** The quorum size: unless it is set, more than half of the acceptors, so that any two quorums intersect. */
export function acceptorMajority(self: Pick<Process, 'config' | 'peers' | 'bug'>): number {
  const { length } = acceptorsOf(self);
  if (self.config.quorum > 0) return Math.min(self.config.quorum, length);
  const half = length >> 1;
  return self.bug('majority-floor-half') ? Math.max(1, half) : half + 1;
}

/** The acceptors that an attempt asks. Thrifty proposers spread their quorums, from the first acceptors to the last. */
export function acceptorsAsked(self: Process, { attempts, share }: ServerState): readonly NodeId[] {
  const acceptors = acceptorsOf(self);
  if (!self.config.thrifty || attempts > 1) return acceptors;
  const needed = acceptorMajority(self);
  const first = Math.round((Math.max(0, share.place) * (acceptors.length - needed)) / Math.max(1, share.count - 1));
  return acceptors.slice(first, first + needed);
}

/**
 * A proposer's next ballot number, one round above the highest ballot `seen`. Of n proposers, the one with index p
 * (`place`) takes n + p in round 1, 2n + p in round 2 and so on, so that "different proposers choose their numbers from
 * disjoint sets" ("Paxos Made Simple", 2.5).
 */
export function nextBallot(seen: number, place: number, count: number): number {
  return (Math.floor(seen / count) + 1) * count + place;
}

/** A node's index among the proposers, and their number. */
export function shareOf(self: Pick<Process, 'id' | 'config' | 'peers'>): ServerState['share'] {
  // The distinguished proposer may be missing from the `proposers` setting, but needs ballot numbers of its own too.
  const proposers = [...new Set([...proposersOf(self), ...activeProposersOf(self)])];
  return { place: proposers.indexOf(self.id), count: proposers.length };
}

export function ballotAbove(self: Pick<Process, 'id' | 'config' | 'peers'>, seen: number): number {
  const { place, count } = shareOf(self);
  return nextBallot(seen, place, count);
}

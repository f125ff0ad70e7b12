/**
 * Shared segments, such as an Ethernet: several routers behind one interface, of which only the designated router and
 * its backup become adjacent to all others (RFC 2328, sections 9 and 10.4).
 */
import type { Interface } from '../../../../core/model/protocol.ts';
import type { LinkId, NodeId } from '../../../../core/model/topology.ts';
import { breakOff } from './adjacency.ts';
import { electDesignatedRouter, type Candidate } from './election.ts';
import {
  neighbourOn,
  overShared,
  segmentOf,
  unheardNeighbour,
  resetInactivityTimer,
  withNeighbour,
  type Process,
} from '../neighbours.ts';
import { scheduleOrigination } from '../origination/router-lsa.ts';
import { beginDatabaseExchange } from './synchronize.ts';
import type { Group, Neighbour, Packet, Segment, State } from '../state.ts';

/** A segment's switch floods a multicast packet to all other nodes, whether or not they listen. */
export function copyToAll(self: Process, from: NodeId, link: LinkId | null, packet: Packet, group: Group): void {
  const others = self.links.filter((face) => face.link !== link && face.up);
  self.note('link-state.copied', { node: self.id, from, count: others.length, group });
  for (const { neighbour, link: way } of others) {
    self.send(neighbour, { ...packet, group, by: from }, way, packet.kind === 'Hello');
  }
}

export function isShared(self: Process, { neighbour }: Interface): boolean {
  return self.config.segments.includes(neighbour);
}

/** This router's interfaces to shared segments, each in its initial state, Down. */
export function segmentInterfaces(self: Process): Segment[] {
  return self.links
    .filter((face) => isShared(self, face))
    .map(({ link, neighbour: network, cost }) => ({
      link,
      network,
      cost,
      part: 'Down',
      designated: null,
      backup: null,
    }));
}

export function withSegment(state: State, segment: Segment): State {
  return { ...state, segments: state.segments!.map((old) => (old.link === segment.link ? segment : old)) };
}

/**
 * Handles the event InterfaceUp (RFC 2328, 9.3). The router waits for RouterDeadInterval before it starts an election,
 * in case the segment already has a designated router.
 */
export function interfaceUp(self: Process, state: State, segment: Segment): State {
  const isCandidate = self.config.priority > 0;
  if (isCandidate) self.setTimer(`wait:${segment.link}`, self.config.deadInterval);
  return withSegment(state, { ...segment, part: isCandidate ? 'Waiting' : 'DROther' });
}

export function waitExpired(self: Process, state: State, link: LinkId): State {
  const segment = segmentOf(state, link);
  if (segment?.part !== 'Waiting') return state;
  return electOn(self, state, segment);
}

/** InterfaceDown: an interface to a segment has lost its carrier or was removed, so all its neighbours go down. */
export function interfaceDown(self: Process, state: State, segment: Segment): State {
  self.clearTimer(`wait:${segment.link}`);
  let after = withSegment(state, { ...segment, part: 'Down', designated: null, backup: null });
  for (const neighbour of overShared(state, segment.link)) {
    after = breakOff(self, after, { ...neighbour, heard: null }, 'Down');
  }
  return scheduleOrigination(self, after, 0);
}

/** Handles a Hello on a shared segment (RFC 2328, 10.5), which names the sender's designated router and backup. */
export function receiveCandidacy(
  self: Process,
  state: State,
  segment: Segment,
  from: NodeId,
  packet: Extract<Packet, { kind: 'Hello' }>,
): State {
  const { neighbours, priority = 0, designated = null, backup = null } = packet;
  const link = `${segment.link} ${from}`;
  const known = neighbourOn(state, link);
  const before = known ?? unheardNeighbour({ link, neighbour: from, cost: segment.cost, up: true });
  const heard: Neighbour = {
    ...before,
    heard: self.monotonic,
    shared: { over: segment.link, priority, designated, backup },
  };
  const listed = known ? withNeighbour(state, heard) : { ...state, neighbours: [...state.neighbours, heard] };
  resetInactivityTimer(self, heard);
  const after = hear(self, listed, heard, neighbours.includes(self.id));
  const [was, is] = [neighbourOn(state, link), neighbourOn(after, link)!];
  const hasPart = (one: Neighbour | undefined): string =>
    `${one?.shared?.designated === from} ${one?.shared?.backup === from} ${one?.shared?.priority}`;
  // A new interface waits before it elects a designated router. A Hello from the backup, or from a designated router
  // that has no backup, shows that the election is already over, so the wait ends (RFC 2328, 9.2, BackupSeen).
  if (segment.part === 'Waiting') {
    return isHeardBothWays(is) && (backup === from || (designated === from && backup === null))
      ? electOn(self, after, segment)
      : after;
  }
  return isHeardBothWays(was) !== isHeardBothWays(is) || (isHeardBothWays(is) && hasPart(was) !== hasPart(is))
    ? electOn(self, after, segment)
    : after;
}

function hear(self: Process, state: State, neighbour: Neighbour, heardUs: boolean): State {
  if (!heardUs) {
    if (neighbour.phase === 'Init') return state;
    if (neighbour.phase === 'Down') {
      self.note('link-state.hello-first', { node: self.id, neighbour: neighbour.node });
      return withNeighbour(state, { ...neighbour, phase: 'Init' });
    }
    self.note('link-state.one-way', { node: self.id, neighbour: neighbour.node });
    return breakOff(self, state, neighbour, 'Init');
  }
  if (isHeardBothWays(neighbour)) {
    self.note('link-state.hello', { node: self.id, neighbour: neighbour.node });
    return state;
  }
  const next: Neighbour = { ...neighbour, phase: '2-Way' };
  return reviewAdjacency(self, withNeighbour(state, next), next);
}

function isHeardBothWays(neighbour: Neighbour | undefined): boolean {
  return neighbour !== undefined && neighbour.phase !== 'Down' && neighbour.phase !== 'Init';
}

/**
 * Whether this router forms an adjacency with the neighbour: only if either is the designated router or its backup (RFC
 * 2328, 10.4).
 */
function isAdjacent(self: Process, { designated, backup }: Segment, { node }: Neighbour): boolean {
  return [designated, backup].some((chosen) => chosen === self.id || chosen === node);
}

/**
 * Handles the event "AdjOK?" (RFC 2328, 10.3): forms or tears down the adjacency with a neighbour, depending on whether
 * the two routers should now be adjacent.
 */
function reviewAdjacency(self: Process, state: State, neighbour: Neighbour): State {
  const should = isAdjacent(self, segmentOf(state, neighbour.shared!.over)!, neighbour);
  if (neighbour.phase === '2-Way') return should ? beginDatabaseExchange(self, state, neighbour) : state;
  return should || !isHeardBothWays(neighbour) ? state : breakOff(self, state, neighbour, '2-Way');
}

function noteElection(self: Process, { network, designated, backup, part }: Segment, candidates: number): void {
  const args = { node: self.id, network, candidates, priority: self.config.priority };
  if (designated === null) self.note('link-state.elected-nobody', args);
  else if (part === 'DR') self.note('link-state.elected-self', { ...args, backup });
  else if (part === 'Backup') self.note('link-state.elected-backup', { ...args, designated });
  else self.note('link-state.elected', { ...args, designated, backup, form: designated === backup ? 'interim' : null });
}

/** Repeats a segment's election (RFC 2328, 9.4), and updates the adjacencies and LSAs. */
export function electOn(self: Process, state: State, segment: Segment): State {
  const rankOf = (node: NodeId): number => self.peers.indexOf(node);
  const { designated, backup } = segment;
  const own: Candidate = { node: self.id, rank: rankOf(self.id), priority: self.config.priority, designated, backup };
  const others = overShared(state, segment.link)
    .filter(isHeardBothWays)
    .map(({ node, shared }): Candidate => ({ ...shared!, node, rank: rankOf(node) }));
  const elected = electDesignatedRouter(own, others);
  self.clearTimer(`wait:${segment.link}`);
  const part = elected.designated === self.id ? 'DR' : elected.backup === self.id ? 'Backup' : 'DROther';
  const next: Segment = { ...segment, designated: elected.designated, backup: elected.backup, part };
  if (next.part === segment.part && next.designated === designated && next.backup === backup) return state;
  noteElection(self, next, others.length + 1);
  let after = withSegment(state, next);
  for (const { link } of overShared(state, segment.link)) {
    after = reviewAdjacency(self, after, neighbourOn(after, link)!);
  }
  return next.designated === designated ? after : scheduleOrigination(self, after, 0);
}

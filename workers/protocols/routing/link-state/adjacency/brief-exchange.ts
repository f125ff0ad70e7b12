/**
 * A shortened database exchange: each end sends all its LSA headers in one packet, and then the LSAs that the other
 * lacks. It needs fewer steps than the exchange of RFC 2328 (exchange.ts), which real routers use.
 */
import type { NodeId } from '../../../../core/model/topology.ts';
import { becomeFull, breakOff } from './adjacency.ts';
import { pushTo } from '../flood.ts';
import { compareInstances, lsaHeader, olderBy, roundedSeconds } from '../lsa.ts';
import { isWaiting, neighbourOn, sendToNeighbour, withNeighbour, type Process } from '../neighbours.ts';
import { eachRecord, headersAt, wholeSeconds } from '../records.ts';
import { listedOrigins } from '../retransmission.ts';
import type { Batch, Copy, Header, Neighbour, State } from '../state.ts';

/**
 * Sends the neighbour our LSA headers once both ends hear each other (2-Way).
 * @param received whether the neighbour's list has already arrived
 */
export function beginBriefExchange(self: Process, state: State, neighbour: Neighbour, received = false): State {
  self.note('link-state.two-way', { node: self.id, neighbour: neighbour.node, entries: state.database.size });
  const next: Neighbour = { ...neighbour, phase: 'Exchange', acknowledged: false, received };
  sendDatabase(self, state, next);
  return withNeighbour(state, next);
}

function sendDatabase(self: Process, state: State, neighbour: Neighbour): void {
  sendToNeighbour(self, neighbour, {
    kind: 'Database',
    headers: headersAt(state.database, self.monotonic),
    heard: neighbour.received,
  });
  self.setTimer(`database:${neighbour.link}`, self.config.retransmitInterval);
}

export function databaseExpired(self: Process, state: State, neighbour: Neighbour): State {
  self.note('link-state.database-again', {
    node: self.id,
    neighbour: neighbour.node,
    wait: roundedSeconds(self.config.retransmitInterval),
  });
  sendDatabase(self, state, neighbour);
  return state;
}

/** Acknowledges a neighbour's list of headers, and sends the LSAs that the neighbour lacks. */
export function receiveDatabase(
  self: Process,
  state: State,
  neighbour: Neighbour,
  headers: readonly Header[],
  heard: boolean,
): State {
  if (isWaiting(neighbour)) return state;
  let before = state;
  let current = neighbour;
  // If the neighbour restarts a database exchange that we consider complete, we restart too (RFC 2328, 10.6,
  // SeqNumberMismatch). A packet with `heard` set is only a reply to ours, and causes no restart; otherwise one delayed
  // packet would make the two routers restart each other for ever.
  const beginsAnew = current.phase === 'Full' && !heard;
  if (beginsAnew) {
    before = breakOff(self, state, current, 'Init');
    current = neighbourOn(before, neighbour.link)!;
  }
  if (current.phase === 'Down' || current.phase === 'Init') {
    before = beginBriefExchange(self, before, { ...current, heard: current.heard ?? self.monotonic }, beginsAnew);
    current = neighbourOn(before, neighbour.link)!;
  }
  sendToNeighbour(self, current, { kind: 'DatabaseAck' });
  const listed = listedOrigins(current);
  const lacking = recordsLacking(self, before, headers, listed);
  const count = lacking.reduce((sum, { copies }) => sum + copies.length, 0);
  self.note('link-state.database', { node: self.id, from: current.node, entries: headers.length, lacking: count });
  const after = pushTo(self, before, { ...current, received: true }, lacking);
  return completeExchange(self, after, current);
}

/**
 * The LSAs to send to a neighbour: those that its `headers` lack or list in an older instance, unless they are already
 * on its retransmission or pacing list.
 */
function recordsLacking(self: Process, state: State, headers: readonly Header[], listed: ReadonlySet<NodeId>): Batch[] {
  const theirs = new Map(headers.map((header) => [header.origin, header]));
  const lacking: { readonly learnt: number; readonly copies: Copy[] }[] = [];
  eachRecord(state.database, (copy, learnt) => {
    const header = theirs.get(copy.lsa.origin);
    if (
      listed.has(copy.lsa.origin) ||
      (header && compareInstances(lsaHeader(olderBy(copy, wholeSeconds(self.monotonic - learnt))), header) <= 0)
    ) {
      return;
    }
    const last = lacking.at(-1);
    if (last?.learnt === learnt) last.copies.push(copy);
    else lacking.push({ learnt, copies: [copy] });
  });
  return lacking;
}

export function receiveDatabaseAck(self: Process, state: State, neighbour: Neighbour): State {
  if (neighbour.phase !== 'Exchange') return state;
  self.clearTimer(`database:${neighbour.link}`);
  return completeExchange(self, withNeighbour(state, { ...neighbour, acknowledged: true }), neighbour);
}

function completeExchange(self: Process, state: State, { link }: Neighbour): State {
  const neighbour = neighbourOn(state, link)!;
  return neighbour.phase === 'Exchange' && neighbour.acknowledged && neighbour.received
    ? becomeFull(self, state, neighbour)
    : state;
}

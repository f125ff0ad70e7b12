/**
 * The database exchange of RFC 2328 (10.3, 10.6, 10.8): one end is the master, and each sends the other its LSA
 * headers.
 */
import { MILLISECOND } from '../../../../core/model/time.ts';
import type { NodeId } from '../../../../core/model/topology.ts';
import { breakOff } from './adjacency.ts';
import { MAX_AGE, PACKET_USUAL } from '../constants.ts';
import { pushTo } from '../flood.ts';
import { continueLoading } from './loading.ts';
import { compareInstances, DESCRIPTION_EMPTY, lsaHeader, LSA_HEADER, roundedSeconds } from '../lsa.ts';
import { isWaiting, neighbourOn, sendToNeighbour, withNeighbour, type Process } from '../neighbours.ts';
import { eachRecord, headersAt, heldAt } from '../records.ts';
import type { Copy, Description, Exchange, Header, Neighbour, State } from '../state.ts';

/** The number of LSA headers that fit into one Database Description packet. */
const HEADERS_MAX = Math.floor((PACKET_USUAL - DESCRIPTION_EMPTY) / LSA_HEADER);

/**
 * The first Database Description sequence number comes from the clock, so that a restarted router uses new numbers (RFC
 * 2328, 10.3, 2-WayReceived).
 */
function firstSequence(self: Process): number {
  return Math.floor(self.monotonic / MILLISECOND) % 0x100000000;
}

/**
 * Enters the state ExStart, in which each router claims to be master until the negotiation decides (RFC 2328, 10.8).
 */
export function beginExchange(
  self: Process,
  state: State,
  neighbour: Neighbour,
  sequence = firstSequence(self),
): State {
  self.note('link-state.exchange-offered', { node: self.id, neighbour: neighbour.node, sequence });
  const sent: Description = { initial: true, more: true, master: true, sequence, headers: [] };
  const next: Neighbour = {
    ...neighbour,
    phase: 'ExStart',
    exchange: { sent, summary: [], received: null, requests: [], asked: 0 },
  };
  sendDescription(self, next);
  return withNeighbour(state, next);
}

/**
 * Sends the current Database Description. Only the master sets a retransmission timer; the slave repeats its answer
 * when it is asked again.
 */
function sendDescription(self: Process, neighbour: Neighbour): void {
  const { sent } = neighbour.exchange!;
  sendToNeighbour(self, neighbour, { kind: 'DatabaseDescription', ...sent });
  if (sent.master) self.setTimer(`database:${neighbour.link}`, self.config.retransmitInterval);
}

export function descriptionExpired(self: Process, state: State, neighbour: Neighbour): State {
  self.note('link-state.database-again', {
    node: self.id,
    neighbour: neighbour.node,
    wait: roundedSeconds(self.config.retransmitInterval),
  });
  sendDescription(self, neighbour);
  return state;
}

/**
 * Whether this router has a higher router ID than the neighbour. IDs, like addresses, follow the order of the nodes.
 */
function outranks(self: Process, neighbour: NodeId): boolean {
  return self.peers.indexOf(self.id) > self.peers.indexOf(neighbour);
}

export function receiveDescription(self: Process, state: State, neighbour: Neighbour, description: Description): State {
  const { phase, exchange } = neighbour;
  if (phase === 'Down' || isWaiting(neighbour)) return state;
  if (!exchange) {
    const begun = beginExchange(self, state, neighbour);
    return receiveDescription(self, begun, neighbourOn(begun, neighbour.link)!, description);
  }
  if (phase === 'ExStart') return negotiate(self, state, neighbour, exchange, description);
  const { sent, received } = exchange;
  if (description.sequence === received?.sequence && description.initial === received.initial) {
    if (!sent.master) sendDescription(self, neighbour);
    return state;
  }
  const expected = sent.master ? sent.sequence : received!.sequence + 1;
  const fits =
    phase === 'Exchange' &&
    !description.initial &&
    description.master !== sent.master &&
    description.sequence === expected;
  return fits
    ? acceptDescription(self, state, neighbour, exchange, description)
    : restartExchange(self, state, neighbour);
}

/** The router with the higher ID becomes the master (RFC 2328, 10.6, ExStart). */
function negotiate(
  self: Process,
  state: State,
  neighbour: Neighbour,
  exchange: Exchange,
  description: Description,
): State {
  const leads = outranks(self, neighbour.node);
  const { initial, more, master, headers, sequence } = description;
  const isOffer = initial && more && master && headers.length === 0;
  const isAnswer = !initial && !master && sequence === exchange.sent.sequence;
  if (leads ? !isAnswer : !isOffer) return state;
  self.clearTimer(`database:${neighbour.link}`);
  const all = headersAt(state.database, self.monotonic);
  const summary = all.filter(({ age }) => age < MAX_AGE);
  self.note('link-state.exchange', {
    node: self.id,
    neighbour: neighbour.node,
    entries: summary.length,
    ...(!leads && { form: 'follows' }),
  });
  const begun: Exchange = { ...exchange, sent: { ...exchange.sent, master: leads }, summary };
  const next: Neighbour = { ...neighbour, phase: 'Exchange', exchange: begun };
  return acceptDescription(
    self,
    summary.length < all.length ? pushFlushed(self, state, next) : withNeighbour(state, next),
    next,
    begun,
    description,
  );
}

/** Puts MaxAge LSAs on the retransmission list instead of the summary list (RFC 2328, 10.3, NegotiationDone). */
function pushFlushed(self: Process, state: State, neighbour: Neighbour): State {
  const copies: Copy[] = [];
  eachRecord(state.database, (copy) => {
    if (copy.age === MAX_AGE) copies.push(copy);
  });
  return pushTo(self, state, neighbour, [{ learnt: self.monotonic, copies }]);
}

/**
 * Accepts the next Database Description: adds the LSAs that we lack to the request list, and replies with our next
 * headers until both ends are done.
 */
function acceptDescription(
  self: Process,
  state: State,
  { link }: Neighbour,
  exchange: Exchange,
  { initial, more, sequence, headers }: Description,
): State {
  const neighbour = neighbourOn(state, link)!;
  const lacking = headers.filter((header) => isNewer(self, state, header));
  if (headers.length > 0) {
    self.note('link-state.described', {
      node: self.id,
      neighbour: neighbour.node,
      entries: headers.length,
      lacking: lacking.length,
    });
  }
  const heard: Exchange = {
    ...exchange,
    received: { sequence, initial },
    requests: lacking.length === 0 ? exchange.requests : [...exchange.requests, ...lacking],
  };
  const { master } = heard.sent;
  if (master && !heard.sent.more && !more) return endExchange(self, state, { ...neighbour, exchange: heard });
  const told = heard.summary.slice(0, HEADERS_MAX);
  const summary = heard.summary.slice(HEADERS_MAX);
  const sent: Description = {
    initial: false,
    more: summary.length > 0,
    master,
    sequence: master ? heard.sent.sequence + 1 : sequence,
    headers: told,
  };
  const next: Neighbour = { ...neighbour, exchange: { ...heard, sent, summary } };
  sendDescription(self, next);
  return !master && !more && !sent.more ? endExchange(self, state, next) : withNeighbour(state, next);
}

function isNewer(self: Process, state: State, header: Header): boolean {
  const held = heldAt(state.database, header.origin, self.monotonic);
  return !held || compareInstances(header, lsaHeader(held)) > 0;
}

/** Handles the event ExchangeDone (RFC 2328, 10.3) by requesting the LSAs that we lack. */
function endExchange(self: Process, state: State, neighbour: Neighbour): State {
  self.clearTimer(`database:${neighbour.link}`);
  return continueLoading(self, withNeighbour(state, { ...neighbour, phase: 'Loading' }));
}

/** Restarts the exchange after an unexpected packet (RFC 2328, 10.3, SeqNumberMismatch and BadLSReq). */
export function restartExchange(self: Process, state: State, neighbour: Neighbour): State {
  self.note('link-state.exchange-anew', { node: self.id, neighbour: neighbour.node });
  const after = breakOff(self, state, neighbour, 'Init');
  return beginExchange(self, after, neighbourOn(after, neighbour.link)!, neighbour.exchange!.sent.sequence + 1);
}

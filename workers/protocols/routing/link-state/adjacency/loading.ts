/** The state Loading: a router requests the LSAs that it lacks until it has them all (RFC 2328, 10.7 and 10.9). */
import type { NodeId } from '../../../../core/model/topology.ts';
import { becomeFull } from './adjacency.ts';
import { PACKET_USUAL, TRANSMIT_DELAY } from '../constants.ts';
import { sendUpdates } from '../flood.ts';
import { olderBy, REQUEST, REQUESTS_EMPTY } from '../lsa.ts';
import { neighbourOn, sendToNeighbour, withNeighbour, type Process } from '../neighbours.ts';
import { heldAt } from '../records.ts';
import type { Neighbour, State } from '../state.ts';

/** The number of LSA requests that fit into one Link State Request packet. */
const REQUESTS_MAX = Math.floor((PACKET_USUAL - REQUESTS_EMPTY) / REQUEST);

/**
 * Requests the next batch of LSAs from each neighbour that has answered the previous batch. A neighbour from which we
 * need no more LSAs goes to the state Full.
 */
export function continueLoading(self: Process, state: State): State {
  let after = state;
  for (const { link, phase } of state.neighbours) {
    if (phase !== 'Loading') continue;
    const neighbour = neighbourOn(after, link)!;
    const { requests, asked } = neighbour.exchange!;
    if (requests.length === 0) {
      self.clearTimer(`request:${link}`);
      after = becomeFull(self, after, neighbour);
    } else if (asked === 0) after = sendLsRequest(self, after, neighbour);
  }
  return after;
}

function sendLsRequest(self: Process, state: State, neighbour: Neighbour): State {
  const exchange = neighbour.exchange!;
  const origins = exchange.requests.slice(0, REQUESTS_MAX).map(({ origin }) => origin);
  self.note('link-state.request', {
    node: self.id,
    neighbour: neighbour.node,
    count: origins.length,
    lacking: exchange.requests.length,
  });
  sendToNeighbour(self, neighbour, { kind: 'LinkStateRequest', origins });
  self.setTimer(`request:${neighbour.link}`, self.config.retransmitInterval);
  return withNeighbour(state, { ...neighbour, exchange: { ...exchange, asked: origins.length } });
}

/** Repeats the request for the LSAs that have not arrived in time. */
export function requestExpired(self: Process, state: State, neighbour: Neighbour): State {
  return continueLoading(self, withNeighbour(state, { ...neighbour, exchange: { ...neighbour.exchange!, asked: 0 } }));
}

/**
 * Sends a neighbour the LSAs that it requests.
 * @returns false, without sending anything, if we lack any of them; the database exchange has then gone wrong
 */
export function answerRequest(self: Process, state: State, neighbour: Neighbour, origins: readonly NodeId[]): boolean {
  const copies = origins.flatMap((origin) => {
    const held = heldAt(state.database, origin, self.monotonic);
    return held ? [olderBy(held, TRANSMIT_DELAY)] : [];
  });
  if (copies.length < origins.length) return false;
  self.note('link-state.requested', { node: self.id, neighbour: neighbour.node, count: copies.length });
  sendUpdates(self, neighbour, copies);
  return true;
}

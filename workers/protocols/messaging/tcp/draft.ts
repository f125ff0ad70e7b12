/**
 * Copies that one event may work on. Written out key by key: this runs for every segment, and spreading costs several
 * times as much.
 */
import type { Congestion, Connection, Draft, Receiving, Sending, State, Timing } from './state.ts';

function sendingOf(sending: Sending): Draft['sending'] {
  const {
    una,
    next,
    written,
    ended,
    edge,
    roomMost,
    flight,
    flying,
    lost,
    count,
    segmentBytes,
    small,
    pieces,
    waitsFor,
    at,
    deadline,
    tries,
    unanswered,
    quiet,
    below,
  } = sending;
  return {
    una,
    next,
    written,
    ended,
    edge,
    roomMost,
    flight,
    flying,
    lost,
    count,
    segmentBytes,
    small,
    pieces,
    waitsFor,
    at,
    deadline,
    tries,
    unanswered,
    quiet,
    below,
  };
}

function congestionOf(congestion: Congestion): Draft['congestion'] {
  const {
    phase,
    window,
    threshold,
    credit,
    duplicates,
    until,
    before,
    delivered,
    sent,
    limited,
    most,
    judged,
    undo,
    cubic,
  } = congestion;
  return {
    phase,
    window,
    threshold,
    credit,
    duplicates,
    until,
    before,
    delivered,
    sent,
    limited,
    most,
    judged,
    undo,
    cubic,
  };
}

function timingOf(timing: Timing): Draft['timing'] {
  const { smoothed, variation, least, margin, marginMost, marginUntil, reordered, newest, probed } = timing;
  return { smoothed, variation, least, margin, marginMost, marginUntil, reordered, newest, probed };
}

function receivingOf(receiving: Receiving): Draft['receiving'] {
  const {
    next,
    read,
    told,
    edge,
    offer,
    beyond,
    newest,
    pieces,
    end,
    echo,
    quick,
    inTurn,
    at,
    ackWaits,
    quiet,
    appetite,
  } = receiving;
  return {
    next,
    read,
    told,
    edge,
    offer,
    beyond,
    newest,
    pieces,
    end,
    echo,
    quick,
    inTurn,
    at,
    ackWaits,
    quiet,
    appetite,
  };
}

/** A copy of a connection and its parts. */
export function draftOf({
  peer,
  port,
  peerPort,
  phase,
  initial,
  sack,
  sending,
  congestion,
  timing,
  receiving,
}: Connection): Draft {
  return {
    peer,
    port,
    peerPort,
    phase,
    initial,
    sack,
    sending: sendingOf(sending),
    congestion: congestionOf(congestion),
    timing: timingOf(timing),
    receiving: receivingOf(receiving),
  };
}

/** A copy of a node's state with its connections replaced. */
export function withConnections(
  { initial, speaking, hearing, programs, written, reads, text, isStopping }: State,
  connections: State['connections'],
): State {
  return { initial, connections, speaking, hearing, programs, written, reads, text, isStopping };
}

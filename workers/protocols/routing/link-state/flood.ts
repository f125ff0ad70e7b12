import type { LinkId, NodeId } from '../../../core/model/topology.ts';
import { MAX_AGE, PACKET_MAX, TRANSMIT_DELAY } from './constants.ts';
import { lsaHeader, lsaSize, olderBy, sharedList } from './lsa.ts';
import { goesBack, tellShared } from './adjacency/multicast.ts';
import {
  takesPartInFlooding,
  isSynchronizing,
  neighbourOn,
  segmentOf,
  sendToNeighbour,
  withNeighbour,
  type Process,
} from './neighbours.ts';
import { heldAt, wholeSeconds, withoutRecords } from './records.ts';
import { withoutAnswered } from './adjacency/requests.ts';
import { addSent, listedCount, listedOrigins, withoutListed } from './retransmission.ts';
import type { Batch, Copy, Header, Neighbour, Packet, Sent, State } from './state.ts';

/** Bytes of an LS Update without its LSAs. */
const UPDATE_EMPTY = 28;

/** Packs LSAs into LS Update packets that each fit into one IP datagram. */
function updatesOf(copies: readonly Copy[]): Packet[] {
  const starts = [0];
  let size = UPDATE_EMPTY;
  for (const [index, { lsa }] of copies.entries()) {
    const bytes = lsaSize(lsa);
    if (size + bytes > PACKET_MAX) {
      starts.push(index);
      size = UPDATE_EMPTY;
    }
    size += bytes;
  }
  return starts.map((start, index) => ({
    kind: 'LinkStateUpdate',
    lsas: starts.length === 1 ? copies : copies.slice(start, starts[index + 1]),
  }));
}

/** The LSAs to send now, aged by their time in the database and the transmission delay (RFC 2328, 13.3). */
function leaving(self: Process, batches: readonly Batch[]): readonly Copy[] {
  const isAgeless = self.bug('no-age');
  const lists = batches.map(({ learnt, copies }) => {
    const seconds = isAgeless ? 0 : wholeSeconds(self.monotonic - learnt) + TRANSMIT_DELAY;
    return copies.map((copy) => olderBy(copy, seconds));
  });
  // `concat` instead of `flat`, which would allocate spare capacity in a list that is kept until it is acknowledged.
  return lists.length === 1 ? lists[0]! : new Array<Copy>().concat(...lists);
}

/**
 * Floods LSAs to every neighbour in state Exchange or beyond, except their sender, and retransmits them until each
 * neighbour acknowledges (RFC 2328, 13.3).
 * @param replaced the origins of those LSAs in `batch` that replace an older instance
 */
export function flood(
  self: Process,
  state: State,
  batch: Batch,
  replaced: ReadonlySet<NodeId>,
  except: LinkId | null,
): State {
  if (batch.copies.length === 0) return state;
  const copies = self.config.floodPacing > 0 ? null : leaving(self, [batch]);
  const toSegments = new Set<LinkId>();
  const neighbours = state.neighbours.map((before) => {
    if (!takesPartInFlooding(before)) return before;
    const { neighbour, unknown } = withoutAnswered(before, batch.copies);
    if (neighbour.link === except || unknown.length === 0) return neighbour;
    const rest = replaced.size === 0 ? neighbour : withoutListed(neighbour, ({ lsa }) => replaced.has(lsa.origin));
    const part = unknown.length === batch.copies.length ? batch : { ...batch, copies: unknown };
    if (neighbour.shared) {
      toSegments.add(neighbour.shared.over);
      return watchSent(self, { ...rest, sent: awaiting(self, rest, leaving(self, [part])) });
    }
    if (!copies) return gather(self, rest, [part]);
    return send(self, rest, part === batch ? copies : leaving(self, [part]));
  });
  if (toSegments.size > 0) floodSegments(self, state, batch, toSegments, except);
  return { ...state, neighbours };
}

/** On a shared segment an LSA is multicast once, but each adjacent router must acknowledge it. */
function floodSegments(
  self: Process,
  state: State,
  batch: Batch,
  wanted: ReadonlySet<LinkId>,
  except: LinkId | null,
): void {
  const skipped = skippedSegment(state, except);
  for (const segment of state.segments ?? []) {
    if (!wanted.has(segment.link) || segment.link === skipped) continue;
    for (const update of updatesOf(leaving(self, [batch]))) tellShared(self, segment, update);
  }
}

/** The link to the sender's shared segment, unless the LSA is flooded back onto that segment. */
function skippedSegment(state: State, except: LinkId | null): LinkId | null {
  const sender = neighbourOn(state, except);
  const segment = segmentOf(state, sender?.shared?.over);
  return segment && !goesBack(segment, sender!) ? segment.link : null;
}

/** The number of neighbours that an LSA is flooded to if it came from the one on the link `except`. */
export function floodWidth(state: State, except: LinkId | null): number {
  const skipped = skippedSegment(state, except);
  return state.neighbours.filter(
    (neighbour) => neighbour.link !== except && neighbour.shared?.over !== skipped && takesPartInFlooding(neighbour),
  ).length;
}

/** Sends these LSAs to one neighbour. */
export function pushTo(self: Process, state: State, neighbour: Neighbour, batches: readonly Batch[]): State {
  if (batches.length === 0) return withNeighbour(state, neighbour);
  const isPaced = self.config.floodPacing > 0 && !neighbour.shared;
  const after = isPaced ? gather(self, neighbour, batches) : send(self, neighbour, leaving(self, batches));
  return withNeighbour(state, after);
}

function gather(self: Process, neighbour: Neighbour, batches: readonly Batch[]): Neighbour {
  if (neighbour.waiting.length === 0) self.setTimer(`gather:${neighbour.link}`, self.config.floodPacing);
  return { ...neighbour, waiting: [...neighbour.waiting, ...batches] };
}

/** Sends LSAs without waiting for acknowledgements. */
export function sendUpdates(self: Process, neighbour: Neighbour, copies: readonly Copy[]): void {
  for (const update of updatesOf(copies)) sendToNeighbour(self, neighbour, update);
}

function send(self: Process, neighbour: Neighbour, copies: readonly Copy[]): Neighbour {
  if (copies.length === 0) return watchSent(self, neighbour);
  sendUpdates(self, neighbour, copies);
  return watchSent(self, { ...neighbour, sent: awaiting(self, neighbour, copies) });
}

/**
 * Adds LSAs to a neighbour's retransmission list, where they stay until the neighbour acknowledges them (RFC 2328,
 * 13.3).
 */
function awaiting(self: Process, { sent }: Neighbour, copies: readonly Copy[]): Sent {
  return self.bug('forward-before-acknowledged') ? sent : addSent(sent, self.monotonic, copies);
}

/** Sets the retransmission timer for the oldest LSA on the list, or clears it if the list is empty. */
function watchSent(self: Process, neighbour: Neighbour): Neighbour {
  const oldest = neighbour.sent.times[0];
  if (oldest === undefined) {
    if (neighbour.resendAt !== null) self.clearTimer(`resend:${neighbour.link}`);
    return neighbour.resendAt === null ? neighbour : { ...neighbour, resendAt: null };
  }
  if (neighbour.resendAt !== null) return neighbour;
  const resendAt = oldest + self.config.retransmitInterval;
  self.setTimer(`resend:${neighbour.link}`, resendAt - self.monotonic);
  return { ...neighbour, resendAt };
}

/** Sends all waiting LSAs when the pacing timer expires. */
export function gatherExpired(self: Process, state: State, neighbour: Neighbour): State {
  return withNeighbour(state, send(self, { ...neighbour, waiting: [] }, leaving(self, neighbour.waiting)));
}

/** Retransmits the LSAs that a neighbour has not acknowledged within the retransmission interval. */
export function resendExpired(self: Process, state: State, neighbour: Neighbour): State {
  const { times, lists } = neighbour.sent;
  const later = times.findIndex((time) => time > self.monotonic - self.config.retransmitInterval);
  const due = later < 0 ? times.length : later;
  const copies = lists
    .slice(0, due)
    .flatMap((listed) =>
      listed.map(({ lsa }) => olderBy(heldAt(state.database, lsa.origin, self.monotonic)!, TRANSMIT_DELAY)),
    );
  const sent = { times: times.slice(due), lists: lists.slice(due) };
  const args = { node: self.id, neighbour: neighbour.node, waiting: listedCount(neighbour) };
  // The LSA for which the timer was set may have left the list since.
  self.note('link-state.resend', due > 0 ? args : { ...args, form: 'early' });
  return withNeighbour(state, send(self, { ...neighbour, sent, resendAt: null }, copies));
}

/**
 * Updates the pacing and retransmission timers after acknowledged or superseded LSAs were taken off a neighbour's
 * lists.
 * @param before the neighbour before the removal
 */
export function updateListTimers(self: Process, before: Neighbour, after: Neighbour): Neighbour {
  if (after === before) return before;
  if (after.waiting.length === 0 && before.waiting.length > 0) self.clearTimer(`gather:${before.link}`);
  return watchSent(self, after);
}

/** Queues LSAs to be acknowledged later, together in one packet (RFC 2328, 13.5: delayed acknowledgements). */
export function acknowledgeLater(self: Process, neighbour: Neighbour, copies: readonly Copy[]): Neighbour {
  if (copies.length === 0) return neighbour;
  if (neighbour.acks.length === 0) self.setTimer(`ack:${neighbour.link}`, self.config.ackDelay);
  return { ...neighbour, acks: [...neighbour.acks, sharedList(copies)] };
}

export function ackExpired(self: Process, state: State, neighbour: Neighbour): State {
  const headers = new Array<Copy>().concat(...neighbour.acks).map(lsaHeader);
  const segment = segmentOf(state, neighbour.shared?.over);
  if (segment) tellShared(self, segment, { kind: 'LinkStateAck', headers });
  else sendToNeighbour(self, neighbour, { kind: 'LinkStateAck', headers });
  self.note('link-state.ack-sent', { node: self.id, neighbour: neighbour.node, count: headers.length });
  return withNeighbour(state, { ...neighbour, acks: [] });
}

/**
 * Handles an LS Acknowledgement. An LSA leaves the retransmission list only if exactly the instance that was sent is
 * acknowledged (RFC 2328, 13.7).
 */
export function receiveAck(self: Process, state: State, neighbour: Neighbour, headers: readonly Header[]): State {
  const acknowledged = new Map(headers.map((header) => [header.origin, header]));
  const left = withoutListed(neighbour, (copy) => isNamed(copy, acknowledged.get(copy.lsa.origin)));
  const after = updateListTimers(self, neighbour, left);
  self.note('link-state.ack', {
    node: self.id,
    neighbour: neighbour.node,
    count: headers.length,
    waiting: listedCount(after),
  });
  return forgetFlushed(withNeighbour(state, after));
}

/** Whether an acknowledged header identifies exactly this instance of the LSA. */
function isNamed({ lsa, age }: Copy, header: Header | undefined): boolean {
  return (
    header?.sequence === lsa.sequence &&
    header.checksum === lsa.checksum &&
    (age === MAX_AGE) === (header.age === MAX_AGE)
  );
}

/**
 * Removes each MaxAge LSA from the database once all neighbours have acknowledged it, unless a database exchange is in
 * progress (RFC 2328, 14).
 */
export function forgetFlushed(state: State): State {
  if (state.flushed.length === 0 || state.neighbours.some(isSynchronizing)) return state;
  const listed = state.neighbours.map(listedOrigins);
  const kept = state.flushed.filter((origin) => listed.some((origins) => origins.has(origin)));
  if (kept.length === state.flushed.length) return state;
  const forgotten = state.flushed.filter((origin) => !kept.includes(origin));
  return {
    ...state,
    flushed: kept,
    database: withoutRecords(state.database, forgotten),
    recent: state.recent.filter((origin) => !forgotten.includes(origin)),
  };
}

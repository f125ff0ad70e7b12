/**
 * Reliable messaging (`ProcessSpec.transport`), a cheap model of TCP: each message is one packet, and no ACKs are sent.
 * The kernel knows what arrives and what is lost, and retransmits at the time when Linux's TCP would have.
 */
import { clockOf } from '../model/clock.ts';
import { MILLISECOND, SECOND, type Nanoseconds } from '../model/time.ts';
import { emptyNumberMap, numberMapFirst, numberMapGet, numberMapRemove, numberMapSet } from '../util/number-map.ts';
import { forgetTimer, setTimer, SOCKET_TIMER } from './timers.ts';
import {
  processNamed,
  schedule,
  type Delay,
  type Packet,
  type StreamSlot,
  type ProcessRecord,
  type Socket,
  type World,
} from './world.ts';

/** The data in one Ethernet frame, after the headers of IP and TCP with timestamps. */
const SEGMENT = 1448;
/** The initial congestion window (RFC 6928). */
const INITIAL_WINDOW = 10 * SEGMENT;
/** The maximum size in bytes of a TCP receive buffer in Linux (`tcp_rmem`). */
const WINDOW_MAX = 33_554_432;
/** Linux's retransmission timeout is at least the round trip plus TIMEOUT_MIN, and at most TIMEOUT_MAX. */
const TIMEOUT_MIN = 200 * MILLISECOND;
const TIMEOUT_MAX = 120 * SECOND;
const DELAYED_ACK = 40 * MILLISECOND;
/** Added to two round trips before a tail loss probe (RFC 8985, 7.2). */
const PROBE_SLACK = 2 * MILLISECOND;
/**
 * The number of retransmissions after which Linux gives up: `tcp_retries2` plus the tail loss probe. During a
 * handshake (`OPENING_TRIES_MAX`) it is `tcp_syn_retries` plus `tcp_syn_linear_timeouts`.
 */
const TRIES_MAX = 16;
const OPENING_TRIES_MAX = 10;
const OPENING_TRIES_LINEAR = 4;

const trueClock = clockOf(undefined, 0);

export function segmentsFor(bytes: number): number {
  return bytes <= SEGMENT ? 1 : Math.ceil(bytes / SEGMENT);
}

/** The index of the peer node if the timer belongs to a socket; −1 if the protocol itself has set the timer. */
export function peerOfTimer({ nodeIndices }: World, timer: string): number {
  return timer.startsWith(SOCKET_TIMER) ? nodeIndices.get(timer.slice(SOCKET_TIMER.length))! : -1;
}

const timerName = (world: World, peer: number): string => SOCKET_TIMER + world.nodes[peer]!.spec.id;

/**
 * Opens one end of a connection.
 * @param roundTrip 0 if the peer is unreachable; the socket only learns that when its first message is lost
 */
export function openSocket(world: World, process: number, peer: number, id: number, roundTrip: Nanoseconds): Socket {
  const socket: Socket = {
    id,
    process,
    peer,
    isAccepted: false,
    written: 0,
    transmitted: 0,
    received: 0,
    tries: 0,
    window: INITIAL_WINDOW,
    roundTrip,
    // The handshake takes one round trip.
    freeAt: world.time + (world.processes[process]!.skipsHandshake ? 0 : roundTrip),
    triedAt: 0,
    unansweredSince: -1,
    ackDelay: 0,
    peerAckDelay: 0,
    arrivedSentAt: -1,
    unsent: emptyNumberMap(),
    early: emptyNumberMap(),
  };
  world.processes[process]!.sockets!.set(peer, socket);
  return socket;
}

/** The messages that the socket still had to send count as dropped. */
export function closeSocket(world: World, { process, peer, unsent }: Socket): void {
  if (unsent.size > 0) world.drops = { ...world.drops, connection: (world.drops['connection'] ?? 0) + unsent.size };
  const record = world.processes[process]!;
  record.sockets!.delete(peer);
  forgetTimer(world, record, timerName(world, peer));
}

/** Lets an outgoing message acknowledge the received ones, unless a delayed ACK has already done so. */
export function piggybackAck(socket: Socket, now: Nanoseconds): void {
  if (socket.unansweredSince < 0) return;
  socket.ackDelay = Math.floor((7 * socket.ackDelay + Math.min(DELAYED_ACK, now - socket.unansweredSince)) / 8);
  socket.unansweredSince = -1;
}

/**
 * Whether a new message has to wait: behind unsent messages, for the handshake, or for an acknowledgement after a
 * timeout.
 */
export function isBlocked({ written, transmitted, tries, freeAt }: Socket, now: Nanoseconds): boolean {
  return transmitted < written || tries > 0 || freeAt > now;
}

/**
 * Whether a stopping process still has unsent messages to wait for. Messages to a peer that has missed two
 * retransmissions do not count.
 */
export function isDraining({ sockets }: ProcessRecord): boolean {
  return sockets !== null && [...sockets.values()].some(({ unsent, tries }) => unsent.size > 0 && tries <= 2);
}

/** Buffers a message in the socket, and sets the socket's timer to send it later. */
export function keepUnsent(world: World, socket: Socket, packet: Packet): void {
  socket.unsent = numberMapSet(socket.unsent, packet.place!.number, packet);
  planSending(world, socket);
}

/** The socket from which a packet was sent, unless that connection has ended since. */
function sendingSocket(world: World, { sender, destination, place }: Packet): Socket | undefined {
  const socket = world.processes[sender]!.sockets!.get(destination);
  return socket?.id === place!.connection ? socket : undefined;
}

/**
 * Queues a lost message for retransmission. Does nothing if the lost packet is a connection reset, or a duplicate that
 * a link made.
 * @returns whether the message is queued
 */
export function noteLoss(world: World, packet: Packet): boolean {
  const socket = packet.place!.number > 0 && packet.copy === 0 && sendingSocket(world, packet);
  if (!socket) return false;
  // This message would restart Linux's tail loss probe timer, as does every message sent within the congestion window.
  // So clear the socket's timer here; it is set again below.
  if (socket.tries === 0 && socket.unsent.size * SEGMENT < INITIAL_WINDOW && !isBlocked(socket, world.time)) {
    const first = numberMapFirst(socket.unsent);
    if (first && isSilent(socket, first.place!)) {
      forgetTimer(world, world.processes[socket.process]!, timerName(world, socket.peer));
    }
  }
  keepUnsent(world, socket, packet);
  return true;
}

/**
 * Whether the sender can detect this message's loss only by a timeout. Fast detection (RFC 8985) needs a later message
 * to have arrived.
 */
function isSilent({ tries, arrivedSentAt }: Socket, { sentAt }: StreamSlot): boolean {
  return tries > 0 || (sentAt !== null && sentAt > arrivedSentAt);
}

function timeoutAt({ isAccepted, tries, triedAt, roundTrip, peerAckDelay }: Socket, first: StreamSlot): Nanoseconds {
  const once = isAccepted ? roundTrip + peerAckDelay + TIMEOUT_MIN : SECOND;
  const doublings = Math.max(0, tries - (isAccepted ? 1 : OPENING_TRIES_LINEAR));
  return Math.max(triedAt, first.sentAt ?? 0) + Math.min(TIMEOUT_MAX, once * (1 << doublings));
}

function nextSendingAt(socket: Socket, first: StreamSlot, now: Nanoseconds): Nanoseconds {
  const { roundTrip, peerAckDelay, unsent, tries, isAccepted, freeAt } = socket;
  if (isSilent(socket, first)) {
    const isProbed = isAccepted && tries === 0 && unsent.size > 1;
    return Math.min(timeoutAt(socket, first), isProbed ? now + 2 * (roundTrip + peerAckDelay) + PROBE_SLACK : Infinity);
  }
  if (first.sentAt === null) return freeAt;
  // Fast retransmit: the sender learns of the loss when the ACK of a later message has travelled back, and waits an
  // extra quarter of a round trip in case of reordering.
  return Math.ceil(Math.max(now + roundTrip / 2, first.sentAt + 1.25 * roundTrip, freeAt));
}

/**
 * Sets the socket's timer to when its first unsent message is due, unless the timer is already set to expire earlier.
 */
export function planSending(world: World, socket: Socket): void {
  const first = numberMapFirst(socket.unsent);
  if (!first) return;
  const name = timerName(world, socket.peer);
  const set = world.processes[socket.process]!.timers.get(name);
  const due = Math.min(set?.time ?? Infinity, nextSendingAt(socket, first.place!, world.time));
  const isBackground = socket.unsent.size === 1 && first.background;
  if (set?.time === due && (isBackground || !set.background)) return;
  setTimer(world, socket.process, name, due - world.time, isBackground, trueClock);
}

/**
 * Models a process reconnecting to a peer. One socket represents all successive connections between two processes. If
 * the peer has forgotten the connection and nothing is left to send, the socket is closed. Otherwise, each end that is
 * backing off after timeouts retransmits now.
 */
export function renewSocket(world: World, socket: Socket): void {
  const { node, name } = world.processes[socket.process]!;
  const other = processNamed(world, world.nodes[socket.peer]!, name);
  const theirs = other === undefined ? undefined : world.processes[other]!.sockets?.get(node);
  if (socket.isAccepted && theirs?.id !== socket.id && socket.unsent.size === 0) return closeSocket(world, socket);
  for (const end of [socket, theirs]) {
    if (!end || end.tries <= 1 || end.unsent.size === 0 || world.time - end.triedAt < TIMEOUT_MIN) continue;
    setTimer(world, end.process, timerName(world, end.peer), 0, false, trueClock);
  }
}

/**
 * Why a socket sends buffered messages when its timer expires. `waited`: they were held back, for example by the
 * handshake. `gap`: a later message has arrived, which reveals their loss. `timeout`: a retransmission timeout expired.
 */
export type SendingReason = 'waited' | 'gap' | 'timeout';

/**
 * Updates a socket's window and retry count when its timer expires.
 * @returns why the socket sends, and how many bytes it may send now; null if the sender gives up on the connection
 */
export function openWindow(world: World, socket: Socket): { reason: SendingReason; bytes: number } | null {
  const first = numberMapFirst(socket.unsent)!.place!;
  const counts = world.connectionCounts;
  if (isSilent(socket, first)) {
    if (++socket.tries > (socket.isAccepted ? TRIES_MAX : OPENING_TRIES_MAX)) return null;
    // The first try is the tail loss probe, which leaves the window as it is.
    if (socket.tries > 1) {
      socket.window = 2 * SEGMENT;
      counts.timeouts++;
    }
    socket.triedAt = world.time;
    return { reason: 'timeout', bytes: 0 };
  }
  const isGap = first.sentAt !== null;
  const bytes = socket.window;
  if (isGap) counts.halvings++;
  socket.window = isGap ? Math.max(INITIAL_WINDOW, Math.floor(bytes / 2)) : Math.min(2 * bytes, WINDOW_MAX);
  return { reason: isGap ? 'gap' : 'waited', bytes };
}

/**
 * How the receiver's socket classifies an arriving packet:
 * - `next`, `early`, `duplicate`: the packet is in order, out of order, or was received before.
 * - `reset`, `stale`: the packet resets the current connection, or a connection that has already ended.
 * - `replaces`: the peer has lost the old connection, and opens a new one.
 * - `refused`: the packet belongs to an unknown connection.
 */
export type Arrival = 'next' | 'early' | 'duplicate' | 'stale' | 'reset' | 'replaces' | 'refused';

/**
 * Classifies a packet that has reached a running process, and updates the sender's socket as an ACK would.
 * @param isWayBackCut the reverse direction is cut, so no ACK would return and the sender treats the packet as lost
 */
export function receiveOnSocket(
  world: World,
  receiver: number,
  packet: Packet,
  delay: Delay,
  isWayBackCut: boolean,
): Arrival {
  const { connection, number, sentAt } = packet.place!;
  const known = world.processes[receiver]!.sockets!.get(packet.source);
  const isKnown = known?.id === connection;
  if (number === 0) {
    if (isKnown) closeSocket(world, known);
    return isKnown ? 'reset' : 'stale';
  }
  const sender = sendingSocket(world, packet);
  if (!isKnown && sender?.isAccepted !== false) return 'refused';
  if (known && !isKnown) closeSocket(world, known);
  const socket = isKnown ? known : acceptConnection(world, receiver, packet, delay);
  if (isWayBackCut) noteLoss(world, packet);
  else if (sender) noteArrival(world, sender, sentAt!, delay, socket.ackDelay);
  if (number <= socket.received) return 'duplicate';
  if (number === socket.received + 1 && (isKnown || !known)) {
    take(world, socket, packet);
    return 'next';
  }
  socket.early = numberMapSet(socket.early, number, { packet, delay, at: world.time });
  if (isKnown || !known) return 'early';
  releaseEarly(world, socket);
  return 'replaces';
}

function acceptConnection(world: World, receiver: number, { source, place }: Packet, delay: Delay): Socket {
  const socket = openSocket(world, receiver, source, place!.connection, 2 * delay.propagation);
  socket.isAccepted = true;
  socket.freeAt = world.time;
  return socket;
}

function noteArrival(
  world: World,
  sender: Socket,
  sentAt: Nanoseconds,
  { propagation }: Delay,
  ackDelay: Nanoseconds,
): void {
  sender.isAccepted = true;
  sender.peerAckDelay = ackDelay;
  sender.roundTrip = 2 * propagation;
  if (sentAt > sender.arrivedSentAt) sender.arrivedSentAt = sentAt;
  if (sender.tries > 0) {
    sender.tries = 0;
    sender.freeAt = world.time + propagation;
  }
  if (sender.unsent.size > 0) planSending(world, sender);
}

function take(world: World, socket: Socket, { place }: Packet): void {
  const counts = world.connectionCounts;
  socket.received++;
  if (socket.unansweredSince < 0) socket.unansweredSince = world.time;
  counts.read += place!.size;
  counts.lastAt = world.time;
  if (socket.early.size > 0) releaseEarly(world, socket);
}

/** Delivers the next message in order, in an event of its own, if it has been waiting behind a gap. */
function releaseEarly(world: World, socket: Socket): void {
  const next = numberMapGet(socket.early, socket.received + 1);
  if (!next) return;
  const { packet, delay, at } = next;
  socket.early = numberMapRemove(socket.early, socket.received + 1);
  const way = { ...delay, queueing: delay.queueing + world.time - at };
  schedule(world, world.time, { kind: 'carried', packet, way }, world.event, packet.background, null);
}

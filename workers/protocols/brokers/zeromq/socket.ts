/** A socket: its connections (ZMTP 3.1), and its choice of receivers (ZeroMQ RFC 28 to 31). */
import { MILLISECOND } from '../../../core/model/time.ts';
import type { NodeId } from '../../../core/model/topology.ts';
import { tableForEach } from '../../../core/util/table.ts';
import type { ConnectionEnded, SocketInfo, SocketWritable } from '../../shared/layers/socket.ts';
import { entryOf, readsFrom } from './layout.ts';
import {
  flush,
  grown,
  isFull,
  lowWaterOf,
  newBuffer,
  newPipe,
  noteDropped,
  noteUnread,
  tellTcp,
  write,
} from './pipe.ts';
import { joined, left, nextIn } from './rotation.ts';
import type { Carried, Content, Message, Pipe, Process, Request, State, Task } from './state.ts';

const CONNECTION_ID_MAX = 2_000_000_000;

export function pipeAt({ pipes }: State, peer: NodeId, connection: number): Pipe | undefined {
  return pipes.find((pipe) => pipe.peer === peer && pipe.connection === connection);
}

export function pipeWith({ pipes }: State, id: number | null): Pipe | undefined {
  return pipes.find((pipe) => pipe.id === id);
}

/** A pipe that is new to its socket, or has room again, takes its turn after the others. */
function withPipe(self: Process, state: State, pipe: Pipe): State {
  const { id, socket, isOpen, connects } = pipe;
  const isKnown = pipeWith(state, id) !== undefined;
  const pipes = isKnown ? state.pipes.map((other) => (other.id === id ? pipe : other)) : [...state.pipes, pipe];
  const sendsInTurn = socket === 'PUSH' || socket === 'REQ' || socket === 'DEALER';
  const isWritable = sendsInTurn && (isOpen || (connects && !self.config.IMMEDIATE)) && !isFull(self, pipe);
  return { ...state, pipes, sending: isWritable ? joined(state.sending, id) : state.sending };
}

export function withoutPipe(self: Process, state: State, pipe: Pipe): State {
  tableForEach(pipe.queue, (message) => noteDropped(self, message));
  // A REQ that waits for no answer reads nothing, so it finds the pipe's end only with its next request.
  const isUnnoticed = pipe.socket === 'REQ' && state.awaits === null;
  const sending = isUnnoticed ? state.sending : left(state.sending, pipe.id);
  return { ...state, pipes: state.pipes.filter(({ id }) => id !== pipe.id), sending };
}

/**
 * Drops the unread messages of a pipe whose connection has ended. A full pipe learns of the end only when the program
 * has made room in it.
 */
function withoutUnread(self: Process, state: State, { id, taken }: Pipe): State {
  const { RCVHWM } = self.config;
  const unread = state.line.slice(1).filter((task) => task.pipe === id);
  const isPaused = RCVHWM > 0 && unread.length + taken > RCVHWM;
  const dropped = unread.slice(isPaused ? lowWaterOf(RCVHWM) - taken : 0);
  for (const task of dropped) noteUnread(self, task);
  return { ...state, line: state.line.filter((task) => !dropped.includes(task)) };
}

/**
 * Tells TCP how many messages a new connection may deliver: up to RCVHWM, plus the one being decoded.
 * @param commands the number of handshake commands still to come
 */
function limitReading(self: Process, { line }: State, pipe: Pipe, commands: number): void {
  const { RCVHWM } = self.config;
  const { id, socket, peer, connection, taken } = pipe;
  if (RCVHWM === 0 || socket === 'PUB' || socket === 'PUSH') return;
  const unread = line.slice(1).filter((task) => task.pipe === id).length;
  tellTcp(self, { kind: 'take', peer, connection, messages: commands + Math.max(0, RCVHWM + 1 - unread - taken) });
}

/** Connects to a peer, which gets a pipe at once: messages for it can wait there before it exists. */
export function connect(self: Process, state: State, peer: NodeId): State {
  const connection = 1 + self.random(CONNECTION_ID_MAX);
  tellTcp(self, { kind: 'open', peer, connection });
  self.send(peer, { kind: 'Greeting', connection });
  const known = state.pipes.find((pipe) => pipe.peer === peer && pipe.connects);
  if (!known) self.note('zeromq.connect', { node: self.id, peer });
  const pipe = known ? { ...known, connection, ...newBuffer(self) } : newPipe(self, peer, connection, true);
  limitReading(self, state, pipe, 2);
  return withPipe(self, state, pipe);
}

/** The pipe of an earlier connection from the same peer stays until TCP finds that connection broken. */
function accept(self: Process, state: State, peer: NodeId, connection: number): State {
  const pipe = newPipe(self, peer, connection, false);
  self.send(peer, { kind: 'Greeting', connection });
  self.send(peer, { kind: 'READY', socket: pipe.socket, connection });
  limitReading(self, state, pipe, 1);
  return withPipe(self, state, pipe);
}

/** Handles a ZMTP command, which belongs to the connection rather than to a program. */
export function receiveCommand(self: Process, state: State, from: NodeId, message: Exclude<Message, Carried>): State {
  const { connection } = message;
  const pipe = pipeAt(state, from, connection);
  if (!pipe) return message.kind === 'Greeting' ? accept(self, state, from, connection) : state;
  switch (message.kind) {
    case 'Greeting':
      self.send(from, { kind: 'READY', socket: pipe.socket, connection });
      return state;
    case 'READY':
      return withRoutingId(self, open(self, state, pipe), pipe);
    case 'SUBSCRIBE': {
      const { prefix } = message;
      self.note('zeromq.subscribed', { node: self.id, peer: from, prefix, form: prefix === '' ? 'all' : null });
      return withPipe(self, state, { ...pipe, filters: [...new Set([...pipe.filters, prefix])] });
    }
    case 'CANCEL':
      return withPipe(self, state, {
        ...pipe,
        filters: pipe.filters.filter((prefix) => prefix !== message.prefix),
        hasUnsubscribed: true,
      });
  }
}

/**
 * A ROUTER names each connection by five bytes: a zero, and a counter that begins at random (libzmq:
 * `router_t::identify_peer`). They never go over the wire.
 */
function withRoutingId(self: Process, state: State, { peer, connection }: Pipe): State {
  const pipe = pipeAt(state, peer, connection)!;
  // The connecting side keeps its pipe across reconnections, and so the routing id too.
  if (state.socket !== 'ROUTER' || pipe.routingId !== undefined) return state;
  const { routed = 0 } = state;
  const counter = self.draw(['routing id'], CONNECTION_ID_MAX) + routed;
  return withPipe(
    self,
    { ...state, routed: routed + 1 },
    { ...pipe, routingId: counter.toString(16).padStart(10, '0') },
  );
}

/**
 * A SUB counts its subscriptions: publishers hear of the first one to a prefix, and of the end of the last one (RFC
 * 29).
 */
export function subscribe(self: Process, state: State, { kind, prefix }: Exclude<Request, { kind: 'send' }>): State {
  const known = state.subscriptions.indexOf(prefix);
  const subscriptions =
    kind === 'subscribe' ? [...state.subscriptions, prefix] : state.subscriptions.filter((_prefix, at) => at !== known);
  if (subscriptions.includes(prefix) !== known >= 0) {
    for (const { peer, connection, isOpen, socket } of state.pipes) {
      if (isOpen && socket === 'SUB') {
        self.send(peer, { kind: kind === 'subscribe' ? 'SUBSCRIBE' : 'CANCEL', prefix, connection });
      }
    }
  }
  return { ...state, subscriptions };
}

/** The handshake is complete, so queued messages can be sent. */
function open(self: Process, state: State, pipe: Pipe): State {
  const { peer, connection } = pipe;
  self.note('zeromq.open', { node: self.id, peer, waiting: pipe.queue.size });
  if (pipe.socket === 'SUB') {
    for (const prefix of new Set(state.subscriptions)) self.send(peer, { kind: 'SUBSCRIBE', prefix, connection });
  }
  return withPipe(self, state, flush(self, { ...pipe, isOpen: true }));
}

export function hear(self: Process, state: State, notice: ConnectionEnded | SocketWritable | SocketInfo): State {
  const pipe = pipeAt(state, notice.peer, notice.connection);
  if (!pipe) return state;
  if (notice.kind === 'ended') return disconnected(self, state, pipe);
  const freed =
    notice.kind === 'info' ? grown(pipe, notice.window) : { ...pipe, asked: false, credit: pipe.buffer - notice.left };
  return withPipe(self, state, flush(self, freed));
}

/**
 * An accepted peer's pipe ends with its connection. The connecting side keeps its pipe, with the queued messages and,
 * at a PUB, the peer's subscriptions; with IMMEDIATE it drops even the messages that it has not read.
 */
function disconnected(self: Process, state: State, pipe: Pipe): State {
  const { IMMEDIATE, RECONNECT_IVL } = self.config;
  const { peer, connects, queue } = pipe;
  const isKept = connects && !IMMEDIATE;
  const form = connects && !pipe.isOpen ? 'unreached' : isKept ? 'reconnects' : null;
  self.note('zeromq.lost', { node: self.id, peer, waiting: queue.size, form });
  if (!connects) return withoutPipe(self, state, pipe);
  self.setTimer(`connect:${peer}`, RECONNECT_IVL + self.random(Math.ceil(RECONNECT_IVL / MILLISECOND)) * MILLISECOND);
  if (isKept || !pipe.isOpen) return withPipe(self, state, { ...pipe, isOpen: false });
  const emptied = withoutUnread(self, withoutPipe(self, state, pipe), pipe);
  return withPipe(self, emptied, newPipe(self, peer, 1 + self.random(CONNECTION_ID_MAX), true));
}

/** After the program has read a message: grants TCP more credit at each low-water mark. */
export function readFrom(self: Process, state: State, id: number): State {
  const pipe = pipeWith(state, id);
  const { RCVHWM } = self.config;
  if (!pipe || RCVHWM === 0) return state;
  const taken = (pipe.taken + 1) % lowWaterOf(RCVHWM);
  if (taken === 0) {
    tellTcp(self, { kind: 'take', peer: pipe.peer, connection: pipe.connection, messages: lowWaterOf(RCVHWM) });
  }
  return withPipe(self, state, { ...pipe, taken });
}

export function isWanted(self: Process, prefixes: readonly string[], key: string): boolean {
  return self.bug('zeromq-filter-ignored') || prefixes.some((prefix) => key.startsWith(prefix));
}

/** A SUB that is away, or whose subscription has not arrived, misses the message; one that has unsubscribed does not. */
function noteMissed(
  self: Process,
  { pipes }: State,
  { origin, number, key }: Content,
  served: readonly NodeId[],
): void {
  const missed = self.peers.filter((node) => {
    if (served.includes(node) || pipes.some((pipe) => pipe.peer === node && pipe.hasUnsubscribed)) return false;
    const config = self.peerConfig?.(node);
    return config && readsFrom(config, node, self.id) && key.startsWith(entryOf(config.SUBSCRIBE, config, node));
  });
  const form = served.length === 0 ? 'unwanted' : 'unserved';
  for (const group of served.length + missed.length === 0 ? [key || 'SUB'] : missed) {
    self.note('broker.lose', { node: self.id, origin, number, group, form });
  }
}

/** PUB: a copy for each subscribed peer, except peers at their high-water mark (RFC 29). */
export function publish(self: Process, state: State, content: Content): State {
  const served: NodeId[] = [];
  const pipes = state.pipes.map((pipe) => {
    if (pipe.socket !== 'PUB' || !isWanted(self, pipe.filters, content.key)) return pipe;
    served.push(pipe.peer);
    if (!isFull(self, pipe)) return write(self, pipe, 'Message', content);
    self.note('broker.lose', {
      node: self.id,
      origin: content.origin,
      number: content.number,
      group: pipe.peer,
      form: 'overrun',
    });
    return pipe;
  });
  noteMissed(self, state, content, served);
  return { ...state, pipes };
}

/**
 * PUSH, REQ and DEALER: the next peer that has room, in turn.
 * @returns no pipe where there is none: then the program waits (RFC 28, RFC 30)
 */
export function sendInTurn(
  self: Process,
  state: State,
  content: Content,
): { readonly state: State; readonly pipe: Pipe | undefined } {
  const next = nextIn(state.sending, (id) => state.pipes.some((pipe) => pipe.id === id && !isFull(self, pipe)));
  const ended = next.rotation.pipes.filter((id) => !pipeWith(state, id));
  const turned = { ...state, sending: ended.reduce(left, next.rotation) };
  const pipe = pipeWith(state, next.pipe);
  return { state: pipe ? withPipe(self, turned, write(self, pipe, 'Message', content)) : turned, pipe };
}

/**
 * REP and ROUTER answer through the pipe that brought the request. Where that is gone or has no room, the answer is
 * dropped (RFC 28).
 */
export function answer(self: Process, state: State, task: Task): State {
  const { from, number } = task;
  const pipe = pipeWith(state, task.pipe);
  if (pipe && !task.isMute && !isFull(self, pipe)) {
    return withPipe(self, state, write(self, pipe, 'Answer', task));
  }
  if (state.socket === 'ROUTER' && self.config.ROUTER_MANDATORY) {
    const error = pipe ? 'EAGAIN' : 'EHOSTUNREACH';
    self.note('zeromq.unanswered', { node: self.id, peer: from, number, form: 'mandatory', error });
  } else self.note('zeromq.unanswered', { node: self.id, peer: from, number, form: pipe ? 'full' : null });
  return state;
}

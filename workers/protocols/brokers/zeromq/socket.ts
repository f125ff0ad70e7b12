/** A socket: its connections (ZMTP 3.1), and to whom it sends (ZeroMQ RFC 28 to 31). */
import { tableValues } from '../../../core/util/table.ts';
import type { NodeId } from '../../../core/model/topology.ts';
import type { ConnectionEnded, SocketWritable } from '../../shared/layers/socket.ts';
import { flush, isFull, lowWaterOf, newPipe, tellTcp, write } from './pipe.ts';
import type { Carried, Content, Message, Pipe, Process, Request, State, Task } from './state.ts';

/** The largest number by which a connection is named. */
const CONNECTIONS = 2_000_000_000;

/** The group of receivers that a message is for: each SUB is a group of its own, other sockets share messages. */
export function groupOf({ socket }: State, peer: NodeId): string {
  if (socket === 'PUB' || socket === 'SUB') return peer;
  return socket === 'PUSH' || socket === 'PULL' ? 'PULL' : socket === 'REQ' || socket === 'REP' ? 'REP' : 'ROUTER';
}

function withPipe(state: State, pipe: Pipe): State {
  return {
    ...state,
    pipes: state.pipes.map((other) => (other.peer === pipe.peer && other.connects === pipe.connects ? pipe : other)),
  };
}

/** Connects to a peer, which gets a pipe at once: messages for it can wait there before it exists. */
export function connect(self: Process, state: State, peer: NodeId): State {
  const connection = 1 + self.random(CONNECTIONS);
  tellTcp(self, { kind: 'open', peer, connection });
  self.send(peer, { kind: 'Greeting', connection });
  const known = state.pipes.find((pipe) => pipe.peer === peer && pipe.connects);
  if (!known) self.note('zeromq.connect', { node: self.id, peer });
  const pipe = known
    ? { ...known, connection, credit: self.config.SNDBUF, asked: false, taken: 0 }
    : newPipe(self, peer, connection, true);
  return known ? withPipe(state, pipe) : { ...state, pipes: [...state.pipes, pipe] };
}

/** What belongs to the connection itself, and not to a program. */
export function receiveCommand(self: Process, state: State, from: NodeId, message: Exclude<Message, Carried>): State {
  const { connection } = message;
  const pipe = pipeAt(state, from, connection);
  switch (message.kind) {
    case 'Greeting': {
      if (!pipe) self.send(from, message);
      self.send(from, { kind: 'READY', socket: state.socket, connection });
      if (pipe) return state;
      // A peer whose last connection broke without a word may be back.
      const others = dropPipe(self, state, from);
      return { ...others, pipes: [...others.pipes, newPipe(self, from, connection, false)] };
    }
    case 'READY':
      return pipe ? withRoutingId(self, open(self, state, pipe), pipe) : state;
    case 'SUBSCRIBE':
      if (!pipe) return state;
      self.note('zeromq.subscribed', {
        node: self.id,
        peer: from,
        prefix: message.prefix,
        form: message.prefix === '' ? 'all' : null,
      });
      return withPipe(state, { ...pipe, filters: [...pipe.filters, message.prefix] });
    case 'CANCEL':
      return pipe
        ? withPipe(state, { ...pipe, filters: pipe.filters.filter((prefix) => prefix !== message.prefix) })
        : state;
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
  const counter = self.draw(['routing id'], CONNECTIONS) + routed;
  return withPipe({ ...state, routed: routed + 1 }, { ...pipe, routingId: counter.toString(16).padStart(10, '0') });
}

/**
 * A SUB counts its subscriptions: publishers hear of the first one to a prefix, and of the end of the last one (RFC
 * 29).
 */
export function subscribe(self: Process, state: State, { kind, prefix }: Request): State {
  const known = state.subscriptions.indexOf(prefix);
  const subscriptions =
    kind === 'subscribe' ? [...state.subscriptions, prefix] : state.subscriptions.filter((_prefix, at) => at !== known);
  if (subscriptions.includes(prefix) !== known >= 0) {
    for (const { peer, connection, isOpen } of state.pipes) {
      if (isOpen) self.send(peer, { kind: kind === 'subscribe' ? 'SUBSCRIBE' : 'CANCEL', prefix, connection });
    }
  }
  return { ...state, subscriptions };
}

export function pipeAt({ pipes }: State, peer: NodeId, connection: number): Pipe | undefined {
  return pipes.find((pipe) => pipe.peer === peer && pipe.connection === connection);
}

/** Both sides are ready: what waits may go, and so much may come. */
function open(self: Process, state: State, pipe: Pipe): State {
  const { peer, connection } = pipe;
  const { RCVHWM } = self.config;
  self.note('zeromq.open', { node: self.id, peer, waiting: pipe.queue.size });
  if (RCVHWM > 0) tellTcp(self, { kind: 'take', peer, connection, messages: RCVHWM });
  for (const prefix of new Set(state.subscriptions)) self.send(peer, { kind: 'SUBSCRIBE', prefix, connection });
  return withPipe(state, flush(self, { ...pipe, isOpen: true }, groupOf(state, peer)));
}

/** The pipe of a peer that has connected goes with its connection, and what waits in it is lost. */
function dropPipe(self: Process, state: State, peer: NodeId): State {
  const pipe = state.pipes.find((other) => other.peer === peer && !other.connects);
  if (!pipe) return state;
  discard(self, state, pipe);
  return { ...state, pipes: state.pipes.filter((other) => other !== pipe) };
}

function discard(self: Process, state: State, { peer, queue }: Pipe): void {
  for (const { kind, origin, number } of tableValues(queue)) {
    if (kind === 'Message') {
      self.note('broker.lose', { node: self.id, origin, number, group: groupOf(state, peer), form: 'away' });
    }
  }
}

export function hear(self: Process, state: State, news: ConnectionEnded | SocketWritable): State {
  const { peer, connection } = news;
  const pipe = pipeAt(state, peer, connection);
  if (!pipe) return state;
  if (news.kind === 'room') {
    return withPipe(
      state,
      flush(self, { ...pipe, asked: false, credit: self.config.SNDBUF - news.left }, groupOf(state, peer)),
    );
  }
  self.note('zeromq.lost', {
    node: self.id,
    peer,
    waiting: pipe.queue.size,
    form: pipe.connects && !self.config.IMMEDIATE ? 'reconnects' : null,
  });
  if (!pipe.connects) return dropPipe(self, state, peer);
  self.setTimer(`connect:${peer}`, self.config.RECONNECT_IVL);
  if (!self.config.IMMEDIATE) return withPipe(state, { ...pipe, isOpen: false, filters: [] });
  discard(self, state, pipe);
  return withPipe(state, newPipe(self, peer, connection, true));
}

/** The program has read a message of this peer: now and then TCP is told that more may come. */
export function readFrom(self: Process, state: State, peer: NodeId, connection: number): State {
  const pipe = pipeAt(state, peer, connection);
  const { RCVHWM } = self.config;
  if (!pipe || RCVHWM === 0) return state;
  const taken = pipe.taken + 1;
  if (taken < lowWaterOf(RCVHWM)) return withPipe(state, { ...pipe, taken });
  tellTcp(self, {
    kind: 'take',
    peer,
    connection,
    messages: Math.max(1, RCVHWM - state.line.filter(({ from }) => from === peer).length),
  });
  return withPipe(state, { ...pipe, taken: 0 });
}

export function isWanted(self: Process, prefixes: readonly string[], key: string): boolean {
  return self.bug('zeromq-filter-ignored') || prefixes.some((prefix) => key.startsWith(prefix));
}

/** PUB: a copy for each peer that has subscribed to it; who has no room gets none (RFC 29). */
export function publish(self: Process, state: State, content: Content): State {
  let found = false;
  const pipes = state.pipes.map((pipe) => {
    if (!isWanted(self, pipe.filters, content.key)) return pipe;
    found = true;
    if (!isFull(self, pipe)) return write(self, pipe, { kind: 'Message', ...content }, pipe.peer);
    self.note('broker.lose', {
      node: self.id,
      origin: content.origin,
      number: content.number,
      group: pipe.peer,
      form: 'full',
    });
    return pipe;
  });
  if (!found) {
    self.note('broker.lose', {
      node: self.id,
      origin: content.origin,
      number: content.number,
      group: content.key || 'SUB',
      form: 'unroutable',
    });
  }
  return { ...state, pipes };
}

/**
 * PUSH, REQ and DEALER: the next peer that has room, in turn.
 * @returns null where there is none: then the program waits (RFC 28, RFC 30)
 */
export function sendInTurn(
  self: Process,
  state: State,
  content: Content,
): { readonly state: State; readonly to: NodeId } | null {
  const { pipes, turn } = state;
  for (let step = 0; step < pipes.length; step++) {
    const at = (turn + step) % pipes.length;
    const pipe = pipes[at]!;
    if (isFull(self, pipe) || (self.config.IMMEDIATE && !pipe.isOpen)) continue;
    const after = write(self, pipe, { kind: 'Message', ...content }, groupOf(state, pipe.peer));
    return { state: { ...state, pipes: pipes.with(at, after), turn: (at + 1) % pipes.length }, to: pipe.peer };
  }
  return null;
}

/**
 * REP and ROUTER answer over the connection that brought the request. Where that is gone or has no room, the answer is
 * dropped (RFC 28).
 */
export function answer(self: Process, state: State, { from, connection, origin, number, bytes, key }: Task): State {
  const pipe = pipeAt(state, from, connection);
  if (pipe && !isFull(self, pipe)) {
    return withPipe(state, write(self, pipe, { kind: 'Answer', origin, number, bytes, key }, ''));
  }
  if (state.socket === 'ROUTER' && self.config.ROUTER_MANDATORY) {
    const error = pipe ? 'EAGAIN' : 'EHOSTUNREACH';
    self.note('zeromq.unanswered', { node: self.id, peer: from, number, form: 'mandatory', error });
  } else self.note('zeromq.unanswered', { node: self.id, peer: from, number, form: pipe ? 'full' : null });
  return state;
}

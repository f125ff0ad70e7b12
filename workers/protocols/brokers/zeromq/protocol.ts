/**
 * ZeroMQ: sockets that talk to each other without a broker, in four patterns. Nothing is acknowledged, and nothing is
 * sent twice.
 *
 * Reading order: `state.ts`, `pipe.ts` (what a socket keeps for one peer), `socket.ts` (whom it sends to),
 * `programs.ts`.
 */
import type { Protocol } from '../../../core/model/protocol.ts';
import type { ConnectionEnded, SocketWritable } from '../../shared/layers/socket.ts';
import { TCP_HEADERS } from '../../shared/packets/header-sizes.ts';
import { tellTcp } from './pipe.ts';
import { planPublish } from '../workload.ts';
import { arrive, finish, make, sendBlocked } from './programs.ts';
import { sizeOf } from './size.ts';
import { connect, hear, receiveCommand, subscribe } from './socket.ts';
import type { Config, Message, Process, Request, State, Timer } from './state.ts';

/** Opens the socket: one side waits at its address, the other one connects. */
function begin(self: Process, closed: State): State {
  const before: State = { ...closed, isOpen: true };
  const { binds, producers, consumers } = self.config;
  const isBound = (before.role === 'producer') === (binds === 'producers');
  if (isBound) return before;
  return (binds === 'producers' ? producers : consumers).reduce((state, peer) => connect(self, state, peer), before);
}

/** The sockets of the producers and of the consumers. */
const socketsOf = {
  'PUB/SUB': ['PUB', 'SUB'],
  'PUSH/PULL': ['PUSH', 'PULL'],
  'REQ/REP': ['REQ', 'REP'],
  'DEALER/ROUTER': ['DEALER', 'ROUTER'],
} as const;

/** Programs with ZeroMQ's sockets, over simulated TCP. */
export const zeromq: Protocol<Config, State, Message, Timer, Request> = {
  name: 'zeromq',
  behaviour: 2,
  header: TCP_HEADERS,
  settling: () => 0,
  size: sizeOf,
  connection: ({ connection }) => connection,
  start(self, { pattern, producers, consumers, connectFrom, SUBSCRIBE }, disk) {
    const role = producers.includes(self.id) ? 'producer' : 'consumer';
    const [sends, reads] = socketsOf[pattern];
    const { made } = (disk as Pick<State, 'made'> | undefined) ?? { made: 0 };
    const socket = role === 'producer' ? sends : reads;
    const own = <Value>(values: readonly Value[]): Value =>
      values[Math.min(Math.max(0, consumers.indexOf(self.id)), values.length - 1)]!;
    const state: State = {
      role,
      socket,
      isOpen: false,
      pipes: [],
      subscriptions: socket === 'SUB' ? [own(SUBSCRIBE)] : [],
      turn: 0,
      made,
      blocked: [],
      awaits: null,
      answered: 0,
      line: [],
    };
    if (role === 'producer') planPublish(self, made);
    tellTcp(self, { kind: 'listen' });
    const delay = role === 'producer' || self.monotonic > 0 ? 0 : own(connectFrom);
    if (delay === 0) return begin(self, state);
    self.setTimer('open', delay);
    return state;
  },
  receive(self, state, from, message) {
    if (!state.isOpen) {
      tellTcp(self, { kind: 'abort', peer: from, connection: message.connection });
      return state;
    }
    return message.kind === 'Message' || message.kind === 'Answer'
      ? arrive(self, state, from, message)
      : sendBlocked(self, receiveCommand(self, state, from, message));
  },
  expire(self, state, timer) {
    if (timer === 'publish') return make(self, state);
    if (timer === 'handled') return finish(self, state);
    return timer === 'open' ? begin(self, state) : connect(self, state, timer.slice('connect:'.length));
  },
  request: (self, state, request) => (state.socket === 'SUB' ? subscribe(self, state, request) : state),
  told: (self, state, layer, data) =>
    layer === 'tcp' ? sendBlocked(self, hear(self, state, data as ConnectionEnded | SocketWritable)) : state,
};

import type { Requests, Settings } from '../../../core/model/setting.ts';
import { DAY, MILLISECOND } from '../../../core/model/time.ts';
import { workloadSettings } from '../workload.ts';

const socket = { group: 'zeromq' } as const;

/** The options of ZeroMQ's sockets, under their names in `zmq_setsockopt`, and the settings of the programs. */
export const zeromqSettings = {
  ...workloadSettings,
  /** The sockets of producers, and those of consumers. */
  pattern: {
    type: 'text',
    choices: ['PUB/SUB', 'PUSH/PULL', 'REQ/REP', 'DEALER/ROUTER'],
    default: 'PUSH/PULL',
    fixed: true,
    ...socket,
  },
  /**
   * Consumers that sit between the producers and the other consumers, and send a result on for each message that they
   * have handled (PUSH/PULL and PUB/SUB).
   */
  workers: { type: 'node', list: true, default: [], fixed: true },
  /**
   * The side that binds: the sender of each connection, the reader, or both ends of a pipeline, to which its workers
   * connect.
   */
  binds: { type: 'text', choices: ['producers', 'consumers', 'ends'], default: 'producers', fixed: true, ...socket },
  /** Each SUB's subscription prefix, in order; the last entry applies to the remaining SUBs. */
  SUBSCRIBE: { type: 'text', list: true, filled: true, default: [''], fixed: true, ...socket },
  /** When each consumer opens its socket, listed like `SUBSCRIBE`. */
  connectFrom: { type: 'duration', list: true, filled: true, default: [0], maximum: DAY, fixed: true },
  /** The high-water marks: the messages queued per peer, outbound and inbound; 0: no limit. */
  SNDHWM: { type: 'integer', default: 1000, minimum: 0, maximum: 1_000_000_000, fixed: true, ...socket },
  RCVHWM: { type: 'integer', default: 1000, minimum: 0, maximum: 1_000_000_000, fixed: true, ...socket },
  /** The send buffer of each connection in bytes, which Linux doubles; −1: Linux sizes it as the connection needs. */
  SNDBUF: { type: 'integer', default: -1, minimum: -1, maximum: 1_000_000_000, fixed: true, ...socket },
  /** Milliseconds for which a program that stops waits for its queued messages to leave; −1: without end. */
  LINGER: { type: 'integer', default: -1, minimum: -1, maximum: DAY / MILLISECOND, ...socket },
  /** A socket reconnects after one to two times this interval. */
  RECONNECT_IVL: { type: 'duration', default: 100 * MILLISECOND, minimum: MILLISECOND, maximum: DAY, fixed: true },
  /** Messages wait only for peers that are connected. */
  IMMEDIATE: { type: 'boolean', default: false, fixed: true, ...socket },
  /** ROUTER reports an answer that it cannot send, instead of dropping it silently. */
  ROUTER_MANDATORY: { type: 'boolean', default: false, ...socket },
  /** REQ may send again before it has its answer. */
  REQ_RELAXED: { type: 'boolean', default: false, ...socket },
  /** REQ numbers its requests, and takes only the answer to the last one. */
  REQ_CORRELATE: { type: 'boolean', default: false, fixed: true, ...socket },
} as const satisfies Settings;

/** The requests that a user can make of a producer, and of a SUB. */
export const zeromqRequests = {
  send: { key: { type: 'text' } },
  subscribe: { prefix: { type: 'text' } },
  unsubscribe: { prefix: { type: 'text' } },
} as const satisfies Requests;

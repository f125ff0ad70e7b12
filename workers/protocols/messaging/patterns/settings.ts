import type { Live } from '../../../core/model/presentation/control.ts';
import type { Requests, Settings } from '../../../core/model/setting.ts';
import { DAY, HOUR, MILLISECOND } from '../../../core/model/time.ts';

/** A setting whose choice appears in the run's name, and can be changed while the run plays. */
const naming = (id: string, ...choices: readonly string[]) =>
  ({ at: 'senders', groups: [{ id, choices }] }) as const satisfies Live;

const MANY = 1_000_000;

/** How messages are sent, who receives them, and their guarantees. */
export const patternsSettings = {
  senders: { type: 'node', list: true, default: [], fixed: true },
  /** The receivers: each sender's partner in turn, or the subscribers. A broadcast reaches all nodes. */
  receivers: { type: 'node', list: true, default: [], fixed: true },
  /** The broker copies each publication to the subscribers. Without a broker the publishers do that themselves. */
  broker: { type: 'node', list: true, default: [], fixed: true },

  pattern: {
    type: 'text',
    choices: ['point-to-point', 'publish-subscribe', 'broadcast'],
    default: 'point-to-point',
    fixed: true,
  },
  /** Whether a sender waits for the answer to each message, or goes on. */
  manner: {
    type: 'text',
    choices: ['synchronous', 'asynchronous'],
    default: 'synchronous',
    live: naming('manner', 'synchronous', 'asynchronous'),
  },
  /**
   * How a broadcast spreads. Blind: each node forwards every message, like Ethernet switches without a spanning tree.
   * Flood: only new messages. Tree: a flood that prunes the links that delivered only duplicates.
   */
  spread: {
    type: 'text',
    choices: ['blind', 'flood', 'tree'],
    default: 'flood',
    live: naming('spread', 'flood', 'tree', 'blind'),
  },
  /** The hop limit of a blind broadcast. */
  hops: { type: 'integer', default: 16, minimum: 1, maximum: 255 },

  /** The topic of a publisher's messages, in turn. */
  topics: { type: 'text', list: true, default: [] },
  /** Each receiver's topic filter, in order: `*` matches one word, `#` any number. Without a filter: all topics. */
  filters: { type: 'text', list: true, default: [] },
  /** Messages of each sender; 0: no end. */
  messages: { type: 'integer', default: 0, minimum: 0, maximum: 1_000_000_000, limitsLoad: true },
  /** Messages a second that each sender has to send. */
  rate: { type: 'number', default: 50, minimum: 0.001, maximum: MANY },
  arrivals: { type: 'text', choices: ['constant', 'poisson'], default: 'constant' },
  start: { type: 'duration', default: 0, maximum: DAY },
  /** Bytes of a message on the link, all headers included. */
  bytes: { type: 'integer', default: 1250, minimum: 64, maximum: 1_000_000_000 },
  /** If set, a message holds sensor readings in this encoding, which determines its size in place of `bytes`. */
  encoding: {
    type: 'text',
    choices: ['none', 'json', 'cbor', 'messagepack', 'protobuf'],
    default: 'none',
    live: naming('encoding', 'json', 'cbor', 'messagepack', 'protobuf', 'none'),
  },
  /** Readings in a message. */
  readings: { type: 'integer', default: 100, minimum: 1, maximum: 10_000 },
  /** What an encoded message holds: `readings` temperatures, or only `sensorId` and `temperature`. */
  record: { type: 'text', choices: ['series', 'single'], default: 'series', isAdded: true },
  sensorId: { type: 'integer', default: 7, minimum: 1, maximum: 1_000_000_000, isAdded: true },
  temperature: { type: 'number', default: 21.5, minimum: -273, maximum: 10_000, isAdded: true },
  /** Each receiver's handling time per message, in order; the last value applies to the remaining receivers. */
  handling: { type: 'duration', list: true, default: [10 * MILLISECOND], maximum: HOUR },
  handlingSpread: { type: 'text', choices: ['constant', 'exponential'], default: 'constant' },
  /** The capacity of a receiver's queue. */
  room: { type: 'integer', default: 8, minimum: 1, maximum: MANY },
  /** The nodes that answer each message with a message of their own. */
  repliers: { type: 'node', list: true, default: [], fixed: true },

  /** An asynchronous sender's limit of messages in flight; 0: no limit. */
  window: { type: 'integer', default: 0, minimum: 0, maximum: MANY },
  /**
   * At most once: sent once. At least once: sent again until it is acknowledged, and handled as often as it arrives.
   * Exactly once: the same, but a receiver discards duplicates.
   */
  delivery: {
    type: 'text',
    choices: ['at-most-once', 'at-least-once', 'exactly-once'],
    default: 'at-most-once',
    live: naming('delivery', 'at-most-once', 'at-least-once', 'exactly-once'),
  },
  /** How long a sender waits for an answer or an acknowledgement. */
  timeout: { type: 'duration', default: 200 * MILLISECOND, minimum: MILLISECOND, maximum: HOUR },
  /** How many times a message is sent again at most. */
  retries: { type: 'integer', default: 5, minimum: 0, maximum: 1000 },
  /**
   * The order in which receivers handle messages: as they arrive, FIFO per sender, causal, or total within each topic.
   */
  order: {
    type: 'text',
    choices: ['none', 'fifo', 'causal', 'total'],
    default: 'none',
    live: naming('order', 'none', 'fifo', 'causal', 'total'),
  },
} as const satisfies Settings;

/** A user's request to a sender: send one message now. */
export const patternsRequests = { send: {} } as const satisfies Requests;

import type { Settings } from '../../../core/model/setting.ts';
import { TIME_MAX } from '../../../core/model/time.ts';

/** The recorded fields of a packet. */
const sighting = {
  /** When it left its sender. */
  time: { type: 'duration', maximum: TIME_MAX },
  from: { type: 'node' },
  /** More than one where it went to a group. */
  to: { type: 'node', list: true },
  /** The protocol's name in network analysers, such as `amqp`. */
  protocol: { type: 'text' },
  /** The message's name, such as `basic.deliver`. */
  name: { type: 'text' },
  about: { type: 'text', optional: true },
  /** Bytes on the wire. */
  length: { type: 'integer', minimum: 0 },
  /** The number of the packet that it retransmits; its own if the original was not captured. */
  repeats: { type: 'integer', minimum: 1, optional: true },
  /** For a trace: the kind of step, and the number of the request that it begins or ends. */
  step: { type: 'text', choices: ['call', 'message', 'answer', 'failure'], optional: true },
  request: { type: 'integer', minimum: 0, optional: true },
  /** The packet did not arrive. */
  lost: { type: 'boolean', optional: true },
  /**
   * The packet's effect on its broker's queues: it enqueues a message, delivers one with or without acknowledgement, or
   * acknowledges one.
   */
  moves: {
    type: 'object',
    list: true,
    optional: true,
    fields: {
      queue: { type: 'text' },
      message: { type: 'integer', minimum: 1 },
      does: { type: 'text', choices: ['put', 'hand', 'take', 'done'] },
    },
  },
  /** The context needed to decode the packet's messages again, which no packet contains (`Hints`). */
  hints: {
    type: 'object',
    optional: true,
    fields: {
      missed: { type: 'integer', minimum: 1, optional: true },
      sender: { type: 'text', choices: ['client', 'server'], optional: true },
      format: { type: 'text', optional: true },
    },
  },
  /** The link type (tcpdump.org/linktypes.html), and the captured bytes in hexadecimal. */
  link: { type: 'integer', minimum: 0, optional: true },
  bytes: { type: 'text', optional: true },
} as const;

/** A request of HTTP: when it began, and how long each phase took. */
const request = {
  name: { type: 'text' },
  /** 0 where no response came. */
  status: { type: 'integer', minimum: 0 },
  /** Shown in place of the status, where a span has none or gRPC has its own. */
  outcome: { type: 'text', optional: true },
  /** The id of the trace that it begins. */
  trace: { type: 'text', optional: true },
  start: { type: 'duration', maximum: TIME_MAX },
  /** Queued, DNS, TCP, TLS, sending and waiting, receiving. */
  phases: { type: 'duration', list: true, maximum: TIME_MAX },
  /** For an archive or a trace, whose packets have no connections: the two ends of a call or a message. */
  call: {
    type: 'object',
    optional: true,
    fields: {
      from: { type: 'node' },
      arrow: { type: 'text', choices: ['calls', 'publishes', 'consumes'], optional: true },
      /** The server or the broker, and its kind of part. */
      to: { type: 'node' },
      kind: { type: 'text', optional: true },
      bytes: { type: 'integer', minimum: 0, optional: true },
      topic: { type: 'text', optional: true },
      group: { type: 'text', optional: true },
      /** Of a trace: the call's number, that of the call which caused it, and the callee's own span where it wrote one. */
      span: {
        type: 'object',
        optional: true,
        fields: {
          id: { type: 'integer', minimum: 0 },
          cause: { type: 'integer', minimum: 0, optional: true },
          endpoint: { type: 'text' },
          instance: { type: 'integer', minimum: 0, optional: true },
          start: { type: 'duration', optional: true },
          duration: { type: 'duration', optional: true },
          /** How long before the call the caller asked its pool for a connection; it got one after `checkout`. */
          waited: { type: 'duration', optional: true },
          checkout: { type: 'duration', optional: true },
          /** Whether the caller kept the connection after this query, where the spans say so. */
          hold: { type: 'boolean', optional: true },
          async: { type: 'boolean', optional: true },
          /** Whether the callee's runtime keeps a thread for each request, where it is known. */
          blocks: { type: 'boolean', optional: true },
          /** One in this many traces was recorded. */
          sampled: { type: 'number', minimum: 1, optional: true },
          batch: { type: 'integer', minimum: 2, optional: true },
          partition: { type: 'integer', minimum: 0, optional: true },
        },
      },
    },
  },
} as const;

/** The key of a sentence in `workers/io/text/`, and its arguments. */
const warning = { key: { type: 'text' }, args: { type: 'json' } } as const;

/** An `Attachment`: the file of a large capture, and how it is read. */
const attachment = {
  name: { type: 'text' },
  size: { type: 'integer', minimum: 0 },
  options: {
    type: 'object',
    fields: {
      decodeAs: { type: 'text', list: true, optional: true },
      from: { type: 'number', optional: true },
      to: { type: 'number', optional: true },
      filter: { type: 'text', optional: true },
    },
  },
  picked: { type: 'json', optional: true },
} as const;

/** The packets in the order of sending. A packet's number is its position, counted from 1. */
export const captureSettings = {
  /** The brokers, whose queues the packets reveal; then the publishers, and all other hosts. */
  brokers: { type: 'node', list: true, default: [], fixed: true },
  publishers: { type: 'node', list: true, default: [], fixed: true },
  consumers: { type: 'node', list: true, default: [], fixed: true },
  /** The nodes of traces. */
  services: { type: 'node', list: true, default: [], fixed: true, isAdded: true },
  packets: { type: 'object', list: true, fields: sighting, default: [], fixed: true },
  requests: { type: 'object', list: true, fields: request, default: [], fixed: true },
  /** When and where the last request ends, if no packet comes as late: it got no answer, or a long one. */
  end: {
    type: 'object',
    fields: { node: { type: 'node' }, time: sighting.time },
    default: null,
    fixed: true,
    isAdded: true,
  },
  /** In place of `packets` and `requests`. */
  attachment: { type: 'object', fields: attachment, default: null, fixed: true },
  /** The report of the file's reader: what it understood, left out and estimated. */
  warnings: { type: 'object', list: true, fields: warning, default: [], fixed: true },
} as const satisfies Settings;

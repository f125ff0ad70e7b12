import type { Requests, Settings } from '../../../core/model/setting.ts';
import { DAY, MILLISECOND, SECOND } from '../../../core/model/time.ts';
import { applicationSettings, workloadSettings } from '../workload.ts';

/** The upper limits of durations that MQTT encodes as seconds in two bytes, and in four. */
const SHORT = 65_535 * SECOND;
const LONG = 4 * DAY;

/**
 * The settings of MQTT and its programs. Options of clients have the names and defaults of MQTT.js, those of the broker
 * the names and defaults of `mosquitto.conf`. `%c` in a topic or a filter is the client's own name.
 */
export const mqttSettings = {
  ...workloadSettings,
  ...applicationSettings,
  broker: { type: 'node', default: '', fixed: true },
  /** Protocols on the same nodes whose messages travel through the broker, on the receiver's topic `to/NODE`. */
  carries: { type: 'text', list: true, default: [], fixed: true },
  protocolVersion: { type: 'text', choices: ['3.1.1', '5'], default: '3.1.1', fixed: true, group: 'mqtt' },

  /** The QoS of publications, and of subscriptions: 0 at most once, 1 at least once, 2 exactly once. */
  qos: { type: 'integer', default: 0, minimum: 0, maximum: 2, group: 'mqtt', live: { at: 'producers', step: 'one' } },
  subscriptionQos: {
    type: 'integer',
    default: 0,
    minimum: 0,
    maximum: 2,
    group: 'mqtt',
    live: { at: 'consumers', step: 'one' },
  },
  /** The broker keeps the last message of each topic for those who subscribe later. */
  retain: { type: 'boolean', default: false, group: 'mqtt', live: { at: 'producers' } },
  /** Each consumer's topic filter, in order; the last entry applies to the remaining consumers. */
  subscriptions: { type: 'text', list: true, filled: true, default: ['#'], fixed: true, group: 'mqtt' },
  /**
   * The topic on which each consumer publishes a result per handled message, listed like `subscriptions`; empty: none.
   * `%o` is the name of the program that published the handled message, so `replies/%o` answers a request.
   */
  resultTopics: { type: 'text', list: true, filled: true, default: [''], fixed: true },
  /** When each consumer first connects, listed like `subscriptions`. */
  connectFrom: { type: 'duration', list: true, filled: true, default: [0], maximum: DAY, fixed: true },
  /** How long after its start a producer disconnects properly; 0: never. */
  disconnectAfter: { type: 'duration', default: 0, maximum: DAY, fixed: true, group: 'mqtt' },

  /** The client identifier; empty: the node's name. */
  clientId: { type: 'text', default: '', fixed: true },
  /** Clean Session: the session ends with the connection (3.1.1), and any earlier session is discarded. */
  clean: { type: 'boolean', default: true, fixed: true, group: 'mqtt' },
  /** How long the broker keeps a session after its connection has ended (MQTT 5). */
  sessionExpiryInterval: { type: 'duration', default: 0, maximum: LONG, fixed: true, group: 'mqtt' },
  /** A client sends PINGREQ after this time without any packet; 0: never. */
  keepalive: { type: 'duration', default: 60 * SECOND, maximum: SHORT, fixed: true, group: 'mqtt' },
  /** The maximum number of unacknowledged QoS 1 and 2 messages that a client accepts (MQTT 5). */
  receiveMaximum: { type: 'integer', default: 65_535, minimum: 1, maximum: 65_535, fixed: true, group: 'mqtt' },
  reconnectPeriod: { type: 'duration', default: SECOND, minimum: MILLISECOND, maximum: DAY },
  connectTimeout: { type: 'duration', default: 30 * SECOND, minimum: MILLISECOND, maximum: DAY },
  /** Messages with QoS 0 wait, too, while a client has no connection. */
  queueQoSZero: { type: 'boolean', default: true },
  /** Where a client stores its session state. A crash loses the state in memory. */
  store: { type: 'text', choices: ['memory', 'disk'], default: 'memory', fixed: true, group: 'mqtt' },
  /** When a consumer acknowledges a message: after handling it, or on receipt. */
  acknowledges: { type: 'text', choices: ['handled', 'received'], default: 'handled', group: 'mqtt' },

  /** The last will, which the broker publishes when a producer's connection is lost. An empty topic means no will. */
  willTopic: { type: 'text', default: '', fixed: true },
  willPayload: { type: 'text', default: 'offline', fixed: true },
  willQos: { type: 'integer', default: 0, minimum: 0, maximum: 2, fixed: true },
  willRetain: { type: 'boolean', default: false, fixed: true },
  willDelayInterval: { type: 'duration', default: 0, maximum: LONG, fixed: true },

  /**
   * Where mosquitto 2.0.20 departs from the standard or from its manual, the broker does as mosquitto does;
   * docs/families.md lists the places.
   */
  mosquittoQuirks: { type: 'boolean', default: false, fixed: true, group: 'mosquitto' },
  max_inflight_messages: { type: 'integer', default: 20, minimum: 0, maximum: 65_535, group: 'mosquitto' },
  max_queued_messages: {
    type: 'integer',
    default: 1000,
    minimum: 0,
    maximum: 1_000_000_000,
    group: 'mosquitto',
    live: { at: 'broker', step: 'double' },
  },
  queue_qos0_messages: { type: 'boolean', default: false, group: 'mosquitto' },
  /** The broker writes sessions and retained messages to its disk when it stops, and every `autosave_interval`. */
  persistence: { type: 'boolean', default: false, fixed: true, group: 'mosquitto' },
  /** 0: only when the broker stops. */
  autosave_interval: {
    type: 'duration',
    default: 1800 * SECOND,
    least: MILLISECOND,
    maximum: DAY,
    fixed: true,
    group: 'mosquitto',
  },
} as const satisfies Settings;

const topic = { type: 'text' } as const;
const quality = { type: 'integer', minimum: 0, maximum: 2, optional: true } as const;

/** The requests that a user or a scenario can make of a client. */
export const mqttRequests = {
  publish: { topic, text: { type: 'text' }, qos: quality, retain: { type: 'boolean', optional: true } },
  subscribe: { filter: topic, qos: quality },
  unsubscribe: { filter: topic },
  /** Sends DISCONNECT, so that no last will is published, and does not reconnect. */
  disconnect: {},
  connect: { clean: { type: 'boolean', optional: true } },
} as const satisfies Requests;

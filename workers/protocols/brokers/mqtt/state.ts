/** MQTT 3.1.1 and 5: clients that publish, clients that subscribe, and a broker between them. */
import type { CarriedMessage } from '../../../core/model/packet.ts';
import type { Self } from '../../../core/model/protocol.ts';
import type { ConfigOf, RequestOf } from '../../../core/model/setting.ts';
import type { Table } from '../../../core/util/table.ts';
import type { Nanoseconds } from '../../../core/model/time.ts';
import type { NodeId } from '../../../core/model/topology.ts';
import type { mqttRequests, mqttSettings } from './settings.ts';

export type Config = ConfigOf<typeof mqttSettings>;
export type Request = RequestOf<typeof mqttRequests>;

/** A message as programs see it: the `number`-th one of the program `origin`. A last will has no number (0). */
export type Content = {
  readonly topic: string;
  readonly origin: NodeId;
  readonly number: number;
  /** Bytes of the payload; `text` where it says something that matters here. */
  readonly bytes: number;
  readonly text?: string;
  /** What a program above MQTT has sent. */
  readonly parcel?: CarriedMessage;
};

/**
 * How a message is handed over: its quality of service, and whether it is, or is to become, the one that its topic
 * retains.
 */
export type PublishFlags = { readonly qos: number; readonly retain: boolean };

export type Will = { readonly content: Content; readonly delay: Nanoseconds } & PublishFlags;

/** Over which connection to its peer a packet travels, and in which version it is written. */
export type MqttConnection = { readonly connection: number; readonly version: number };

/** Packets as the standard names them (2.2.1). `id` is the packet identifier. */
export type Packet =
  | {
      readonly kind: 'CONNECT';
      readonly client: string;
      readonly clean: boolean;
      readonly keepalive: Nanoseconds;
      readonly expiry: Nanoseconds;
      readonly receiveMaximum: number;
      readonly will: Will | null;
    }
  | { readonly kind: 'CONNACK'; readonly present: boolean; readonly receiveMaximum: number }
  | ({
      readonly kind: 'PUBLISH';
      readonly id: number;
      /** From the second on it has the flag DUP. */
      readonly attempt: number;
      /** As in `Copy`. It is not on the wire. */
      readonly group: string;
    } & Content &
      PublishFlags)
  | { readonly kind: 'PUBACK' | 'PUBREC' | 'PUBREL' | 'PUBCOMP' | 'UNSUBACK'; readonly id: number }
  | { readonly kind: 'SUBSCRIBE'; readonly id: number; readonly filter: string; readonly qos: number }
  | { readonly kind: 'SUBACK'; readonly id: number; readonly qos: number }
  | { readonly kind: 'UNSUBSCRIBE'; readonly id: number; readonly filter: string }
  | { readonly kind: 'PINGREQ' | 'PINGRESP' | 'DISCONNECT' };

export type Message = Packet & MqttConnection;
export type Publish = Extract<Message, { kind: 'PUBLISH' }>;

/**
 * A message for one receiver. `group`: for whom it is (a subscriber, or those who share a subscription); empty on its
 * way to the broker.
 */
export type Copy = { readonly content: Content; readonly group: string } & PublishFlags;

/**
 * A message with QoS 1 or 2 that is not finished: published, or (QoS 2) received by the other end, which is told to
 * hand it on.
 */
export type Sent = {
  readonly phase: 'published' | 'released';
  readonly attempts: number;
  readonly at: Nanoseconds;
} & Copy;

/**
 * What one end has sent to the other: `last` counts its packet identifiers, `flight` has by number what is not
 * finished.
 */
export type Sending = { readonly last: number; readonly flight: Table<Sent> };

/** Messages with QoS 2 that have come and are not handed on yet, by their packet identifiers. */
export type Receiving = Table<Publish>;

export type ClientState = {
  readonly role: 'producer' | 'consumer';
  readonly phase: 'away' | 'connecting' | 'connected';
  /** The connection that it has or had last. */
  readonly connection: number;
  /** Messages published so far; of those that it makes by itself, how many. */
  readonly published: number;
  readonly made: number;
  readonly sending: Sending;
  readonly receiving: Receiving;
  /** Messages that wait for a connection or for room, by number. */
  readonly waiting: Table<Copy>;
  /** So many messages with QoS 1 and 2 may be under way to the broker. */
  readonly room: number;
  /** What it has subscribed to, or wants to. */
  readonly subscriptions: readonly Subscription[];
  /**
   * Changes of them that were made without a connection; no `qos`: unsubscribed. A broker that has kept the session has
   * yet to hear of them.
   */
  readonly untold?: readonly { readonly filter: string; readonly qos: number | null }[];
  /** Messages that it has and is not done with; it works on the first. */
  readonly line: readonly Publish[];
  readonly sentAt: Nanoseconds;
  readonly clean: boolean;
  /** It was asked to stop: it finishes the message at hand (`working`), and then only waits for acknowledgements. */
  readonly stopping?: 'working' | 'flushing';
};

/** `group`: of those who share the subscription (4.8.2); empty where nobody does. */
export type Subscription = { readonly filter: string; readonly group: string; readonly qos: number };

/** What the broker knows of a client (4.1). */
export type Session = {
  /** Its client identifier, and the node on which the client runs. */
  readonly client: string;
  readonly node: NodeId;
  /** Whether it has ended a subscription: what it does not get is then no loss. */
  readonly hasUnsubscribed?: true;
  /** Null while it has no connection. */
  readonly connection: number | null;
  readonly version: number;
  /** How long it outlives its connection; null: for good. */
  readonly expiry: Nanoseconds | null;
  /** When the last connection ended, by the wall clock, which goes on while the broker is down. */
  readonly endedAt: Nanoseconds;
  /** Whether the last connection asked for a clean start. */
  readonly clean: boolean;
  readonly keepalive: Nanoseconds;
  readonly heardAt: Nanoseconds;
  readonly room: number;
  readonly subscriptions: readonly Subscription[];
  readonly sending: Sending;
  readonly queue: Table<Copy>;
  readonly queued: number;
  readonly receiving: Receiving;
  readonly will: Will | null;
};

export type BrokerState = {
  readonly role: 'broker';
  /** When it started; above 0 it has started again, and may have forgotten something. */
  readonly since: Nanoseconds;
  readonly sessions: Table<Session>;
  /** By topic. */
  readonly retained: Table<Content & PublishFlags>;
  /** Who shares a subscription, by group and filter, the next one to get a message first. */
  readonly turns: Table<readonly string[]>;
};

export type State = ClientState | BrokerState;
export type Process = Self<Config, Message, string>;

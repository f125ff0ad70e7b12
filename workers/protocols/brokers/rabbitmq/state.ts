/** RabbitMQ (AMQP 0-9-1 with its extensions): producers, brokers with exchanges and queues, and consumers. */
import type { JsonObject } from '../../../core/util/json.ts';
import type { Self } from '../../../core/model/protocol.ts';
import type { ConfigOf, RequestOf } from '../../../core/model/setting.ts';
import type { Table } from '../../../core/util/table.ts';
import type { Nanoseconds } from '../../../core/model/time.ts';
import type { NodeId } from '../../../core/model/topology.ts';
import type { Definitions } from './definitions.ts';
import type { rabbitmqRequests, rabbitmqSettings } from './settings.ts';

export type Config = ConfigOf<typeof rabbitmqSettings>;
export type Request = RequestOf<typeof rabbitmqRequests>;

/** Why a message left a queue for the dead-letter exchange. */
export type Reason = 'rejected' | 'expired' | 'maxlen' | 'delivery_limit';
/** An entry of `x-death`: newest first, one for each queue and reason. */
export type Death = {
  readonly queue: string;
  readonly reason: Reason;
  readonly count: number;
  readonly exchange: string;
  readonly key: string;
};

/** A message as its producer wrote it. */
export type Content = {
  readonly origin: NodeId;
  readonly number: number;
  readonly bytes: number;
  readonly exchange: string;
  readonly key: string;
  readonly persistent: boolean;
  readonly priority?: number;
  /** Milliseconds. */
  readonly expiration?: number;
  readonly headers?: JsonObject;
  readonly deaths?: readonly Death[];
};

/** What goes over a connection between a program and a broker. */
export type Frame =
  /** A step of the handshake (`handshake.ts`). */
  | { readonly kind: 'Handshake'; readonly step: number }
  | {
      readonly kind: 'Consume';
      readonly queue: string;
      readonly prefetch: number;
      readonly noAck: boolean;
      readonly exclusive?: true;
    }
  | { readonly kind: 'Declare'; readonly queue: string; readonly durable: boolean; readonly passive: boolean }
  | { readonly kind: 'DeclareOk'; readonly queue: string; readonly messages: number; readonly consumers: number }
  | { readonly kind: 'Get'; readonly queue: string }
  | { readonly kind: 'GetEmpty' }
  | ({ readonly kind: 'Publish'; readonly mandatory: boolean; readonly confirms: boolean } & Content)
  | ({ readonly kind: 'Return' } & Content)
  | ({
      readonly kind: 'Deliver';
      readonly tag: number;
      readonly queue: string;
      readonly redelivered: boolean;
      readonly attempt: number;
      /** In answer to Get: how many messages are still ready. */
      readonly left?: number;
    } & Content)
  /**
   * From a program: these deliveries are done. From the broker: it has these messages (or, with Nack, will not take
   * them).
   */
  | { readonly kind: 'Ack'; readonly tag: number; readonly multiple: boolean }
  | { readonly kind: 'Nack'; readonly tag: number; readonly multiple: boolean; readonly requeue: boolean }
  | { readonly kind: 'Close'; readonly code: number; readonly text: string }
  | { readonly kind: 'Heartbeat' };
export type Message = Frame & { /** Over which connection. */ readonly connection: number };
export type Delivery = Extract<Frame, { kind: 'Deliver' }>;

/** A message in a queue. */
export type Item = Content & {
  /** When it may be dropped, by the broker's clock; null: never. */
  readonly expiresAt: Nanoseconds | null;
  /** How often it was sent to a consumer. */
  readonly attempts: number;
  readonly redelivered: boolean;
};

/** Who takes messages from a queue: a channel, by its key. */
export type Consumer = {
  readonly channel: string;
  readonly prefetch: number;
  readonly noAck: boolean;
  readonly exclusive: boolean;
  readonly held: number;
};

export type Queue = {
  readonly name: string;
  /** Items have had so many places. */
  readonly places: number;
  /** By place: the first key is the head. */
  readonly ready: Table<Item>;
  /** Items that were delivered and not acknowledged, under the places that they had. */
  readonly held: Table<Item>;
  /** The next one is asked first. */
  readonly consumers: readonly Consumer[];
};

/** A program's channel, the only one on its connection. */
export type Channel = {
  readonly peer: NodeId;
  readonly connection: number;
  /** Messages that it has published, and deliveries that it has had. */
  readonly published: number;
  readonly delivered: number;
  /** By delivery tag: where the item lies, and when it was delivered. */
  readonly unacknowledged: Table<{ readonly queue: string; readonly place: string; readonly at: Nanoseconds }>;
} & HeartbeatState;

/** Whether anything went out or came in since the last looks, and how often nothing had come. */
export type HeartbeatState = { readonly said: boolean; readonly heard: boolean; readonly missed: number };

export type BrokerState = {
  readonly role: 'broker';
  readonly definitions: Definitions;
  readonly queues: Table<Queue>;
  /** By `PEER CONNECTION`. */
  readonly channels: Table<Channel>;
  /** Confirms that wait until the disk has flushed. */
  readonly unsynced: readonly { readonly channel: string; readonly tag: number }[];
  /** When the next head expires; null: none will. */
  readonly expiry: Nanoseconds | null;
  /** Whether its Raft leads. Only then it serves programs, where queues have copies on other brokers. */
  readonly leads: boolean;
};

/** An entry of the log that all copies of a quorum queue follow. `confirm`: who is told as soon as it is committed. */
export type Logged =
  | {
      readonly kind: 'enqueue';
      readonly queue: string;
      readonly content: Content;
      readonly confirm: { readonly channel: string; readonly tag: number } | null;
    }
  | { readonly kind: 'remove'; readonly queue: string; readonly place: string };

/**
 * How a program stands to its broker: `connection` 0: there is none; `step`: how far the handshake is; null: it is
 * open.
 */
export type Link = {
  readonly connection: number;
  readonly broker: NodeId;
  readonly step: number | null;
} & HeartbeatState;

/** A message that may have to be sent again; `again`: it was sent before. */
export type Publication = {
  readonly content: Content;
  readonly mandatory: boolean;
  readonly at: Nanoseconds;
  readonly again: boolean;
};

/** A program: what it publishes, and what it was sent. */
export type ClientState = {
  readonly role: 'client';
  readonly part: 'producer' | 'consumer' | 'program';
  readonly link: Link;
  /** Its messages are numbered from 1. */
  readonly number: number;
  /** Publications on this channel: confirms count them. */
  readonly published: number;
  /** By their tags: sent and not confirmed; and those that still have to be sent. */
  readonly unconfirmed: Table<Publication>;
  readonly unsent: readonly Publication[];
  /**
   * Deliveries in their order. A consumer works on the first one until `until`; what a program by hand has, it keeps
   * until it is asked.
   */
  readonly line: readonly (Delivery & { readonly connection: number })[];
  readonly until: Nanoseconds | null;
  readonly handled: number;
  /** With which a consumer has subscribed; null while it has not. */
  readonly prefetch: number | null;
};

export type State = ClientState | BrokerState;
export type Timer =
  | 'publish'
  | 'handled'
  | 'connect'
  | 'beat'
  | 'look'
  | 'expire'
  | 'sync'
  | 'overdue'
  | `unused:${string}`;
export type Process = Self<Config, Message, Timer>;

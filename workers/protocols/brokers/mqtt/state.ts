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
  /** The payload's length in bytes, and its `text` if the content matters to the simulation. */
  readonly bytes: number;
  readonly text?: string;
  /** The message of a protocol that MQTT carries. */
  readonly parcel?: CarriedMessage;
};

/** A message's QoS and RETAIN flag. */
export type PublishFlags = { readonly qos: number; readonly retain: boolean };

export type Will = { readonly content: Content; readonly delay: Nanoseconds } & PublishFlags;

/** The connection that carries a packet, and the packet's MQTT version. */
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
      /** From the second attempt on, the packet has the DUP flag. */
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

/** A message for one receiver. `group`: a subscriber or a shared subscription; empty on the way to the broker. */
export type Copy = { readonly content: Content; readonly group: string } & PublishFlags;

/** An unfinished exchange of QoS 1 or 2: PUBLISH has been sent, or (QoS 2) PUBREL. */
export type Sent = {
  readonly phase: 'published' | 'released';
  readonly attempts: number;
  readonly at: Nanoseconds;
} & Copy;

/** The sender's state: `last` counts its packet identifiers, and `flight` holds the unfinished exchanges by number. */
export type Sending = { readonly last: number; readonly flight: Table<Sent> };

/** QoS 2 messages that are received but not yet released, by packet identifier. */
export type Receiving = Table<Publish>;

export type ClientState = {
  readonly role: 'producer' | 'consumer';
  readonly phase: 'away' | 'connecting' | 'connected';
  /** The current or most recent connection. */
  readonly connection: number;
  /** The number of messages published so far, and how many of them came from the workload. */
  readonly published: number;
  readonly made: number;
  readonly sending: Sending;
  readonly receiving: Receiving;
  /** Messages that wait for a connection or for room, by number. */
  readonly waiting: Table<Copy>;
  /** The maximum number of QoS 1 and 2 messages in flight to the broker. */
  readonly room: number;
  /** The client's subscriptions, made or intended. */
  readonly subscriptions: readonly Subscription[];
  /**
   * Changes of subscriptions made while offline, still to be sent to a broker that has kept the session. Without `qos`:
   * an unsubscription.
   */
  readonly untold?: readonly { readonly filter: string; readonly qos: number | null }[];
  /** Received messages that are not handled yet. The client works on the first. */
  readonly line: readonly Publish[];
  readonly sentAt: Nanoseconds;
  readonly clean: boolean;
  /** Set during a graceful stop: the client finishes its current message (`working`), then awaits acknowledgements. */
  readonly stopping?: 'working' | 'flushing';
};

/** `group`: the share name of a shared subscription (4.8.2); otherwise empty. */
export type Subscription = { readonly filter: string; readonly group: string; readonly qos: number };

/** The broker's session state for a client (4.1). */
export type Session = {
  /** Its client identifier, and the node on which the client runs. */
  readonly client: string;
  readonly node: NodeId;
  /** Whether the client has unsubscribed, so that a missed message is no loss. */
  readonly hasUnsubscribed?: true;
  /** Null while it has no connection. */
  readonly connection: number | null;
  readonly version: number;
  /** How long the session outlives its connection; null: for ever. */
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
  /** The broker's start time. Above 0 it has restarted, and may have lost state. */
  readonly since: Nanoseconds;
  readonly sessions: Table<Session>;
  /** By topic. */
  readonly retained: Table<Content & PublishFlags>;
  /** The members of each shared subscription, by group and filter, in round-robin order. */
  readonly turns: Table<readonly string[]>;
};

export type State = ClientState | BrokerState;
export type Process = Self<Config, Message, string>;

import type { CarriedMessage } from '../../../core/model/packet.ts';
import type { Self } from '../../../core/model/protocol.ts';
import type { ConfigOf } from '../../../core/model/setting.ts';
import type { Nanoseconds } from '../../../core/model/time.ts';
import type { NodeId } from '../../../core/model/topology.ts';
import type { quicSettings } from './settings.ts';

export type Config = ConfigOf<typeof quicSettings>;

/** A range of packet numbers; `to` is exclusive. */
export type Range = readonly [from: number, to: number];
/** Bytes of a stream; `parcel` is the message that ends with them. */
export type Frame = {
  readonly stream: number;
  readonly from: number;
  readonly to: number;
  readonly parcel?: CarriedMessage;
};

/** `id` is the connection id. A reset means that its sender does not know that id (RFC 9000, section 10.3). */
export type Packet = { readonly id: number } &
  /** `number` is set in a retransmitted Initial, and in the Handshake that acknowledges that Initial. */
  (
    | { readonly kind: 'Initial' | 'Handshake'; readonly number?: number }
    | { readonly kind: 'Reset' }
    | { readonly kind: 'Stream'; readonly number: number; readonly frame: Frame }
    /** The ranges of the newest received packets, newest first. */
    | { readonly kind: 'ACK'; readonly ranges: readonly Range[] }
  );

export type Sent = { readonly number: number; readonly at: Nanoseconds; readonly frame: Frame };
/** A stream in one direction: bytes up to `next` are in order, and `beyond` lie behind a gap. */
export type Stream = { readonly id: number; readonly next: number; readonly beyond: readonly Frame[] };

export type Connection = {
  readonly id: number;
  readonly peer: NodeId;
  /** Whether this side opened the connection. */
  readonly asked: boolean;
  readonly open: boolean;
  /** When each Initial was sent, by its number. */
  readonly initials: readonly Nanoseconds[];
  /** The frames still to be sent, and the packets in flight. */
  readonly queue: readonly Frame[];
  readonly flight: readonly Sent[];
  /** The number of the next packet, and the highest that was acknowledged. */
  readonly next: number;
  readonly largest: number;
  /** Bytes written to each stream so far. */
  readonly written: readonly { readonly stream: number; readonly bytes: number }[];
  /** The congestion window in bytes, and the slow start threshold. Losses of packets sent before `until` count once. */
  readonly window: number;
  readonly threshold: number | null;
  readonly until: Nanoseconds;
  /**
   * Proportional rate reduction (RFC 6937): the bytes in flight at the loss, and those delivered and sent since; null
   * outside recovery.
   */
  readonly shrinks: { readonly before: number; readonly arrived: number; readonly sent: number } | null;
  readonly smoothed: Nanoseconds | null;
  readonly variation: Nanoseconds;
  /** The number of consecutive probes. */
  readonly tries: number;
  readonly streams: readonly Stream[];
  readonly seen: readonly Range[];
  /** The number of received packets that are not acknowledged yet. */
  readonly owed: number;
};

export type State = { readonly connections: readonly Connection[] };
export type Timer = `${'probe' | 'acknowledge' | 'late'}:${number}`;
export type Process = Self<Config, Packet, Timer>;

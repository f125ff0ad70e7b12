import type { Self } from '../../../core/model/protocol.ts';
import type { ConfigOf } from '../../../core/model/setting.ts';
import type { Nanoseconds } from '../../../core/model/time.ts';
import type { NodeId } from '../../../core/model/topology.ts';
import type { grpcSettings } from './settings.ts';

export type Config = ConfigOf<typeof grpcSettings>;

/** Status codes of gRPC (grpc.io, guide "Status Codes"). */
export type Status = 'OK' | 'CANCELLED' | 'DEADLINE_EXCEEDED' | 'UNAVAILABLE';
export type Role = 'client' | 'server';

type Said = { readonly by: Role };
export type Message =
  /** The request's headers: `timeout` is the value of `grpc-timeout`, and `window` the client's receive window. */
  | (Said & {
      readonly kind: 'HEADERS';
      readonly path: string;
      readonly timeout: Nanoseconds | null;
      readonly window: number;
    })
  | (Said & { readonly kind: 'SETTINGS'; readonly window: number })
  /**
   * Bytes `from` to `to` of a message of `of` bytes. `first`: the server's headers precede it; `last`: it ends its
   * sender's stream.
   */
  | (Said & {
      readonly kind: 'DATA';
      readonly number: number;
      readonly content: number;
      readonly from: number;
      readonly to: number;
      readonly of: number;
      readonly first?: true;
      readonly last?: true;
    })
  | (Said & { readonly kind: 'WINDOW_UPDATE'; readonly increment: number })
  /** The server's trailers. `first`: no frame preceded them. */
  | (Said & { readonly kind: 'TRAILERS'; readonly status: Status; readonly first?: true })
  /** The call is cancelled. */
  | (Said & { readonly kind: 'RST_STREAM' });
export type Data = Extract<Message, { kind: 'DATA' }>;

/**
 * The sending side: messages created, messages sent completely, and bytes sent of the next one. `window`: bytes that
 * may still be sent.
 */
export type Outgoing = {
  readonly made: number;
  readonly sent: number;
  readonly offset: number;
  readonly window: number;
  readonly stopped: boolean;
};
/**
 * The receiving side: messages received and handled, unread bytes, bytes read without a window update yet, and whether
 * the peer has finished.
 */
export type Incoming = {
  readonly got: number;
  readonly handled: number;
  readonly unread: number;
  readonly owed: number;
  readonly ended: boolean;
};

export type State = {
  readonly role: Role;
  readonly peer: NodeId;
  /** A server that nobody has called is idle. */
  readonly phase: 'idle' | 'open' | 'over';
  readonly status: Status | null;
  readonly begunAt: Nanoseconds;
  readonly outgoing: Outgoing;
  readonly incoming: Incoming;
};
export type Timer = 'make' | 'handle' | 'deadline';
export type Process = Self<Config, Message, Timer>;

/** How many messages a side sends in all. */
export function countOf({ streams, messages }: Config, role: Role): number {
  return streams === 'both' || streams === role ? messages : 1;
}

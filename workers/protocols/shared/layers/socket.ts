/**
 * The interface between TCP and a program that manages its own connections, as with sockets.
 *
 * The program calls TCP with `self.tell('tcp', call)`, and TCP reports back in the same way. Each message names its
 * connection (`Protocol.connection`) by a number above 0, which the opening side chooses. A program that makes no calls
 * gets connections on demand, and is told of their end only if it sets `Protocol.followsConnections`.
 */
import type { NodeId } from '../../../core/model/topology.ts';

type SocketId = { readonly peer: NodeId; readonly connection: number };

/** A program's calls to TCP. */
export type SocketCall =
  /** Subscribes to the events of connections that other nodes open. */
  | { readonly kind: 'listen' }
  | ({ readonly kind: 'open' } & SocketId)
  /** Data that was sent before the call is still delivered. */
  | ({ readonly kind: 'close' } & SocketId)
  /** Data that has not been delivered is lost. */
  | ({ readonly kind: 'abort' } & SocketId)
  /**
   * Reads this many more messages. Later messages stay in TCP's receive buffer, which is limited. A program that never
   * calls `take` reads everything.
   */
  | ({ readonly kind: 'take'; readonly messages: number } & SocketId)
  /** Asks for a `room` event when fewer than `below` bytes are unacknowledged. */
  | ({ readonly kind: 'room'; readonly below: number } & SocketId)
  /** Asks for an `info` event, like Linux's `TCP_INFO`. */
  | ({ readonly kind: 'info' } & SocketId);

/** A connection has ended: the peer closed it (`closed`), or it was refused, reset or timed out. */
export type ConnectionEnded = {
  readonly kind: 'ended';
  readonly closed: boolean;
  /** Why TLS refused a certificate. No data was read, and another attempt would end the same way. */
  readonly certificateError?: string;
} & SocketId;

/** The answer to a `room` call: only `left` bytes are still unacknowledged. */
export type SocketWritable = { readonly kind: 'room'; readonly left: number } & SocketId;

/** The answer to an `info` call: the congestion window in bytes. */
export type SocketInfo = { readonly kind: 'info'; readonly window: number } & SocketId;

/**
 * How a program holds its connections itself, as it does with sockets. It tells TCP its wishes, and is told what
 * becomes of its connections; its messages name theirs (`Protocol.connection`). A connection is named by whoever opens
 * it, with a number above 0. Who says nothing of the kind is given connections as it needs them, and hears of them only
 * how they end, if it wants to (`Protocol.followsConnections`).
 */
import type { NodeId } from '../../../core/model/topology.ts';

type Named = { readonly peer: NodeId; readonly connection: number };

/** What a program asks of TCP: `self.tell('tcp', wish)`. */
export type Wish =
  /** It wants to hear of the connections that others open to it. */
  | { readonly kind: 'listen' }
  | ({ readonly kind: 'open' } & Named)
  /** What was sent before is still delivered. */
  | ({ readonly kind: 'close' } & Named)
  /** What was not delivered is lost. */
  | ({ readonly kind: 'abort' } & Named)
  /**
   * It reads so many more messages and no others: what comes after them stays with TCP, which has only so much room.
   * Who never says so reads all.
   */
  | ({ readonly kind: 'take'; readonly messages: number } & Named)
  /** It wants to know when fewer bytes of what it has sent are still to be acknowledged. */
  | ({ readonly kind: 'room'; readonly below: number } & Named);

/**
 * What it is told: a connection has ended at the other side's wish (`closed`), or because it was refused, reset or
 * given up.
 */
export type News = { readonly kind: 'ended'; readonly closed: boolean } & Named;
/** Where it has asked for that: there is room again, and so many bytes are still to be acknowledged. */
export type Room = { readonly kind: 'room'; readonly left: number } & Named;

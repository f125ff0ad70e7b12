/** BitTorrent's messages and state (BEP 3). */
import type { Self } from '../../../core/model/protocol.ts';
import type { ConfigOf, RequestOf } from '../../../core/model/setting.ts';
import type { NodeId } from '../../../core/model/topology.ts';
import type { bittorrentRequests, bittorrentSettings } from './settings.ts';

export type Config = ConfigOf<typeof bittorrentSettings>;
export type Request = RequestOf<typeof bittorrentRequests>;

type Said =
  | { readonly kind: 'Handshake' }
  /** A digit for each piece: 1 for those that the sender has. */
  | { readonly kind: 'Bitfield'; readonly pieces: string }
  | { readonly kind: 'Choke' | 'Unchoke' | 'Interested' | 'NotInterested' }
  | { readonly kind: 'Have' | 'Request' | 'Cancel'; readonly piece: number; readonly length: number }
  /** `damaged`: one bit of the piece is flipped. */
  | { readonly kind: 'Piece'; readonly piece: number; readonly length: number; readonly damaged: boolean };

type On<Each> = Each extends Said ? Each & { readonly connection: number } : never;
export type Message = On<Said>;
export type Unsent = Said;

/** A connection to a peer. The fields for the peer's side of it begin with `they`. */
export type Link = {
  readonly peer: NodeId;
  readonly connection: number;
  readonly isReady: boolean;
  readonly theirs: string;
  readonly isChoked: boolean;
  readonly isInterested: boolean;
  readonly theyChoke: boolean;
  readonly theyInterest: boolean;
  /** Pieces requested from the peer, and pieces that the peer has requested. */
  readonly asked: readonly number[];
  readonly wanted: readonly number[];
  /** The previous piece is still in TCP's send buffer. */
  readonly isBusy: boolean;
  /** Bytes since the last choking round. */
  readonly received: number;
  readonly sent: number;
};

export type State = {
  readonly role: 'peer' | 'network';
  readonly hasBegun: boolean;
  /** A digit for each piece, as in `Bitfield`. */
  readonly pieces: string;
  readonly damaged: readonly number[];
  readonly links: readonly Link[];
  readonly round: number;
  readonly optimistic: NodeId | null;
  /** Peers that have sent a corrupt piece. */
  readonly banned: readonly NodeId[];
};

export type Disk = Pick<State, 'pieces' | 'damaged' | 'banned'>;
export type Timer = 'begin' | 'connect' | 'choke';
export type Process = Self<Config, Message, Timer>;

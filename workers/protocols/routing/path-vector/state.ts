import type { ConfigOf } from '../../../core/model/setting.ts';
import type { Table } from '../../../core/util/table.ts';
import type { Nanoseconds } from '../../../core/model/time.ts';
import type { Routes } from '../../../core/model/protocol.ts';
import type { LinkId, NodeId } from '../../../core/model/topology.ts';
import type { pathVectorSettings } from './settings.ts';

export type Config = ConfigOf<typeof pathVectorSettings>;

/** A route as its sender announces it: the AS path from the sender to the destination, and with AIGP its cost. */
export type Offer = { readonly path: readonly NodeId[]; readonly cost?: number };

/**
 * BGP runs over TCP, which `number` and `resent` model here (`transport.ts`): the count of the session's Updates, and
 * how often this message has been retransmitted.
 */
export type Message =
  /** Begins a session. `heard`: this Open answers the receiver's. */
  | { readonly kind: 'Open'; readonly heard: boolean }
  | { readonly kind: 'Keepalive'; readonly number: number; readonly resent?: number }
  /** A NOTIFICATION with the code Cease (6.7). */
  | { readonly kind: 'Notification' }
  /** Routes by destination; null is a withdrawal. */
  | {
      readonly kind: 'Update';
      readonly number: number;
      readonly resent?: number;
      readonly offers: readonly (readonly [to: NodeId, offer: Offer | null])[];
    };

export type Update = Extract<Message, { kind: 'Update' }>;

export type Neighbour = {
  readonly link: LinkId;
  readonly node: NodeId;
  readonly cost: number;
  readonly up: boolean;
  /** Our side of the session has begun. */
  readonly open: boolean;
  readonly openedAt: Nanoseconds;
  readonly heard: Nanoseconds;
  /** Messages of this session, sent and received. */
  readonly sent: number;
  readonly received: number;
  /** Updates that have arrived behind a lost one, and wait for it. */
  readonly early: readonly Update[];
  /** The routes that the neighbour offers (Adj-RIB-In), and those sent to it (Adj-RIB-Out). */
  readonly offers: Table<Offer>;
  readonly told: Table<Offer>;
  /** Destinations with a pending update for this neighbour. */
  readonly waiting: readonly NodeId[];
  /** The earliest time of the next update; null if it need not wait. */
  readonly heldUntil: Nanoseconds | null;
};

/** The best route from this network to the destination. */
export type Choice = Required<Offer> & { readonly link: LinkId | null };

export type State = {
  readonly id: NodeId;
  readonly neighbours: readonly Neighbour[];
  readonly choices: Table<Choice>;
  readonly routes: Routes;
  readonly destination: NodeId;
  /** The setting of that name, for the view. */
  readonly providers: readonly string[];
  /** The setting `rankings`, for the drawing. */
  readonly rankings: readonly string[];
  /** Settings have changed during the run, so a route may stem from earlier ones. */
  readonly isReconfigured: boolean;
};

export type Timer = 'keepalive' | 'hold' | `advertise:${LinkId}`;

/**
 * Viewstamped Replication: a primary that follows from the number of the view orders what clients ask, and backups take
 * over its log when it fails (Liskov, Cowling, "Viewstamped Replication Revisited", MIT-CSAIL-TR-2012-021). Nothing is
 * written to a disk: whoever has crashed learns everything from the others. That a vote from before a crash must not
 * count after it is from Michael, Ports, Sharma, Szekeres, "Recovering Shared Objects Without Stable Storage", DISC
 * 2017.
 */
import type { Json } from '../../../core/util/json.ts';
import type { ConfigOf, RequestOf } from '../../../core/model/setting.ts';
import type { Table } from '../../../core/util/table.ts';
import type { NodeId } from '../../../core/model/topology.ts';
import type { Incarnation } from './crash-vectors.ts';
import type { viewstampedRequests, viewstampedSettings } from './settings.ts';

export type Config = ConfigOf<typeof viewstampedSettings>;
export type Request = RequestOf<typeof viewstampedRequests>;

/** An operation, with the view in which it got its number. A read changes nothing and has no data. */
export type Entry = { readonly view: number; readonly data: Json };

export type Message =
  /** Operation `op` is this one; all up to `commit` are committed. */
  | {
      readonly kind: 'Prepare';
      readonly view: number;
      readonly op: number;
      readonly entry: Entry;
      readonly commit: number;
    }
  /** It has everything up to `op`. */
  | { readonly kind: 'PrepareOk'; readonly view: number; readonly op: number }
  | { readonly kind: 'Commit'; readonly view: number; readonly commit: number }
  | { readonly kind: 'StartViewChange'; readonly view: number }
  | {
      readonly kind: 'DoViewChange';
      readonly view: number;
      readonly lastNormal: number;
      readonly log: readonly Entry[];
      readonly commit: number;
      readonly lives: readonly Incarnation[];
    }
  | { readonly kind: 'StartView'; readonly view: number; readonly log: readonly Entry[]; readonly commit: number }
  | { readonly kind: 'Recovery'; readonly nonce: number }
  /** Only the primary tells its log. */
  | {
      readonly kind: 'RecoveryResponse';
      readonly view: number;
      readonly nonce: number;
      readonly log: readonly Entry[] | null;
      readonly commit: number;
      readonly lives: readonly Incarnation[];
    }
  | { readonly kind: 'GetState'; readonly view: number; readonly op: number }
  /** What follows operation `op`. */
  | {
      readonly kind: 'NewState';
      readonly view: number;
      readonly op: number;
      readonly entries: readonly Entry[];
      readonly commit: number;
    };

/** A message of this kind, and who sent it. */
export type Received<Kind extends Message['kind']> = {
  readonly from: NodeId;
  readonly message: Extract<Message, { readonly kind: Kind }>;
};

export type State = {
  /** All servers, itself included. */
  readonly servers: readonly NodeId[];
  /** In a view at work it is primary or backup; otherwise it takes part in no view. */
  readonly role: 'primary' | 'backup' | 'view-change' | 'recovering';
  readonly view: number;
  /** The last view in which it was primary or backup. */
  readonly lastNormal: number;
  readonly log: Table<Entry>;
  /** The number of the newest operation in the log. */
  readonly op: number;
  /** All operations up to this one are committed, and applied. */
  readonly commit: number;
  /** Which replicas have crashed and come back, as far as it knows. */
  readonly lives: readonly Incarnation[];
  /** As primary: up to which operation each backup has the log. */
  readonly prepared: readonly { readonly node: NodeId; readonly op: number }[];
  /** As primary: the newest operation when it last reminded the backups. */
  readonly reminded: number;
  /** As primary: reads, with the operation by which each has its place among the others. */
  readonly reads: readonly { readonly ref: string; readonly op: number }[];
  /** In a view change: who wants this view too, and, as its primary to be, whose logs have come. */
  readonly wanting: readonly NodeId[];
  readonly logs: readonly Received<'DoViewChange'>[];
  /** Recovering: who has answered. */
  readonly responses: readonly Received<'RecoveryResponse'>[];
};

export type Timer = 'election' | 'heartbeat';

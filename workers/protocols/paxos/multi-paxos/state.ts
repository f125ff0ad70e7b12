/**
 * The state and messages of Multi-Paxos. Each log slot is decided by Paxos, with one ballot for all slots, so a leader
 * asks for promises once and then needs one round trip per command (Lamport, "Paxos Made Simple", 2001, section 3).
 *
 * The practical additions follow Chandra, Griesemer, Redstone, "Paxos Made Live" (2007), and van Renesse, Altinbuken,
 * "Paxos Made Moderately Complex" (2015).
 */
import type { Json } from '../../../core/util/json.ts';
import type { ConfigOf, RequestOf } from '../../../core/model/setting.ts';
import type { Table } from '../../../core/util/table.ts';
import type { NodeId } from '../../../core/model/topology.ts';
import type { multiPaxosRequests, multiPaxosSettings } from './settings.ts';

export type Config = ConfigOf<typeof multiPaxosSettings>;
export type Request = RequestOf<typeof multiPaxosRequests>;

/**
 * The content of a log slot. `origin` is the ballot in which a command was first proposed, by which its proposer
 * recognises it. A no-op fills a gap.
 */
export type Command =
  | { readonly kind: 'command'; readonly data: Json; readonly origin: number }
  | { readonly kind: 'no-op' };

/** The command that an acceptor has accepted in a slot, with the ballot of the acceptance. */
export type Accepted = { readonly slot: number; readonly ballot: number; readonly command: Command };

export type Message =
  | { readonly kind: 'Prepare'; readonly ballot: number; readonly from: number }
  /** A promise lists all accepted entries from the Prepare's slot on. */
  | { readonly kind: 'Promise'; readonly ballot: number; readonly accepted: readonly Accepted[] }
  /**
   * Phase 2 for one slot. `chosen` also announces that all slots up to that one are decided, so that the receiver can
   * fetch those it lacks.
   */
  | {
      readonly kind: 'Accept';
      readonly ballot: number;
      readonly slot: number;
      readonly command: Command;
      readonly chosen: number;
    }
  | { readonly kind: 'Accepted'; readonly ballot: number; readonly slot: number }
  | { readonly kind: 'Heartbeat'; readonly ballot: number; readonly chosen: number; readonly round: number }
  | { readonly kind: 'HeartbeatReply'; readonly ballot: number; readonly round: number }
  | { readonly kind: 'Refused'; readonly ballot: number; readonly promised: number }
  | { readonly kind: 'Fetch'; readonly from: number }
  | { readonly kind: 'Chosen'; readonly entries: readonly Accepted[] };

/**
 * A slot in phase 2: the servers that have accepted it in the leader's ballot (`by`), and the heartbeat round in which
 * it was proposed.
 */
export type Pending = { readonly slot: number; readonly by: readonly NodeId[]; readonly round: number };

/** A pending read. It waits until a majority confirms this leader in a heartbeat round that began after the read. */
export type Read = { readonly ref: string; readonly round: number; readonly slot: number };

export type State = {
  /** All servers, including this one. */
  readonly servers: readonly NodeId[];
  readonly role: 'follower' | 'candidate' | 'leader';
  /** The highest ballot that this server has promised. */
  readonly ballot: number;
  /** The leader of that ballot, if this server knows one. */
  readonly leader: NodeId | null;
  /** The accepted entries by slot (`keyOf`). A chosen entry is never replaced. */
  readonly log: Table<Accepted>;
  readonly lastSlot: number;
  /** All slots up to this one are known to be chosen, and applied. */
  readonly chosen: number;
  /** As candidate: the promises received. */
  readonly promises: readonly { readonly from: NodeId; readonly accepted: readonly Accepted[] }[];
  /** As leader: slots that are not chosen yet, in their order. */
  readonly pending: readonly Pending[];
  /** As leader: the commands that are queued because `window` slots are already in flight. */
  readonly waiting: readonly { readonly data: Json; readonly ref: string | null }[];
  /**
   * As leader: the number of the latest heartbeat round. `confirmed` has the latest round that each server has
   * answered.
   */
  readonly round: number;
  readonly confirmed: readonly { readonly from: NodeId; readonly round: number }[];
  readonly reads: readonly Read[];
};

export type Timer = 'election' | 'heartbeat';
export type Disk = { readonly ballot: number; readonly log: Table<Accepted>; readonly lastSlot: number };

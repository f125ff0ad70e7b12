/** Single-decree Paxos (Lamport, "Paxos Made Simple", 2001): nodes agree on one value. */
import type { ConfigOf, RequestOf } from '../../../core/model/setting.ts';
import type { NodeId } from '../../../core/model/topology.ts';
import type { paxosRequests, paxosSettings } from './settings.ts';

export type Config = ConfigOf<typeof paxosSettings>;
export type Request = RequestOf<typeof paxosRequests>;

/** What somebody wants to have chosen. `client` is answered when it is; null where a person or a scenario asked. */
export type ProposedValue = { readonly value: string; readonly client: NodeId | null };

/** A value with the number of the ballot in which it was proposed. */
export type Proposal = { readonly ballot: number; readonly wish: ProposedValue };

export type Message =
  | { readonly kind: 'Prepare'; readonly ballot: number }
  | { readonly kind: 'Promise'; readonly ballot: number; readonly accepted: Proposal | null }
  | { readonly kind: 'Accept'; readonly ballot: number; readonly wish: ProposedValue }
  | { readonly kind: 'Accepted'; readonly ballot: number }
  /** To what was asked in `ballot`: a higher one is promised. */
  | { readonly kind: 'Refused'; readonly ballot: number; readonly promised: number }
  | { readonly kind: 'Chosen'; readonly ballot: number; readonly wish: ProposedValue }
  /** A client's value, or one that a proposer hands on. */
  | { readonly kind: 'Propose'; readonly wish: ProposedValue }
  | { readonly kind: 'Proposed' }
  | { readonly kind: 'Read' }
  | { readonly kind: 'ReadReply'; readonly value: string };

export type ServerState = {
  readonly role: 'server';
  /** Whether its promises and votes count; the others propose and learn. */
  readonly acceptor: boolean;
  /**
   * As acceptor, what it has promised: nothing below this. As proposer, the ballot that it tries, unless it has met a
   * higher one.
   */
  readonly ballot: number;
  /** As acceptor: the newest proposal that it has accepted. */
  readonly accepted: Proposal | null;
  /** As proposer: what it tries to have chosen. */
  readonly wish: ProposedValue | null;
  /** Who has promised in its ballot, and what they had accepted, in the order of the acceptors. */
  readonly promises: readonly { readonly from: NodeId; readonly accepted: Proposal | null }[];
  /**
   * Its last majority of promises, which stays on show while it tries again. Empty without refusals, so that the
   * explored states are those of the published model.
   */
  readonly majority: readonly NodeId[];
  /** Who has accepted in its ballot, in the order of the acceptors. */
  readonly accepts: readonly NodeId[];
  /** Ballots that it has begun since somebody's value is its own. */
  readonly attempts: number;
  /** As learner: it knows that what it has accepted is chosen. */
  readonly chosen: boolean;
};

export type ClientState = {
  readonly role: 'client';
  readonly awaits: 'Proposed' | 'ReadReply' | null;
  /** What was read; null before. */
  readonly read: string | null;
};

export type State = ServerState | ClientState;
/** The `timeout` of an attempt, and the pause after a refusal. */
export type Timer = 'timeout' | 'backoff';
/**
 * What an acceptor must remember (section 2.5): "the highest-numbered proposal that it has ever accepted and the …
 * highest-numbered prepare request to which it has responded".
 */
export type Disk = { readonly ballot: number; readonly accepted: Proposal | null; readonly chosen: boolean };

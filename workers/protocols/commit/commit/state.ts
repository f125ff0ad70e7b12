/**
 * Atomic commit: all managers of a transaction carry it out, or none does. Two-phase commit as Gray and Lamport specify
 * it ("Consensus on Transaction Commit", 2006, section 2), with the termination protocol of Bernstein, Hadzilacos and
 * Goodman (1987, section 7.4), and Skeen's three phases (1981) with theirs (section 7.5).
 */
import type { ConfigOf, RequestOf } from '../../../core/model/setting.ts';
import type { NodeId } from '../../../core/model/topology.ts';
import type { commitRequests, commitSettings } from './settings.ts';

export type Config = ConfigOf<typeof commitSettings>;
export type Request = RequestOf<typeof commitRequests>;

/** A node's progress. A `prepared` manager has promised to commit if told to, and may no longer abort on its own. */
export type Phase = 'idle' | 'working' | 'prepared' | 'pre-committed' | 'committed' | 'aborted';

export type Message =
  | { readonly kind: 'Begin' | 'Prepared' | 'Refused' | 'PreCommit' | 'PreCommitted' | 'Commit' | 'Abort' | 'Ask' }
  | { readonly kind: 'Answer'; readonly phase: Phase };

/** The coordinator: `working` while it has asked for votes and has not decided. */
export type CoordinatorState = {
  readonly role: 'coordinator';
  readonly phase: Phase;
  /** The managers that have answered in this phase, in their order. */
  readonly heard: readonly NodeId[];
  /** The coordinator has crashed since its pre-commit, so the managers may have decided without it. */
  readonly recovered: boolean;
};

/**
 * The termination protocol's state. A manager asks which managers are up; if it is the first of them, it collects their
 * states, and may then send them the pre-commit.
 */
export type Termination = {
  readonly step: 'electing' | 'collecting' | 'pre-committing';
  readonly awaited: readonly NodeId[];
};

export type ManagerState = {
  readonly role: 'manager';
  readonly phase: Phase;
  /** During a query for the outcome: the nodes that have answered that they do not know it either. */
  readonly asked: readonly NodeId[];
  /** The manager has asked the others at least once. */
  readonly hasAsked: boolean;
  /** No node that answered knows the outcome, and no outcome has come since. */
  readonly blocked: boolean;
  /** The node has been down since it voted, so it may have missed a pre-commit. */
  readonly recovered: boolean;
  /** With three phases: the manager's progress in replacing the coordinator. */
  readonly termination: Termination | null;
  /** The vote that the manager has sent since its start, for the drawing. */
  readonly vote?: 'yes' | 'no';
};

export type State = CoordinatorState | ManagerState;
export type Timer = 'work' | 'patience' | 'timeout' | 'decide' | 'silence';
export type Disk = { readonly phase: Phase };

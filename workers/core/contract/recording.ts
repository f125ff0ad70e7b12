/** A run as a file or a link holds it, with how somebody has it before them. */
import type { AddressedIntervention } from '../model/intervention.ts';
import type { ViolationPlace } from '../model/invariant.ts';
import type { PacketId } from '../model/packet.ts';
import type { Scenario } from '../model/scenario.ts';
import type { StoryAt } from '../model/presentation/story.ts';
import type { Nanoseconds } from '../model/time.ts';
import type { LinkId, NodeId } from '../model/topology.ts';
import type { BranchEdit, BranchId } from './branch.ts';

/** Something on the stage that is looked at. */
export type Selection =
  | { readonly kind: 'node'; readonly id: NodeId }
  | { readonly kind: 'link'; readonly id: LinkId }
  | { readonly kind: 'packet'; readonly id: PacketId };

/** How somebody has a run before them. None of it changes the run; what is not there is as the scenario opens. */
export type ViewState = {
  /** Where the playhead stands after its event, and before the next. */
  readonly time?: Nanoseconds;
  readonly selection?: Selection | null;
  readonly speed?: number | 'even';
  /** Where nodes were put by hand, in units of the page's layout. */
  readonly positions?: { readonly [node: NodeId]: readonly [x: number, y: number] };
  /** Branches that were undone, the latest last. */
  readonly undone?: readonly BranchId[];
  /** The story that is told in it. */
  readonly story?: StoryAt;
};

/** A branch as a recording keeps it: what was done to which other branch. What is added has its id. */
export type RecordedBranch = { readonly parent: BranchId; readonly edit: BranchEdit };

/** Everything that makes a run again, as a file or a link holds it. */
export type Recording = ViewState & {
  readonly netsplit: number;
  /** A sentence of whoever passes it on. */
  readonly comment?: string;
  readonly scenario: Scenario;
  readonly seed: number;
  /** All that is done in branch 0. */
  readonly interventions: readonly AddressedIntervention[];
  /** Branches 1, 2, … as they were made. */
  readonly branches: readonly RecordedBranch[];
  /** The branch that is looked at, and the event under its playhead (−1: before the first). */
  readonly branch: BranchId;
  readonly playhead: number;
  readonly behaviours: { readonly [protocol: string]: number };
  /** The digest of so many events of that branch; a run that is kept while it is worked on has none. */
  readonly events: number;
  readonly digest?: string;
  /** The first violation of each invariant in that branch, as far as it was computed. Missing before version 4. */
  readonly violations?: readonly ViolationPlace[];
  /** The run that stands beside it, where two are compared. */
  readonly beside?: Omit<Recording, 'beside'>;
};

/** What a recording holds that changes no run. */
export type RecordingExtras = ViewState & Pick<Recording, 'comment' | 'beside'>;

/**
 * How the person had the run who made a recording, and the digest of the first `events` events of that branch, where it
 * was taken.
 */
export type Recorded = ViewState &
  Pick<Recording, 'branch' | 'playhead' | 'events' | 'digest' | 'violations' | 'comment' | 'beside'> & {
    /** The page has kept it for whoever made it: what was done in it, he did. */
    readonly own?: boolean;
    /** Protocols that behave otherwise now than when the recording was made. */
    readonly changed: readonly string[];
  };

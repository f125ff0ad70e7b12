/** Recordings: a run as a file or a link stores it, together with the state of the view. */
import type { PartPositions } from '../model/part-positions.ts';
import type { AddressedIntervention } from '../model/intervention.ts';
import type { ViolationPlace } from '../model/invariant.ts';
import type { PacketId } from '../model/packet.ts';
import type { Scenario } from '../model/scenario.ts';
import type { Lesson, LessonProgress } from '../model/presentation/lesson.ts';
import type { Nanoseconds } from '../model/time.ts';
import type { LinkId, NodeId } from '../model/topology.ts';
import type { BranchEdit, BranchId } from './branch.ts';

/** The node, link or packet that the user has selected in the network diagram. */
export type Selection =
  | { readonly kind: 'node'; readonly id: NodeId }
  | { readonly kind: 'link'; readonly id: LinkId }
  | { readonly kind: 'packet'; readonly id: PacketId };

/**
 * The UI state that is saved with a run. No field affects the simulation; a missing field takes the scenario's default.
 */
export type ViewState = {
  /** The playhead's time, between the current event and the next. */
  readonly time?: Nanoseconds;
  readonly selection?: Selection | null;
  readonly speed?: number | 'even';
  /** The positions of nodes that the user has moved, in layout units. */
  readonly positions?: { readonly [node: NodeId]: readonly [x: number, y: number] };
  /** The user's arrangement of a system's diagram, in place of the `positions` in its source. */
  readonly partPositions?: PartPositions;
  /** The branches whose edits the user has undone, the most recently undone last. */
  readonly undone?: readonly BranchId[];
  /** The names of the protocol layers that the user does not see. */
  readonly hidden?: readonly string[];
  /** The lesson that is open on this run: a whole lesson, or the id of a built-in lesson. */
  readonly lesson?: Lesson | string;
  readonly progress?: LessonProgress;
};

/** A branch in a recording: the parent branch, and the edit. An added intervention always has its id. */
export type RecordedBranch = { readonly parent: BranchId; readonly edit: BranchEdit };

/** Everything needed to reproduce a run. `netsplit` is the version of the format. */
export type Recording = ViewState & {
  readonly netsplit: number;
  /** A comment from the person who shared the run. */
  readonly comment?: string;
  readonly scenario: Scenario;
  readonly seed: number;
  /** The interventions of branch 0. */
  readonly interventions: readonly AddressedIntervention[];
  /** Branches 1, 2, … in order of creation. */
  readonly branches: readonly RecordedBranch[];
  /** The branch that is being viewed. `playhead` is the number of its current event (−1: before the first). */
  readonly branch: BranchId;
  readonly playhead: number;
  readonly behaviours: { readonly [protocol: string]: number };
  /** How many events of the current branch the hash `digest` covers. Runs that the page autosaves have no digest. */
  readonly events: number;
  readonly digest?: string;
  /**
   * The first violation of each invariant in the current branch, as far as the branch was simulated. Absent in
   * recordings older than format version 4.
   */
  readonly violations?: readonly ViolationPlace[];
  /** The second run, if two runs are compared side by side. */
  readonly beside?: Omit<Recording, 'beside'>;
};

/** The fields that are saved in a recording but do not affect the simulation. */
export type RecordingExtras = ViewState &
  Pick<Recording, 'comment' | 'beside'> & {
    /** If set, the recording has only this branch's scenario: no branches, and the playhead before the first event. */
    readonly scenarioOf?: BranchId;
    /** If set, the recording leaves out all other branches. */
    readonly onlyBranches?: readonly BranchId[];
  };

/**
 * What the page needs of the recording from which a run was opened: the view to restore, and the results to compare
 * with.
 */
export type Recorded = ViewState &
  Pick<Recording, 'branch' | 'playhead' | 'events' | 'digest' | 'violations' | 'comment' | 'beside'> & {
    /**
     * The recording is the user's own autosave and not a shared run, so captions describe its interventions as the
     * user's.
     */
    readonly own?: boolean;
    /** The protocols whose behaviour version has changed since the recording was made, so the replay may differ. */
    readonly changed: readonly string[];
  };

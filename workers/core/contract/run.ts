/** Descriptions of an open run and of its branches. */
import type { HeadlineSubject } from '../model/headline.ts';
import type { ChartTab } from '../model/presentation/chart.ts';
import type { NoteArgs } from '../model/event.ts';
import type { AddressedIntervention } from '../model/intervention.ts';
import type { BugSwitch, ProtocolEntry } from '../model/protocol.ts';
import type { Scenario } from '../model/scenario.ts';
import type { Nanoseconds } from '../model/time.ts';
import type { BranchEdit, BranchId } from './branch.ts';
import type { Recorded, Recording } from './recording.ts';

export type RunId = string;

/**
 * A message for the user, as a translation key and arguments. An error says what is wrong, where, and what was
 * expected.
 */
export type Problem = {
  readonly key: string;
  readonly args: NoteArgs;
  /** If the input is source text, such as a scenario in the editor: every error in it, with its position. */
  readonly placed?: readonly PlacedProblem[];
};

/** An error in a text, from the offset `from` up to the offset `to`. */
export type PlacedProblem = Pick<Problem, 'key' | 'args'> & {
  readonly line: number;
  readonly column: number;
  readonly from: number;
  readonly to: number;
};

/** A value, or the problem with the user's input. */
export type Result<Value> =
  | { readonly ok: true; readonly value: Value }
  | { readonly ok: false; readonly problem: Problem };

/** An open run with all its branches. */
export type RunInfo = RunFacts & {
  readonly run: RunId;
  readonly branches: readonly BranchInfo[];
  /** Present if the run was opened from a recording: the view to restore, and the recorded results to compare with. */
  readonly recorded?: Recorded;
};

/** The part of each node that a system's design makes, even while the design has errors. */
export type PartsByNode = { readonly [node: string]: string };

/** A run's scenario, and the features that the page should offer for the run's protocols. */
export type RunFacts = {
  readonly scenario: Scenario;
  readonly parts: PartsByNode;
  /** Warnings about the scenario, such as a network that is too large to run well. */
  readonly warnings?: readonly Problem[];
  /** The deliberate bugs that can be switched on in the scenario's protocols. */
  readonly bugs?: readonly BugSwitch[];
  /** The run replays a packet capture or a recording of real processes, so it accepts no interventions. */
  readonly fixed?: boolean;
  readonly isCapture?: boolean;
  /** What the live metrics (delay, throughput, reliability) count in this run, such as requests or packets. */
  readonly subject?: HeadlineSubject;
  readonly charts?: boolean;
  /** The charts that get their own tab on a phone, in order. */
  readonly chartTabs?: readonly ChartTab[];
  /** The page offers a choice of policy above the network diagram. */
  readonly hasPolicy?: boolean;
  /** The protocols whose replicated logs can be shown side by side. */
  readonly logs?: readonly string[];
  /** The page offers the activity timeline, which shows when each node works, waits or is idle. */
  readonly activity?: boolean;
  /** A protocol of the run has tables of steps. */
  readonly steps?: boolean;
  /**
   * The protocol layers below the scenario's main protocol, such as TCP below an application. They start out hidden.
   */
  readonly belowSubject?: readonly string[];
  /** The run has several flows of data, so the page draws each link's load as the link's width. */
  readonly loads?: boolean;
  /** The run has exactly one flow of data, so the page highlights the flow's route. */
  readonly route?: boolean;
  /** The translations of a protocol that has no translation files, such as a user's algorithm. */
  readonly texts?: NonNullable<ProtocolEntry['texts']>;
  /** The node roles of a protocol that has no `appearance.ts`, such as a user's algorithm. */
  readonly roles?: NonNullable<ProtocolEntry['presenter']['roles']>;
  /** The first and last source line of each handler and check in the user's algorithm. */
  readonly codeLines?: NonNullable<ProtocolEntry['code']>['keys'];
  /** Each protocol's behaviour version (`Protocol.behaviour`), by protocol name. */
  readonly behaviours: Recording['behaviours'];
};

/** A node in the tree of branches. */
export type BranchInfo = {
  readonly branch: BranchId;
  readonly parent: BranchId | null;
  /** The first event that may differ from the parent branch. */
  readonly forkEvent: number;
  /**
   * Set if `forkEvent` is only a lower bound, because the simulation was stopped before it reached the point where this
   * branch diverges from its parent. `forkTime` is exact in either case.
   */
  readonly early?: true;
  readonly forkTime: Nanoseconds;
  /** The edit that made this branch from its parent. */
  readonly edit: BranchEdit | null;
  /** All interventions of this branch, in the order in which they are applied. */
  readonly interventions: readonly AddressedIntervention[];
  /**
   * Set if the branch was made by editing the scenario itself: the new scenario, and the page features that it needs.
   * Any other branch inherits these from its parent.
   */
  readonly facts?: RunFacts;
};

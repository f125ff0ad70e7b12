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
 * A message for the user, as a text key and arguments. For an error, the text says what is wrong, where, and what was
 * expected.
 */
export type Problem = {
  readonly key: string;
  readonly args: NoteArgs;
  /** For a text with errors: each error with its position in the text. */
  readonly placed?: readonly PlacedProblem[];
};

/** An error in a text, from the offset `from` up to the offset `to`. */
export type PlacedProblem = Pick<Problem, 'key' | 'args'> & {
  readonly line: number;
  readonly column: number;
  readonly from: number;
  readonly to: number;
};

/** A result, or the problem with the user's input. */
export type Answer<Value> =
  | { readonly ok: true; readonly value: Value }
  | { readonly ok: false; readonly problem: Problem };

/** An open run with all its branches. */
export type RunInfo = RunFacts & {
  readonly run: RunId;
  readonly branches: readonly BranchInfo[];
  /** Present if the run was opened from a recording. */
  readonly recorded?: Recorded;
};

/** A run's scenario, and the features that the page should offer for the run's protocols. */
export type RunFacts = {
  readonly scenario: Scenario;
  /** Warnings about the scenario, such as a network that is too large to run well. */
  readonly warnings?: readonly Problem[];
  /** The bug switches of the scenario's protocols. */
  readonly bugs?: readonly BugSwitch[];
  /** The run replays a capture or real processes, and accepts no interventions. */
  readonly fixed?: boolean;
  readonly isCapture?: boolean;
  /** What the live metrics measure. */
  readonly subject?: HeadlineSubject;
  /** The run has charts. */
  readonly charts?: boolean;
  /** The charts that get their own tab on a phone, in order. */
  readonly chartTabs?: readonly ChartTab[];
  /** The run has figures over a sliding window, which are shown beside the run's name. */
  readonly figures?: boolean;
  /** The protocols whose replicated logs can be shown side by side. */
  readonly logs?: readonly string[];
  /** The run has an activity timeline. */
  readonly activity?: boolean;
  /** The protocols below the scenario's main protocol, which are hidden at first. */
  readonly belowSubject?: readonly string[];
  /** The load of each link is drawn as the link's width. */
  readonly loads?: boolean;
  /** The run has one stream of data, whose route is drawn. */
  readonly route?: boolean;
  /** The texts of a protocol that has no text files. */
  readonly texts?: NonNullable<ProtocolEntry['texts']>;
  /** The node roles of a protocol that has no `view.ts`, such as a user's algorithm. */
  readonly roles?: NonNullable<ProtocolEntry['view']['roles']>;
  /** The first and last line of each handler and check in the scenario's code. */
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
  /** Computing was stopped before the fork, so `forkEvent` is only a lower bound. `forkTime` is exact. */
  readonly early?: true;
  readonly forkTime: Nanoseconds;
  /** The edit that made this branch from its parent. */
  readonly edit: BranchEdit | null;
  /** All interventions of this branch, in tape order. */
  readonly interventions: readonly AddressedIntervention[];
  /** The facts of the edited scenario, for a branch made by a `draw` edit. Other branches have their parent's facts. */
  readonly facts?: RunFacts;
};

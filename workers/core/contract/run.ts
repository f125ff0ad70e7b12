/** What a run is, and the branches that are made of it. */
import type { ChartTab } from '../model/presentation/chart.ts';
import type { NoteArgs } from '../model/event.ts';
import type { AddressedIntervention } from '../model/intervention.ts';
import type { BugSwitch } from '../model/protocol.ts';
import type { Scenario } from '../model/scenario.ts';
import type { Nanoseconds } from '../model/time.ts';
import type { BranchEdit, BranchId } from './branch.ts';
import type { Recorded, Recording } from './recording.ts';

export type RunId = string;

/**
 * An error that is the user's to read: what is wrong, where, and what was expected. The page has the sentence under
 * `key`.
 */
export type Problem = { readonly key: string; readonly args: NoteArgs };

export type Answer<Value> =
  | { readonly ok: true; readonly value: Value }
  | { readonly ok: false; readonly problem: Problem };

export type RunInfo = RunFacts & {
  readonly run: RunId;
  readonly branches: readonly BranchInfo[];
  /** What it was opened from, where that was a recording: where to look, and what its tape should be. */
  readonly recorded?: Recorded;
};

/** What a run is made of, and what there is to see of its protocols. */
export type RunFacts = {
  readonly scenario: Scenario;
  /** What a person should know of the scenario, such as that it is too large to run well. */
  readonly warnings?: readonly Problem[];
  /** Rules of the scenario's protocols that can be turned off. */
  readonly bugs?: readonly BugSwitch[];
  /** It tells what happened elsewhere: nothing can be done to it. */
  readonly fixed?: boolean;
  /** Its protocols give charts. */
  readonly charts?: boolean;
  /** Those of its charts that have a tab of their own on a phone, in their order. */
  readonly chartTabs?: readonly ChartTab[];
  /** Figures of what happened of late stand beside its name. */
  readonly figures?: boolean;
  /** Its servers have logs that can be laid side by side. */
  readonly logs?: boolean;
  /** Its protocols tell what nodes do over time. */
  readonly activity?: boolean;
  /** How much each link carries is drawn as its width. */
  readonly loads?: boolean;
  /** As in a recording. */
  readonly behaviours: Recording['behaviours'];
};

/** A node in the tree of branches. */
export type BranchInfo = {
  readonly branch: BranchId;
  readonly parent: BranchId | null;
  /** Where it leaves its parent: the first event that may differ. */
  readonly forkEvent: number;
  /** Computing was stopped before the fork: `forkEvent` is only a lower bound, and `forkTime` leads there. */
  readonly early?: true;
  readonly forkTime: Nanoseconds;
  /** What was done to get here from the parent. */
  readonly edit: BranchEdit | null;
  /** All that holds in this branch, as it comes on the tape. */
  readonly interventions: readonly AddressedIntervention[];
  /** What it is a run of, where that was drawn in it; otherwise, of the same as its parent. */
  readonly facts?: RunFacts;
};

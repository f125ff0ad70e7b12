/** What the worker makes of a user's action before the page applies it. */
import type { Action, Intervention } from '../model/intervention.ts';
import type { BranchEdit, BranchId } from './branch.ts';
import type { Problem, RunId } from './run.ts';

export type RunBranch = { readonly run: RunId; readonly branch: BranchId };

/** `isCompared`: the answer is about how the two runs differ, and not about an action that both have got. */
export type RunBeside = RunBranch & { readonly isCompared?: boolean };

/** An action at the playhead, an edit from the start, or neither. `says` is a sentence for the user. */
export type Plan = {
  readonly action?: Intervention;
  readonly edit?: BranchEdit;
  readonly says?: Problem & { readonly findings?: readonly Problem[] };
};

/** Actions for two side-by-side runs. The other run has no target for those that are `leftOut`. */
export type SharedActions = {
  readonly own: readonly Action[];
  readonly other: readonly Action[];
  readonly leftOut: readonly Intervention[];
};

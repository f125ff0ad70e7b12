/** A lesson's steps as resolved in its run, and the marks for a learner's responses. */
import type { NoteArgs } from '../model/event.ts';
import type { Address, AddressedIntervention } from '../model/intervention.ts';
import type { Parameter } from '../model/scenario.ts';
import type { Nanoseconds } from '../model/time.ts';
import type { BranchEdit } from './branch.ts';
import type { Problem } from './run.ts';

/** A position in a run: after `event` (−1: before the first), where an intervention would have the address `at`. */
export type Place = { readonly event: number; readonly at: Address };

/** The position at which a lesson's moment was found, and the arguments of the moment's note. */
export type FoundMoment = Place & { readonly slots: NoteArgs };

/** Where a task begins, and the interventions that its run has without the learner. */
export type TaskStart = { readonly at: Address; readonly interventions: readonly AddressedIntervention[] };

export type PlannedStep = FoundMoment &
  TaskStart & {
    /** For a question: the moment that reveals the answer, and the indices of the right choices. */
    readonly answer?: FoundMoment & { readonly correct: readonly number[] };
    /** For a task: the interventions that the lesson's own run adds before the next step. */
    readonly solution?: readonly AddressedIntervention[];
    /** For a task: the settings that the learner may change. */
    readonly settings?: readonly Parameter[];
    /** What is wrong with the step, such as a moment that never comes. Such a step counts for no point. */
    readonly problem?: Problem;
  };

/** Where a task's goal is reached, or why it is not. */
export type Verdict = { readonly done: Place } | { readonly done: null; readonly why: Problem };

/** The outcome of a question or a task. `why` says why an attempt does not count. */
export type StepMark = {
  readonly step: number;
  readonly kind: 'question' | 'task';
  readonly outcome: 'passed' | 'failed' | 'skipped';
  readonly why?: Problem;
};

/** The edits that carry out a suggestion, in their order, and the time from which the run is then shown. */
export type PlannedSuggestion = { readonly edits: readonly BranchEdit[]; readonly time: Nanoseconds };

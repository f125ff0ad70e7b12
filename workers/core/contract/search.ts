/** Looking for what breaks a check: by random faults, or in every order of events. */
import type { FaultKind } from '../model/fault.ts';
import type { Allowance } from '../model/scenario.ts';
import type { Nanoseconds } from '../model/time.ts';
import type { OpenRequest } from './open.ts';
import type { Recording } from './recording.ts';
import type { Problem } from './run.ts';

/** What to hunt in, and which kinds of fault may happen. */
export type HuntRequest = Pick<OpenRequest, 'scenario' | 'set' | 'bugs'> & { readonly faults: readonly FaultKind[] };

/** What became of one seed. `events` counts those of its run, up to the violation where there is one. */
export type HuntOutcome = { readonly seed: number; readonly events: number } & (
  | { readonly result: 'fine' }
  | { readonly result: 'violation'; readonly invariant: string; readonly event: number; readonly time: Nanoseconds }
  /** A check ran out of its budget before it could say. */
  | { readonly result: 'unknown'; readonly invariant: string }
  /** The run stopped itself. */
  | { readonly result: 'halted'; readonly problem: Problem }
);

/** What to explore: every order of events in a scenario, and so many faults of each kind. */
export type ExploreRequest = Pick<OpenRequest, 'scenario' | 'set' | 'bugs'> & { readonly allowance: Allowance };

/** How far exploring has come. `depth`: steps to the farthest state; `complete`: there are no others. */
export type Explored = {
  readonly states: number;
  readonly transitions: number;
  readonly depth: number;
  readonly complete: boolean;
  /** The invariants by which every state is judged, and those for states in which nothing more can happen. */
  readonly always: readonly string[];
  readonly eventually: readonly string[];
  /** The fewest steps after which each note can be written. */
  readonly first: { readonly [note: string]: number };
  /** The nearest first. */
  readonly violations: readonly { readonly invariant: string; readonly depth: number }[];
};

/** How a check comes to be violated: the tape ends there, and there its playhead stands. */
export type Counterexample = {
  readonly recording: Recording;
  /** When the check breaks. */
  readonly time: Nanoseconds;
  /** As in `share`. */
  readonly link: string | null;
};

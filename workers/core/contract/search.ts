/** Searches for violations: hunts with random faults, and exploration of every order of events. */
import type { FaultKind } from '../model/fault.ts';
import type { Allowance } from '../model/scenario.ts';
import type { Nanoseconds } from '../model/time.ts';
import type { OpenRequest } from './open.ts';
import type { Recording } from './recording.ts';
import type { Problem } from './run.ts';

/** The scenario of a hunt, and the kinds of fault to inject. */
export type HuntRequest = Pick<OpenRequest, 'scenario' | 'set' | 'bugs'> & { readonly faults: readonly FaultKind[] };

/** The result of one seed. `events` is the number of events run, up to the violation if there is one. */
export type HuntOutcome = { readonly seed: number; readonly events: number } & (
  | { readonly result: 'fine' }
  | { readonly result: 'violation'; readonly invariant: string; readonly event: number; readonly time: Nanoseconds }
  /** An invariant's check exceeded its budget without a verdict. */
  | { readonly result: 'unknown'; readonly invariant: string }
  /** The run halted, for example because a handler threw. */
  | { readonly result: 'halted'; readonly problem: Problem }
);

/** The scenario to explore, and the maximum number of faults of each kind on one path. */
export type ExploreRequest = Pick<OpenRequest, 'scenario' | 'set' | 'bugs'> & { readonly allowance: Allowance };

/**
 * The progress of an exploration. `depth` is the distance of the farthest state; `complete` means that all states were
 * visited.
 */
export type Explored = {
  readonly states: number;
  readonly transitions: number;
  readonly depth: number;
  readonly complete: boolean;
  /** The invariants checked in every state. `eventually` lists those checked in final states. */
  readonly always: readonly string[];
  readonly eventually: readonly string[];
  /** For each note key, the fewest steps after which the note can be written. */
  readonly first: { readonly [note: string]: number };
  /** The violations found, in ascending order of depth. */
  readonly violations: readonly { readonly invariant: string; readonly depth: number }[];
};

/** A run that violates an invariant. The recording ends at the violation, with the playhead there. */
export type Counterexample = {
  readonly recording: Recording;
  /** The time of the violation. */
  readonly time: Nanoseconds;
  /** The recording as a share link; null if the link would be too long. */
  readonly link: string | null;
};

/** The types of the library's arguments and results. Results have the fields that the commands print with `--json`. */
import type { JudgedExpectation } from '../core/model/expectation.ts';
import type { WorkSummary } from '../core/model/headline.ts';
import type { TapeEvent } from '../core/model/event.ts';
import type { Undecided, Violation } from '../core/model/invariant.ts';
import type { ProtocolDefinition } from '../protocols/algorithms/own/interface.ts';

/** A protocol of `netsplit/protocols`. Its code is loaded when it is run. */
export type BuiltinProtocol = { readonly builtin: string };

// oxlint-disable-next-line typescript/no-explicit-any -- handlers take and send messages, so no other type fits all
export type Runnable<State> = ProtocolDefinition<State, any, any> | BuiltinProtocol;

/** The keys of a short scenario (`nodes`, `links`, `regions`, `events`, `until`, `seed`, `bugs`), and the protocol's settings. */
export type Options = {
  readonly nodes?: number | readonly string[] | { readonly [prefix: string]: number };
  readonly seed?: number;
  readonly until?: string;
  readonly clients?: number | { readonly [setting: string]: unknown };
  readonly links?: unknown;
  readonly regions?: unknown;
  readonly events?: readonly unknown[];
  readonly workload?: readonly unknown[];
  readonly bugs?: readonly string[];
  readonly set?: { readonly [setting: string]: unknown };
};

export type Warning = { readonly code: string; readonly text: string };

export type RunResult<State> = {
  readonly scenario: string;
  readonly seed: number;
  readonly events: number;
  /** The virtual time in nanoseconds. */
  readonly time: number;
  readonly digest: string;
  readonly violations: readonly Violation[];
  readonly losses: readonly Violation[];
  /** The checks without a verdict. */
  readonly unknown: readonly Undecided[];
  /** For each `sometimes`, the time at which it was first reached, or null. */
  readonly sometimes: { readonly [name: string]: number | null };
  readonly headline: WorkSummary;
  /**
   * The outages. `to` is null while an outage continues, and `after` is the id of the intervention before the outage.
   */
  readonly outages: readonly {
    readonly from: number;
    readonly to: number | null;
    readonly failed: number;
    readonly late: number;
    readonly overdue: number;
    readonly after: string | null;
  }[];
  readonly expectations: readonly JudgedExpectation[];
  readonly groups: { readonly [name: string]: WorkSummary };
  readonly metrics: { readonly [name: string]: number | null };
  readonly drops: { readonly [reason: string]: number };
  readonly warnings: readonly Warning[];
  /** The last state of each node that is up. */
  readonly states: { readonly [node: string]: State };
};

/** A run under a test's control. A mistake in the algorithm throws one sentence. */
export interface Simulation<State> {
  /** The virtual time in nanoseconds. */
  readonly now: number;
  /** The state of each node that is up. */
  readonly states: RunResult<State>['states'];
  readonly violations: readonly Violation[];
  /** Computes one event. @returns null where nothing more will happen */
  step(): TapeEvent | null;
  /** @param duration such as `'500ms'` */
  runFor(duration: string): void;
  /** @returns false where the condition has not come true within the scenario's length */
  runUntil(isReached: (states: RunResult<State>['states']) => unknown): boolean;
  /**
   * Applies an intervention now, written like an entry of a short scenario's `events`: `{ crash: 'n1' }`, `{ partition:
   * ['n1', 'n2'] }`.
   */
  inject(event: object): void;
  /** Runs to the end. After an injection, the scenario's length counts from now. */
  finish(): RunResult<State>;
}

/** The seeds to run: a count (seeds 1 to that number), or a range such as `'101..200'`. */
export type Seeds = number | `${number}..${number}`;

export type HuntOptions = Options & {
  readonly seeds?: Seeds;
  readonly faults?: readonly string[];
  readonly shrink?: boolean;
  /** The budget of one seed for runs with targeted faults, in thousands of events. Default: 10. */
  readonly effort?: number;
};

export type HuntResult = {
  readonly scenario: string;
  readonly faults: readonly string[];
  readonly tried: number;
  readonly fine: number;
  readonly violations: readonly {
    readonly seed: number;
    readonly invariant: string;
    readonly event: number;
    readonly time: number;
    /** The message that the failed check returned. */
    readonly reason?: string;
  }[];
  readonly unknown: readonly ({ readonly seed: number } & Undecided)[];
  /** For each `sometimes`, the number of seeds that have reached it. */
  readonly sometimes?: { readonly [name: string]: number };
  /** The faults and steps of `recording` that lead to the failure, and the nodes' last states. */
  readonly story: readonly {
    readonly event: number;
    readonly time: number;
    readonly kind: 'fault' | 'step' | 'state' | 'violation';
    readonly text: string;
  }[];
  readonly halted: readonly {
    readonly seed: number;
    readonly problem: string;
    readonly args: unknown;
    readonly text: string;
  }[];
  /** The failure with the lowest seed. */
  readonly recording: {
    readonly seed: number;
    readonly events: number;
    readonly interventions: readonly unknown[];
  } | null;
  readonly warnings: readonly Warning[];
};

export type ExploreOptions = Options & {
  readonly losses?: number;
  readonly duplicates?: number | 'any';
  readonly crashes?: number;
  readonly states?: number;
  readonly depth?: number;
};

export type ExploreResult = {
  readonly scenario: string;
  readonly states: number;
  readonly transitions: number;
  readonly depth: number;
  /** Whether every order was explored. If not, `gaps` and `warnings` say why. */
  readonly complete: boolean;
  readonly gaps: readonly ('limit' | 'random' | 'clock')[];
  readonly sometimes: { readonly [name: string]: number | null };
  readonly violations: readonly {
    readonly invariant: string;
    readonly depth: number;
    readonly args: Violation['args'];
    readonly steps: readonly unknown[];
  }[];
  readonly warnings: readonly Warning[];
};

export type SweepOptions = Options & {
  /** One or two settings, each with a list or a range: `{ nodes: [3, 5], 'links.loss': '0%..10%:2%' }`. */
  readonly vary: { readonly [setting: string]: string | readonly (string | number | boolean)[] };
  readonly seeds?: Seeds;
  readonly warmUp?: string;
};

export type SweepResult = {
  readonly scenario: string;
  readonly points: readonly {
    readonly settings: { readonly [setting: string]: unknown };
    readonly metrics: {
      readonly [name: string]: {
        readonly mean: number | null;
        readonly median: number | null;
        readonly min: number | null;
        readonly max: number | null;
      } | null;
    };
    readonly runs: number;
    readonly unsteady: number;
  }[];
  readonly runs: readonly {
    readonly seed: number;
    readonly violation: string | null;
    readonly halted: string | null;
  }[];
  readonly warnings: readonly Warning[];
};

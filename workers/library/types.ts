/** The types of the library's arguments and results. Results have the fields that the commands print with `--json`. */
import type { JudgedExpectation } from '../core/model/expectation.ts';
import type { WorkSummary } from '../core/model/headline.ts';
import type { TapeEvent } from '../core/model/event.ts';
import type { Undecided, Violation } from '../core/model/invariant.ts';
import type { ProtocolDefinition } from '../protocols/algorithms/own/interface.ts';

/** A built-in protocol, as exported by `netsplit/protocols`. Its code is loaded when it is first run. */
export type BuiltinProtocol = { readonly builtin: string };

// oxlint-disable-next-line typescript/no-explicit-any -- handlers take and send messages, so no other type fits all
export type Runnable<State> = ProtocolDefinition<State, any, any> | BuiltinProtocol;

/**
 * What to simulate. `set` holds the protocol's settings; the other keys mean the same as in a short-form scenario file.
 * Example: `{ nodes: 5, seed: 7, until: '10s' }`.
 */
export type Options = {
  readonly nodes?: number | readonly string[] | { readonly [prefix: string]: number };
  readonly seed?: number;
  readonly until?: string;
  readonly clients?: number | { readonly [setting: string]: unknown };
  readonly links?: unknown;
  readonly regions?: unknown;
  readonly events?: readonly unknown[];
  readonly workload?: readonly unknown[];
  readonly expect?: readonly string[];
  readonly bugs?: readonly string[];
  readonly set?: { readonly [setting: string]: unknown };
};

export type RunOptions = Options & {
  /** False saves the time of hashing every event. */
  readonly digest?: boolean;
};

export type Warning = { readonly code: string; readonly text: string };

export type RunResult<State> = {
  readonly scenario: string;
  readonly seed: number;
  readonly events: number;
  /** The simulated time at the end of the run, in nanoseconds. */
  readonly time: number;
  /** A hash of all events; empty with the option `digest: false`. */
  readonly digest: string;
  readonly violations: readonly Violation[];
  /** Violations of invariants that the system does not promise to keep with its current settings. */
  readonly losses: readonly Violation[];
  /** The checks that could be judged neither as passed nor as violated. */
  readonly unknown: readonly Undecided[];
  /**
   * For each `sometimes` check (a condition that should hold at least once), the simulated time at which it first held;
   * null if it never did.
   */
  readonly sometimes: { readonly [name: string]: number | null };
  readonly headline: WorkSummary;
  /**
   * The periods in which requests failed, were late or stayed unanswered. Times are in nanoseconds; `to` is null if the
   * outage lasts to the end. `after` is the id of the intervention that preceded the outage.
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
  /** The protocol's final state on each node that is up, by node id. */
  readonly states: { readonly [node: string]: State };
};

/**
 * A simulation that a test advances step by step. An error in the protocol's code is thrown with a one-sentence
 * message.
 */
export interface Simulation<State> {
  /** The current simulated time, in nanoseconds. */
  readonly now: number;
  /** The protocol's current state on each node that is up, by node id. */
  readonly states: RunResult<State>['states'];
  readonly violations: readonly Violation[];
  /**
   * Simulates the next event.
   * @returns that event; null if no event is left
   */
  step(): TapeEvent | null;
  /**
   * Advances the simulated time.
   * @param duration a time with its unit, such as `'500ms'`
   */
  runFor(duration: string): void;
  /**
   * Simulates until `isReached` returns a truthy value for the nodes' states.
   * @returns false if the events ran out, or the scenario's duration (counted from now) passed first
   */
  runUntil(isReached: (states: RunResult<State>['states']) => unknown): boolean;
  /**
   * Applies a fault or a request now. `event` is written like an entry of `events` in a scenario file.
   * Examples: `{ crash: 'n1' }`, `{ partition: ['n1', 'n2'] }`.
   */
  inject(event: object): void;
  /** Simulates to the end, and returns the result. If `inject` was used, the scenario's duration counts from now. */
  finish(): RunResult<State>;
}

/** The seeds to run: a count (seeds 1 to that number), or a range such as `'101..200'`. */
export type Seeds = number | `${number}..${number}`;

export type HuntOptions = Options & {
  readonly seeds?: Seeds;
  readonly faults?: readonly string[];
  /** Whether to shrink the failure in `recording` to fewer faults and events. Default: false. */
  readonly shrink?: boolean;
  /**
   * The budget per seed for extra runs with faults aimed at particular protocol steps, in thousands of events. One seed
   * in five has 10 or 50 times as much. Default: 10.
   */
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
  /** For each `sometimes` check (a condition that should hold at least once), the number of seeds in which it held. */
  readonly sometimes?: { readonly [name: string]: number };
  /** The failure in `recording` as readable lines: the faults and steps that lead to it, and the nodes' last states. */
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
  /** A replayable recording of the failure with the lowest seed; null if no seed failed. */
  readonly recording: {
    readonly seed: number;
    readonly events: number;
    readonly interventions: readonly unknown[];
  } | null;
  readonly warnings: readonly Warning[];
};

export type ExploreOptions = Options & {
  /** How many messages may be lost on one path. Default: what the scenario allows, or 0. */
  readonly losses?: number;
  /** How many messages may arrive twice; with `'any'`, each may arrive any number of times. */
  readonly duplicates?: number | 'any';
  readonly crashes?: number;
  /** The search stops after this many states. Default: 1,000,000. */
  readonly states?: number;
  readonly depth?: number;
};

export type ExploreResult = {
  readonly scenario: string;
  readonly states: number;
  readonly transitions: number;
  readonly depth: number;
  /** Whether every order of events was explored. If not, `gaps` and `warnings` say why. */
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
  /**
   * The one or two settings to vary, each with a list of values or a range `FROM..TO:STEP`.
   * Example: `{ nodes: [3, 5], 'links.loss': '0%..10%:2%' }`.
   */
  readonly vary: { readonly [setting: string]: string | readonly (string | number | boolean)[] };
  readonly seeds?: Seeds;
  /**
   * The warm-up period that is excluded from each run's metrics: a percentage such as `'10%'` (the default), or a
   * duration such as `'2s'`.
   */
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
    /** The expectations that the run misses, or that cannot be judged. */
    readonly missed?: readonly string[];
    readonly violation: string | null;
    readonly halted: string | null;
  }[];
  readonly warnings: readonly Warning[];
};

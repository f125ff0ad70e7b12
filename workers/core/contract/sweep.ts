/** Sweeps: runs of one scenario over the values of one or two settings, and over seeds. */
import type { JudgedExpectation } from '../model/expectation.ts';
import type { HeadlineUnit } from '../model/headline.ts';
import type { InEachLanguage } from '../model/presentation/language.ts';
import type { Prediction } from '../model/prediction.ts';
import type { Parameter } from '../model/scenario.ts';
import type { Nanoseconds } from '../model/time.ts';
import type { Start } from '../model/trials.ts';
import type { Json, JsonObject } from '../util/json.ts';
import type { RunRecord } from './effect.ts';
import type { OpenRequest } from './open.ts';

/** A setting, and its values as they are typed: `a,b,c` or `FROM..TO:STEP`. */
export type Varied = { readonly name: string; readonly values: string };

/**
 * One axis of a sweep: a setting and its values. `label` is a value in the syntax of `--set`. `set` is present if a
 * value expands to several settings, and lists those settings.
 */
export type SweepAxis = {
  readonly name: string;
  readonly values: readonly { readonly value: Json; readonly label: string; readonly set?: JsonObject }[];
};

/** The warm-up that is excluded from a run's statistics: a fraction of its messages or requests, or a duration. */
export type WarmUp = { readonly share: number } | { readonly time: Nanoseconds };

/**
 * How each run of a sweep is measured. Without `until`, a run ends at the scenario's end time or when it goes quiet.
 */
export type SweepMethod = {
  readonly until: Nanoseconds | null;
  readonly warmUp: WarmUp;
  /** The metrics to collect besides delay, throughput and reliability. Default: all. */
  readonly metrics?: readonly string[];
  /** The run is part of a search for capacity. Without `until` it chooses its own length. */
  readonly isOfCapacity?: boolean;
  /** The load stays at its peak, and the system starts like this. */
  readonly start?: Start;
  /** A pilot gives an estimate of the load. A short run judges the expectations at a load that is known to leave room. */
  readonly length?: 'pilot' | 'short';
  /** The run is compared with another, so each group's work is recorded. */
  readonly isCompared?: boolean;
  /** The run of this seed brings in further seeds for an expectation that has too few requests. */
  readonly firstSeed?: number;
  /** The run is part of a search for a limit. There too few requests decide nothing, not even a miss. */
  readonly isOfLimit?: boolean;
};

/** The inputs of the page's sweep form, as typed. An empty `until` means the scenario's own end time. */
export type SweepRequest = Pick<OpenRequest, 'scenario'> & {
  readonly vary: readonly Varied[];
  readonly seeds: number;
  readonly until: string;
  readonly warmUp: string;
  /** Assertions such as `reliability >= 99.9%`, which replace those in the scenario. */
  readonly expect?: readonly string[];
};

export type SweepPlan = SweepMethod & { readonly axes: readonly SweepAxis[] };

/** A setting that a sweep can vary, with suggested values. */
export type Variable = { readonly parameter: Parameter; readonly suggested: string };

/** The bad requests of a run, and how many an expectation allows. For a mean delay, both are in units of its bound. */
export type ErrorBudget = { readonly used: number; readonly allowed: number };

export type Measurement = {
  /**
   * The run's metrics, by name. Delay, throughput and reliability exclude the warm-up; all others cover the whole run.
   */
  readonly metrics: { readonly [name: string]: number | null };
  /**
   * Whether the delay had settled after the warm-up; in a search for capacity, whether the system kept up. Null where
   * there were too few messages or requests to tell.
   */
  readonly steady: boolean | null;
  /**
   * The scenario's assertions, such as `reliability >= 99.9%`, that failed in this run. Absent if the scenario has
   * none.
   */
  readonly missed?: readonly string[];
  /** The verdicts for which further seeds have run. */
  readonly pooled?: readonly JudgedExpectation[];
  /** What the run has left unchecked, in English sentences. */
  readonly gaps?: readonly string[];
  /** For a system of services: the place at which most requests failed, with that count in words; or else its limit. */
  readonly bottleneck?: string;
  readonly cause?: InEachLanguage;
  /** In a search for capacity: the busiest component's load as a fraction of its capacity, and the run's end. */
  readonly capacity?: {
    readonly load: number;
    readonly until: Nanoseconds;
    readonly unit: HeadlineUnit;
    /** That component, if the load was steady and the run chose its length. */
    readonly busiest?: string;
    /** What saturates first. */
    readonly limit?: string;
    /** That part, or those at the ends of that link. */
    readonly limitParts?: readonly string[];
    /** A queue was growing. */
    readonly isBehind?: boolean;
    /** Caches were filled, or autoscalers set to their maximum. */
    readonly isWarmed?: boolean;
  };
  /** In a search for a limit: the error budget of each expectation that has one, over so many seeds and events. */
  readonly sample?: {
    readonly budgets: { readonly [expectation: string]: ErrorBudget };
    readonly seeds: number;
    readonly events: number;
  };
  /** In a comparison: what became of each group's work. */
  readonly work?: RunRecord;
  /** The first invariant that was violated. */
  readonly violation: string | null;
  /** The reason if the run aborted, for example because a handler threw. An aborted run has no metrics. */
  readonly halted: string | null;
};

/** One run of a sweep. `point` is the index of its combination of values; the first setting varies fastest. */
export type SweepRun = Measurement & { readonly point: number; readonly seed: number };

/**
 * The result of searching for the highest or lowest value of a setting at which the scenario's assertions still hold.
 * `value` is that limit; null if they hold at no value tried. `beyond` is the nearest failing value, with the failed
 * assertions and the limit there. With a `cause`, `bottleneck` is the place of that instead.
 */
export type Limit = {
  readonly name: string;
  /**
   * The limit is a maximum, as for a request rate: the expectations hold below it. False for a minimum, as for a number
   * of servers.
   */
  readonly isHighest: boolean;
  readonly value: number | null;
  readonly label: string | null;
  /** The throughput with the setting at `value`: the median over all seeds. */
  readonly throughputPerS: number | null;
  /** That throughput to two digits, if the setting is the load and a limit was found. */
  readonly requestsPerS?: number;
  /** The 90% confidence interval of a limit that was fitted over all runs. A single run at `value` may then miss. */
  readonly interval?: { readonly low: number; readonly high: number };
  /** Whether that load also holds from empty caches and the first instances. Absent without a cache or an autoscaler. */
  readonly startsCold?: boolean;
  readonly isWarmed?: boolean;
  /** Even further seeds had too few requests to judge the expectations at `value`. */
  readonly isIncomplete?: true;
  /** There is no `value`, since an imported system still has its default times of work. */
  readonly restsOnDefaults?: true;
  /** There is no `value`, and the search has ended because four times this count did no better. */
  readonly helpsUpTo?: number;
  readonly beyond: {
    readonly value: number;
    readonly label: string;
    readonly missed: readonly string[];
    readonly bottleneck: string | null;
    readonly cause?: InEachLanguage;
  } | null;
  /**
   * An uncertainty range for the limit, if the model's worker counts were guessed from recorded traffic. The limit is
   * recomputed with the minimum possible number of workers, and with twice the guess.
   */
  readonly band?: { readonly fewest: BandEdge; readonly twice: BandEdge };
  /** For a model fitted to a recording: the first known limit to saturate, and the unknown limits at this load. */
  readonly prediction?: Prediction;
};

export type BandEdge = Limit & { readonly set: JsonObject };

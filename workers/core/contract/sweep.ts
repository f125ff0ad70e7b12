/** Sweeps: runs of one scenario over the values of one or two settings, and over seeds. */
import type { Parameter } from '../model/scenario.ts';
import type { Nanoseconds } from '../model/time.ts';
import type { Json, JsonObject } from '../util/json.ts';
import type { OpenRequest } from './open.ts';

/** A setting, and its values as they are typed: `a,b,c` or `FROM..TO:STEP`. */
export type Varied = { readonly name: string; readonly values: string };

/** The values of a varied setting. `label` is the value as `--set` takes it. `set`: the settings that a value stands for, if it is more than one. */
export type SweepAxis = {
  readonly name: string;
  readonly values: readonly { readonly value: Json; readonly label: string; readonly set?: JsonObject }[];
};

/** The warm-up that a run's figures leave out: a share of its messages or requests, or a time. */
export type WarmUp = { readonly share: number } | { readonly time: Nanoseconds };

/** How each run is measured. Without `until`, a run ends at the scenario's horizon or at quiescence. */
export type SweepMethod = {
  readonly until: Nanoseconds | null;
  readonly warmUp: WarmUp;
  /** The metrics that are read besides the headline's figures; default: all. */
  readonly metrics?: readonly string[];
};

/** A sweep as it is typed on the page; an empty `until` is the scenario's own end. */
export type SweepRequest = Pick<OpenRequest, 'scenario'> & {
  readonly vary: readonly Varied[];
  readonly seeds: number;
  readonly until: string;
  readonly warmUp: string;
  /** Expectations that replace the scenario's own. */
  readonly expect?: readonly string[];
};

export type SweepPlan = SweepMethod & { readonly axes: readonly SweepAxis[] };

/** A setting that a sweep can vary, with suggested values. */
export type Variable = { readonly parameter: Parameter; readonly suggested: string };

export type Measurement = {
  /** The figures of the headline without the warm-up, and the metrics of the whole run. */
  readonly metrics: { readonly [name: string]: number | null };
  /** Whether the delay had settled after the warm-up; null where there were too few messages or requests to tell. */
  readonly steady: boolean | null;
  /** The scenario's expectations that the run has missed, if it has any. */
  readonly missed?: readonly string[];
  /** For a system of parts: the part at which requests wait or are refused at the end. */
  readonly bottleneck?: string;
  /** The first invariant that was violated. */
  readonly violation: string | null;
  /** Why the run stopped itself. Such a run has no metrics. */
  readonly halted: string | null;
};

/** One run of a sweep. `point` counts the combinations of values, those of the first setting fastest. */
export type SweepRun = Measurement & { readonly point: number; readonly seed: number };

/**
 * The result of a search for a setting's limit. `value` is the last value at which the expectations hold; null if they
 * hold at no value tried. `beyond` is the nearest failing value, with the missed expectations and the bottleneck there.
 */
export type Limit = {
  readonly name: string;
  /** The limit is a maximum: lower values put less load on the system, as with a request rate. */
  readonly isHighest: boolean;
  readonly value: number | null;
  readonly label: string | null;
  /** The median of the seeds at `value`. */
  readonly throughputPerS: number | null;
  readonly beyond: {
    readonly value: number;
    readonly label: string;
    readonly missed: readonly string[];
    readonly bottleneck: string | null;
  } | null;
  /**
   * For a model whose numbers of workers were guessed from a recording: the limit with the fewest possible workers, and
   * with twice the guessed number.
   */
  readonly band?: { readonly fewest: BandEdge; readonly twice: BandEdge };
};

export type BandEdge = Limit & { readonly set: JsonObject };

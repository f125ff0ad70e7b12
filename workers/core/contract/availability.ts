/** Availability: what each stated failure costs is measured by trials, and weighed by how often it happens. */
import type { AddressedIntervention, Intervention } from '../model/intervention.ts';
import type { InEachLanguage } from '../model/presentation/language.ts';
import type { Scenario } from '../model/scenario.ts';
import type { StatedFailure } from '../model/stated-failures.ts';
import type { Nanoseconds } from '../model/time.ts';
import type { WorkGroup } from './effect.ts';
import type { Failure, TrialTerms } from './weak-spots.ts';

/** One thing that fails by itself: an instance, a region, or whatever an event names. */
export type FailingTarget = {
  readonly name: string;
  /** The actions of the failure, each with its time from the start. Only a deploy has several stages. */
  readonly stages: readonly (readonly [after: Nanoseconds, actions: readonly Intervention[]])[];
  readonly repair: readonly Intervention[];
};

/** The equivalent targets of one stated failure, which share their trials. */
export type FailureClass = {
  /** The index in the scenario's `failures`. */
  readonly stated: number;
  readonly targets: readonly FailingTarget[];
  /** The nearest failure of the search for weak spots, which knows the design's timers and remedies for it. */
  readonly failure: Failure;
  /** The region in which the targets run. */
  readonly region: string | null;
  /** The part that is deployed by a rolling update, for which the scenario needs spare nodes. */
  readonly updated?: string;
  /** The parts that can stand in for the failed ones, those included. */
  readonly backups: readonly string[];
  /** When the design has reacted, as far as weak spots wait for it. */
  readonly reactedS: number;
  /** The design's timers that are later. */
  readonly timersS: readonly number[];
  /** The times to live of the caches that hide the failure. Their entries expire one by one, from its start on. */
  readonly ttlsS: readonly number[];
  /** The stated limit on the messages that pile up meanwhile; 0 if there is none. */
  readonly backlogMax: number;
};

export type AvailabilityPlan = {
  readonly terms: TrialTerms;
  readonly atStart: readonly AddressedIntervention[];
  /** Empty if the run has an outage without any failure. */
  readonly classes: readonly FailureClass[];
};

/** Some targets fail together for a time. Without any it is the healthy run. */
export type AvailabilityTrial = {
  /** Ascending indices of classes; one stands here once for each of its targets that fails. */
  readonly classes: readonly number[];
  /** Null for the healthy run and for a deploy. */
  readonly forS: number | null;
  /** The seed of all draws after the run has settled. */
  readonly seed: number;
  /** Repeated trials begin at different phases of the design's timers. */
  readonly repeat: number;
};

/** Units that have ended or are overdue, and those of them that are not on time, in so many seconds. */
export type Tally = { readonly seconds: number; readonly judged: number; readonly bad: number };

/** One group in one trial. Without a name it is all clients together. */
export type GroupSample = {
  readonly group: Pick<WorkGroup, 'name' | 'kind' | 'unit'>;
  /** From the start of the failure, after each second. */
  readonly totals: readonly Tally[];
  /** From the repair on. */
  readonly recovery: Tally;
  /** Where a backlog grows: the recovery from a repair at `steadyFromS`. */
  readonly earlierRecovery?: Tally;
};

export type TrialSample = {
  readonly groups: readonly GroupSample[];
  /** The index in `totals` from which harm grows in a straight line; null if the trial was as long as the failure. */
  readonly steadyFromS: number | null;
  /** A timer or a limit that the failure reaches, and the trial did not. */
  readonly unreachedS: number | null;
  /** The seconds of the failure for which that may change the harm. */
  readonly unknownS: number;
  readonly hasRecovered: boolean;
};

/** The share of the work that is on time, with an interval of about 95%. */
export type AvailabilityFigure = {
  readonly availability: number;
  readonly low: number;
  readonly high: number;
  readonly badMinutesPerMonth: number;
};

export type FailureCost = Pick<StatedFailure, 'fault' | 'target' | 'everyS' | 'forS'> & {
  /** The index in the scenario's `failures`. */
  readonly index: number;
  /** Whether each of several instances fails by itself. */
  readonly isOfEach: boolean;
  readonly isRegion: boolean;
  /** With its share of the times at which several things fail at once. */
  readonly badMinutesPerMonth: number;
};

export type GroupAvailability = AvailabilityFigure & {
  readonly group: GroupSample['group'];
  /** The bad minutes without any failure. With those of `failures` they add up to the whole. */
  readonly healthyBadMinutesPerMonth: number;
  /** The worst first. */
  readonly failures: readonly FailureCost[];
  /** The share of the work about which the trials say nothing. `low` counts it as bad. */
  readonly unknown: number;
};

/** What the trials have left open. `failures` are indices in the scenario's list. */
export type AvailabilityGap =
  | { readonly kind: 'outage' }
  | { readonly kind: 'no-recovery'; readonly failures: readonly number[] }
  | { readonly kind: 'unreached'; readonly failures: readonly number[]; readonly afterS: number };

export type Availability = {
  /** All clients together come first. */
  readonly groups: readonly GroupAvailability[];
  readonly gaps: readonly AvailabilityGap[];
  /** The number of combinations of failures that were tried. */
  readonly combinations: number;
  /** The share of the time in which a combination holds that was not tried. */
  readonly untried: number;
  readonly isAtPeak: boolean;
};

/** A changed design that may cost fewer minutes. */
export type DesignChange = {
  readonly title: InEachLanguage;
  /** What the change costs or assumes; may be empty. */
  readonly note: InEachLanguage;
  /** `NAME=VALUE`, as `--set` takes them. */
  readonly set: readonly string[];
  readonly scenario: Scenario;
  /** The lines in which its file differs from the user's. */
  readonly diff: readonly string[];
};

export type AvailabilityFix = DesignChange & { readonly result: Availability };

/** `fixes` is there if they were sought. */
export type AvailabilityReport = { readonly result: Availability; readonly fixes?: readonly AvailabilityFix[] };

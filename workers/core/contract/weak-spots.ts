/** Weak spots: each single failure is tried on the settled run, and compared with the run without it. */
import type { ConditionPeriod } from '../model/condition.ts';
import type { HeadlineUnit } from '../model/headline.ts';
import type { AddressedIntervention } from '../model/intervention.ts';
import type { Nanoseconds } from '../model/time.ts';
import type { outageStates } from '../model/work/state.ts';
import type { SingleFault } from '../model/fault.ts';
import type { InEachLanguage } from '../model/presentation/language.ts';
import type { AvailabilityReport } from './availability.ts';
import type { Finding, RunRecord } from './effect.ts';
import type { Limit, SweepRun } from './sweep.ts';

/** Without `duration`, the design decides. Beside it, `lengths` has the failures that last longer. */
export type WeakSpotMethod = {
  readonly faults: readonly SingleFault[];
  readonly duration?: Nanoseconds;
  readonly lengths?: readonly Pick<FailureTrial, 'failure' | 'duration'>[];
};

/** One fault at one target. */
export type Failure = {
  /** The failure's id, the same for every seed, even if another node is the leader. */
  readonly id: string;
  readonly fault: SingleFault;
  readonly kind: 'node' | 'leader' | 'link' | 'region' | 'part';
  /** The id of the node or link, or the name of the region or part. */
  readonly target: string;
  /** The target's display name. */
  readonly name: string;
  /** The ids of equivalent nodes or links, which are not tried separately. */
  readonly alike: readonly string[];
  /** In a system: the target's part, or the parts at the ends of a link, the caller first. */
  readonly parts: readonly string[];
  /** The scenario lists it under `accept`, so it fails no check. */
  readonly accepted: boolean;
};

/** The results of the run without any failure. */
export type Baseline = {
  /** The unit that is counted. `time`: a cluster with too few writes is judged by the length of its outages. */
  readonly unit: HeadlineUnit | 'time';
  /** When each failure begins, and how long it lasts unless its spot says otherwise. */
  readonly fromMs: number;
  readonly forMs: number;
  /** The number of units of work offered during that time, and their p99 delay. */
  readonly offered: number;
  readonly delayP99Ms: number | null;
  /** The scenario's load would end after a number of requests, and was extended. */
  readonly isLoadExtended: boolean;
  /** The run starts at its peak load, with filled caches and with autoscalers at their size. */
  readonly isWarmed: boolean;
  /** The number of the scenario's own events that are left out: all after 0 s. */
  readonly eventsLeftOut: number;
  /** Set if the run has an outage by itself. No failure is tried then. */
  readonly outage: { readonly state: (typeof outageStates)[number]; readonly bottleneck: string | null } | null;
  readonly missed: readonly string[];
};

/** The data that all trials of one seed share. */
export type TrialTerms = {
  readonly baseline: Baseline;
  /** The work during the time of the failure, in the run without any. */
  readonly work: RunRecord;
  readonly writesRepeated: number;
  readonly writesUnpublished: number;
  readonly conditions: readonly ConditionPeriod[];
  /** The work of a design that this one is compared with, for its deadlines. */
  readonly otherWork?: RunRecord;
  /** The longest time that a unit may wait before it is overdue. */
  readonly deadline: Nanoseconds;
};

/** A failure, and all interventions of the run that tries it. */
export type FailureTrial = {
  readonly failure: Failure;
  /** An outage is watched only for as long as that adds to its harm. */
  readonly isBrief?: boolean;
  readonly interventions: readonly AddressedIntervention[];
  readonly duration: Nanoseconds;
  /** For a longer trial: the interventions of the same failure at the usual length. */
  readonly shortInterventions?: readonly AddressedIntervention[];
  /** It only gives a first result, which a longer trial replaces. */
  readonly isPreliminary?: true;
  /** Whether enough traffic reaches the target for a failure to show. */
  readonly isReached: boolean;
  /** The time that the design takes to react, if the failure is over before. */
  readonly reactsAfterMs?: number;
  /** The part that is deployed by a rolling update, for which the scenario needs spare nodes. */
  readonly updated?: string;
};

export type WeakSpotPlan = {
  readonly terms: TrialTerms;
  readonly trials: readonly FailureTrial[];
  /** An estimate, from the run without a failure. */
  readonly eventsPerTrial: number;
};

/** A condition, a counter or a setting, as a phrase. `kind` is the condition's, or a name such as `no-timeout`. */
export type Statement = { readonly kind: string; readonly part: string; readonly text: InEachLanguage };

/** What a trial shows beside its harm. */
export type Cause = {
  /** All `statements`, as sentences. */
  readonly text: InEachLanguage;
  /** The conditions that the run without the failure lacks come first. The results of 1.2.0 lack this. */
  readonly statements?: readonly Statement[];
  /** Two or three words for the end of the path, such as `no timeout`. */
  readonly label: InEachLanguage;
  /** That of the first statement. The results of 1.1.0 lack it. */
  readonly kind?: string;
  /** The parts from those who suffer to where their requests wait or fail. */
  readonly path: readonly string[];
  /** The part at which requests queue, and how many times more it gets than it serves. */
  readonly overload: { readonly part: string; readonly factor: number } | null;
  /** A time at which a request or message has failed, where most have. */
  readonly failedAt?: Nanoseconds;
};

/** A change of the design, and what the failure does with it. */
export type Fix = Pick<Spot, 'failedShare' | 'recoversAfterMs' | 'writesRepeated' | 'writesUnpublished'> & {
  /** `title` in English. */
  readonly text: string;
  readonly title: InEachLanguage;
  /** What the change costs or assumes, or why it is not offered; may be empty. */
  readonly note: InEachLanguage;
  /** `NAME=VALUE`, as `--set` takes them. */
  readonly set: readonly string[];
  /** The share of the work that is lost for good, without and with the change. */
  readonly lostShares: readonly [before: number, after: number];
  readonly findings?: Spot['findings'];
};

/** The changes that were tried against one failure. */
export type Fixes = {
  /** Those that help and have passed every check, the best first, each with the changed file and its changed lines. */
  readonly fixes: readonly (Fix & { readonly design: string; readonly diff: readonly string[] })[];
  /** `harms`: it helps here, but not with another seed, or it harms the healthy run or another failure. */
  readonly rejected: readonly (Fix & { readonly verdict: 'worse' | 'no-help' | 'harms' })[];
};

/** The share that an expectation is about, during a failure: its `value` in `count` units of so many `seeds`. */
export type ExpectedShare = {
  readonly text: string;
  readonly unit: HeadlineUnit;
  readonly value: number;
  readonly count: number;
  readonly needed: number;
  readonly seeds: number;
};

export type Spot = Failure & {
  /** Null without harm, and where there is nothing to state. `reason` is its text in English. */
  readonly cause: Cause | null;
  readonly reason: string | null;
  /** For each kind and part, the trial's longest condition, even if the run without the failure has it too. */
  readonly conditions?: readonly (Pick<ConditionPeriod, 'kind' | 'part' | 'settings' | 'from' | 'to'> & {
    readonly text: string;
  })[];
  /** Where a harmful failure hits several parts: the units that each part's share of it harms, the worst first. */
  readonly alone?: readonly { readonly target: string; readonly harmed: number }[];
  /** How long each share lasts: the usual length, if the harm of the whole shows by then. */
  readonly aloneForMs?: number;
  /** Only during a search: a longer trial will replace this result. */
  readonly isPreliminary?: true;
  /** Only after a search for fixes. */
  readonly fixes?: Fixes['fixes'];
  readonly rejected?: Fixes['rejected'];
  readonly seed: number;
  /** What the failure does to each group, the weightiest finding first. */
  readonly findings: readonly Finding[];
  /** False if no harm was found, but too little work reached the target or a group, or the failure was too short. */
  readonly tested: boolean;
  /** An instance that the failure leaves almost no spare capacity. */
  readonly saturated?: string;
  /** How long the failure lasts. The results of 1.1.0 lack this and the next five. */
  readonly forMs?: number;
  readonly reactsAfterMs?: number;
  /** The units of the most harmed group that fail or are late beyond its usual share, up to `untilMs`. */
  readonly harmed?: number;
  /** The messages that a consumer has handled again, in the whole run. */
  readonly handledAgain?: number;
  /** The run is healthy again before the repair. */
  readonly mendsItself?: boolean;
  /** Beyond those of the run without the failure. */
  readonly writesRepeated?: number;
  /** The part whose queue still grows at the repair. */
  readonly growingQueue: string | null;
  /** The parts that have made a write twice. */
  readonly repeatedAt?: readonly string[];
  /** The writes that are stored and never published, beyond the usual ones, and their services. Absent if none. */
  readonly writesUnpublished?: number;
  readonly unpublishedAt?: readonly string[];
  /** The share of the work that is bad because of the failure: of all clients, or of a consumer or async callee if higher. */
  readonly failedShare: number;
  /** That share within the baseline's length, which a failure may exceed. The results of 1.1.0 lack it. */
  readonly earlyShare?: number;
  readonly delayP99Ms: number | null;
  /** By how much the failure raises p99; 0 if the clients have no clear finding. */
  readonly addedDelayMs: number;
  /** Counted from the repair; null if the outage lasts until `untilMs`. */
  readonly recoversAfterMs: number | null;
  readonly untilMs: number;
  /** The length of all outages, and the affected groups. */
  readonly outageMs: number;
  readonly groups: readonly string[];
  /** The expectations that are missed at `untilMs`. */
  readonly missed: readonly string[];
  /** The expectations about a moment, such as `state == healthy`, that are missed before the recovery. */
  readonly missedDuring?: readonly string[];
  /** One of `missed` is met without any failure. */
  readonly breaksExpectation?: boolean;
  readonly shares?: readonly ExpectedShare[];
  /** Most work fails, and the expectations, which are only about delay or throughput, are all met. */
  readonly escapesExpectations?: boolean;
  /** The first invariant that is violated, and the first check that reports lost data. */
  readonly violation: string | null;
  readonly loss: string | null;
  /** The line of a scenario file that reproduces this run. */
  readonly events: string;
};

/** `total` is the number of failures to try; `spots` are those tried so far, the worst first. */
export type WeakSpots = { readonly baseline: Baseline; readonly total: number; readonly spots: readonly Spot[] };

/** How much load a system takes without any failure. */
export type Capacity = {
  readonly limit: Limit;
  /** The expectations that have to hold at the limit. */
  readonly expect: readonly string[];
  /** The runs at each load that was tried, by rising load. */
  readonly loads: readonly { readonly scale: number; readonly runs: readonly SweepRun[] }[];
};

export type ReportRequest = {
  readonly language: keyof InEachLanguage;
  readonly weakSpots: WeakSpots;
  /** Only for a scenario with `failures`. */
  readonly availability?: AvailabilityReport | undefined;
  /** Null unless the scenario is a system of parts. */
  readonly capacity: Capacity | null;
  /** The address of the page in which the report's link opens. */
  readonly page?: string;
  /** The title of a scenario that has none. */
  readonly fileName?: string;
  /** The options with which `netsplit report` reproduces the report from its embedded model. */
  readonly options: readonly string[];
};

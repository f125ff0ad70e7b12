/** The effect of a change: what is recorded of the runs without and with it, and what their comparison finds. */
import type { HeadlineUnit } from '../model/headline.ts';
import type { Histogram } from '../model/histogram.ts';
import type { Nanoseconds } from '../model/time.ts';
import type { OutcomeCounts } from '../model/work/counts.ts';
import type { Outcomes } from '../model/work/measure.ts';

/** Who has the work: those whom the headline counts, an endpoint that they call, or a consumer or async callee behind them. */
export const groupKinds = ['headline', 'endpoint', 'background'] as const;

/** `name` is empty where a protocol does not divide its work. */
export type WorkGroup = {
  readonly name: string;
  readonly kind: (typeof groupKinds)[number];
  readonly unit: HeadlineUnit;
  /** The group is named after where its requests go. */
  readonly isCallee: boolean;
  /** Its failed messages are kept as dead letters. */
  readonly hasDeadLetters?: true;
};

/** What became of some units of work, in a size that does not depend on their number. `delays` has those that are done. */
export type UnitsRecord = Outcomes & {
  /** How long each open unit has waited so far. */
  readonly waiting: Histogram;
  readonly waitingSum: Nanoseconds;
  /** The longest time that any unit has taken, whether it is done, has failed or still waits. */
  readonly longest: Nanoseconds;
  /** The sum of the squared delays. */
  readonly squares: number;
  readonly batches: Batches;
};

/** Sums over batches of successive delays: of their means, the squares, and the squared steps from each to the next. */
export type Batches = {
  readonly count: number;
  readonly sum: number;
  readonly squares: number;
  readonly steps: number;
};

export type GroupRecord = WorkGroup & {
  readonly units: UnitsRecord;
  /** How many units that were lost before the period have turned up in it. */
  readonly turnedUp?: number;
  readonly overdueAfter: Nanoseconds;
  /** Whether the group has an outage at the end of the run. */
  readonly isInOutage: boolean;
};

export type RunRecord = { readonly failedChecks: readonly string[]; readonly groups: readonly GroupRecord[] };

/** One group in one run. `offered` is the sum of the five counts, and `judged` leaves out the pending units. */
export type GroupCounts = OutcomeCounts & {
  readonly offered: number;
  readonly judged: number;
  readonly delayMeanMs: number | null;
};

/**
 * The weightiest first: messages are `lost`; work fails or is late until the end (`lasting`) or for a while
 * (`unserved`); less work is offered (`missing`); it is `slower`; there is too little work to tell (`not-tested`).
 */
export const findingKinds = ['lost', 'lasting', 'unserved', 'missing', 'slower', 'not-tested', 'none'] as const;

export type Finding = {
  readonly kind: (typeof findingKinds)[number];
  readonly group: WorkGroup;
  /** The change of a share, or for `slower` of the mean delay in ms. Below 0 it is an improvement. */
  readonly size: number;
  readonly lateAfterMs: number;
  /** A run ends with a growing queue, whose units are overdue before their deadline. */
  readonly hasBacklog?: true;
  readonly without: GroupCounts;
  readonly with: GroupCounts;
};

/** The checks that fail in only one run weigh more than any finding. Each group has a finding; the weightiest is first. */
export type Effect = {
  readonly broken: readonly string[];
  readonly mended: readonly string[];
  readonly findings: readonly Finding[];
};

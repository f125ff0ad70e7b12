/**
 * The headline is a run's live metrics: delay, throughput, reliability and state. They measure the useful work that a
 * protocol declares, such as requests.
 */
import type { Json } from '../util/json.ts';
import type { TapeEvent } from './event.ts';
import type { WorldView } from './invariant.ts';
import type { Scenario } from './scenario.ts';
import type { Nanoseconds } from './time.ts';
import type { AccountDraft, Agreement, DroppedPacket } from './work/account.ts';
import type { HeadlineFigures, RunOutage, WorkCounts, WorkSummary } from './work/reading.ts';

export type { HeadlineFigures, RunOutage, WorkCounts, WorkSummary };

/** The fields of `headline` in `run --json`, and of each of its `groups`. */
export const summaryFields = [
  'delayMeanMs',
  'delayP50Ms',
  'delayP99Ms',
  'throughputPerS',
  'reliability',
  'offered',
  'done',
  'failed',
  'overdue',
  'pending',
  'state',
] as const;

/**
 * The unit of work that the live metrics count. Each unit has the texts `headline.UNIT.*`. `packets` is the fallback
 * for protocols that declare no work.
 */
export type HeadlineUnit =
  | 'packets'
  | 'probes'
  | 'messages'
  | 'requests'
  | 'entries'
  | 'proposals'
  | 'transactions'
  | 'pieces'
  | 'batches';

/** An event, with the world after it and the packet that it has dropped. */
export type Observed = {
  readonly event: TapeEvent;
  readonly worldView: WorldView;
  readonly dropped: DroppedPacket | null;
};

/** Where a protocol's units of work begin and end. A protocol without a headline is measured by its packets. */
export interface Headline<Memory extends Json = Json> {
  readonly unit: HeadlineUnit;
  /** Whether the scenario has such work. Where it has none, the layer below is measured. Default: always. */
  readonly concerns?: (scenario: Scenario) => boolean;
  /**
   * This work stays in the run's groups and outages even if a higher layer is measured, because users depend on the
   * work directly.
   */
  readonly countsBelow?: true;
  /**
   * The latency of a group's unit of work without any queueing. The default, and the minimum, is a link's round trip.
   */
  readonly needs?: (scenario: Scenario, group: string) => Nanoseconds;
  /**
   * Whether work is served from time 0. Default: time is allowed for elections, connections and subscriptions at the
   * start.
   */
  readonly startsAtOnce?: (scenario: Scenario) => boolean;
  /** Whether a group has no consumer by design, so that its units are never overdue. */
  readonly isUnread?: (scenario: Scenario, group: string) => boolean;
  /**
   * Whether a group only repeats work that other groups count, as an endpoint of a service does. Such a group is left
   * out of totals, health and outages.
   */
  readonly isDetail?: (group: string) => boolean;
  /** The name under which a group is shown. */
  readonly groupName?: (scenario: Scenario, group: string) => string;
  /** The input kinds and note keys of the events that `observe` is given, besides interventions. */
  readonly on: readonly string[];
  readonly initial: Memory;
  /**
   * Counts an event in the account.
   * @returns the next value of the state that the headline keeps between events
   */
  observe(work: AccountDraft, observed: Observed, memory: Memory): Memory;
}

/** The work that a run's live metrics measure. `window`: the length of the trailing window. */
export type HeadlineSubject = {
  readonly unit: HeadlineUnit;
  readonly keyMetric: string | null;
  /** The metrics that are shown in place of delay, throughput and reliability while no work has been offered. */
  readonly idleMetrics: readonly string[];
  readonly window: Nanoseconds;
};

/** The figures of the trailing time window. `overdue` counts the units of work that became overdue in the window. */
export type RecentFigures = HeadlineFigures & Omit<WorkCounts, 'pending'> & { readonly offeredPerS: number };

/** The live metrics at one time: for the whole run so far, and for the trailing window. */
export type HeadlineReading = WorkSummary & {
  readonly time: Nanoseconds;
  readonly recent: RecentFigures;
  /**
   * The time at which the run stalled, or began to fail or to fall behind; for a healthy run, the time of its last
   * recovery.
   */
  readonly since: Nanoseconds | null;
  readonly lastDoneAt: Nanoseconds | null;
  /** The current wait after which a unit is overdue, in the group with the longest limit; null before any unit. */
  readonly overdueAfter: Nanoseconds | null;
  readonly agreement: Omit<Agreement, 'grace'> | null;
  /** The values of the metrics that `HeadlineSubject` names. */
  readonly metrics: { readonly [name: string]: number | null };
};

/** The headline, with the figures of each named group and the outages so far. */
export type WorkReport = {
  readonly headline: HeadlineReading;
  readonly groups: readonly (WorkSummary & { readonly name: string; readonly recent: RecentFigures })[];
  readonly outages: readonly RunOutage[];
};

/** The fallback headline, which counts each packet of a protocol from the sending process to the receiving one. */
export function packetHeadline(protocol: string): Headline<null> {
  return {
    unit: 'packets',
    on: ['receive', 'drop'],
    initial: null,
    observe(work, { event: { input, process, node }, dropped }) {
      if (dropped?.process === protocol && dropped.copy === 0) work.countPacket(null);
      else if (input.kind === 'receive' && process === protocol && input.from !== node) {
        work.countPacket(input.queueing + input.transmission + input.propagation);
      }
      return null;
    },
  };
}

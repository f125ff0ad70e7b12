/**
 * Defines the "headline", a run's live metrics: delay, throughput, reliability and health state. They measure the
 * useful work that a protocol declares, such as requests.
 */
import type { Json } from '../util/json.ts';
import type { TapeEvent } from './event.ts';
import type { Trigger, WorldView } from './invariant.ts';
import type { Scenario, WorkloadRequest } from './scenario.ts';
import type { Nanoseconds } from './time.ts';
import type { NodeId } from './topology.ts';
import type { AccountDraft, Agreement, DroppedPacket } from './work/account.ts';
import type { HeadlineFigures, MeasuredWork, WorkCounts } from './work/measure.ts';
import type { RunOutage } from './work/outages.ts';
import type { Period, WorkState } from './work/state.ts';

export type { HeadlineFigures, MeasuredWork, RunOutage, WorkCounts };

/** What `run --json` prints under `headline`, and for each of its `groups`. */
export type WorkSummary = Omit<MeasuredWork, 'period'> & { readonly state: WorkState };

/** The whole run so far, and the recent period. */
type LiveSummary = WorkSummary & { readonly recent: MeasuredWork };

/** The fields of `headline` in `run --json`, and of each of its `groups`. */
export const summaryFields = [
  'delayMeanMs',
  'delayP50Ms',
  'delayP95Ms',
  'delayP99Ms',
  'throughputPerS',
  'reliability',
  'offered',
  'done',
  'failed',
  'overdue',
  'pending',
  'state',
  'late',
  'onTime',
] as const;

export const shareFields = ['reliability', 'onTime'] as const;

/**
 * What the live metrics count. Each unit has the translation keys `headline.<unit>.*`. `packets` is the fallback for
 * protocols that define no unit of work.
 */
export const headlineUnits = [
  'packets',
  'probes',
  'messages',
  'deliveries',
  'requests',
  'writes',
  'entries',
  'proposals',
  'transactions',
  'pieces',
  'batches',
] as const;
export type HeadlineUnit = (typeof headlineUnits)[number];

export type UnheardRequest = WorkloadRequest & { readonly isFrozen: boolean };

export type Statistic = 'mean' | 'p99';

/** An event, the simulation state after it, and the packet that it dropped, if any. */
export type Observed = {
  readonly scenario: Scenario;
  readonly event: TapeEvent;
  readonly worldView: WorldView;
  readonly dropped: DroppedPacket | null;
};

/**
 * A group outside the totals. `share`: some of the requests that another group counts, such as those to one endpoint.
 * `async`: calls that nobody waits for. `inner`: calls that matter to the run's state only through their callers.
 */
export type Detail = 'share' | 'async' | 'inner';

/** The start or the end of a request, at a time at which no event need happen. */
export type TimedWork = {
  readonly time: Nanoseconds;
  readonly key: string;
  readonly does: 'request' | 'deliver' | 'fail' | 'timeOut';
};

/**
 * Defines a protocol's live metrics (delay, throughput, reliability) by saying when each unit of work, such as a
 * request, begins and ends. A protocol without this definition is measured by its packets.
 */
export interface Headline<Memory extends Json = Json> {
  readonly unit: HeadlineUnit;
  /** Whether a message may have several receivers in this scenario. It counts once for each: the unit is `deliveries`. */
  readonly fansOut?: (scenario: Scenario) => boolean;
  /**
   * Whether this scenario gives the protocol any work to measure. If not, the protocol layer below is measured instead.
   * Default: true.
   */
  readonly concerns?: (scenario: Scenario) => boolean;
  /**
   * Set if clients also use this protocol directly. Its requests or messages then count in the run's statistics and
   * outages, even when a higher protocol layer provides the live metrics.
   */
  readonly countsBelow?: true;
  /** Whether users of the layer above have an outage while this protocol is unavailable, as a store's users do. */
  readonly isNeededAbove?: (scenario: Scenario) => boolean;
  /**
   * The time that a unit of the named group takes without queueing. Its deadline is derived from this. Default:
   * the longest round trip over a link.
   */
  readonly needs?: (scenario: Scenario, group: string, statistic: Statistic) => Nanoseconds;
  /** Whether the protocol can serve requests from time 0. By default it can, unless one of the run's `startsSlowly`. */
  readonly startsAtOnce?: (scenario: Scenario) => boolean;
  /** Whether nothing says which units have failed, as in a log without statuses. Then there are no shares. */
  readonly lacksOutcomes?: (scenario: Scenario) => boolean;
  /** Whether a group's messages have no consumer by design, so that they never count as overdue. */
  readonly isUnread?: (scenario: Scenario, group: string) => boolean;
  /** Whether a group is named after the node that gets its requests, and not after the clients. */
  readonly isCallee?: (scenario: Scenario, group: string) => boolean;
  /** Why a group is left out of the totals; null if it is not. */
  readonly detailOf?: (scenario: Scenario, group: string) => Detail | null;
  /** Whether a group's failed messages are kept as dead letters. */
  readonly hasDeadLetters?: (scenario: Scenario, group: string) => boolean;
  /** The display name of a group of clients or consumers that is measured separately. */
  readonly groupName?: (scenario: Scenario, group: string) => string;
  /** The requests whose outcome is known before the run, in order of time. */
  readonly timetable?: (scenario: Scenario) => readonly TimedWork[];
  /** Which events `observe` is called for, besides all interventions. */
  readonly on: readonly Trigger[];
  readonly initial: Memory;
  /**
   * Records in `work` which requests or messages an event begins, completes or fails.
   * @returns the next value of `memory`, the state that this function keeps between events
   */
  observe(work: AccountDraft, observed: Observed, memory: Memory): Memory;
  /** Records a scheduled request to a node that is down or frozen, and returns the next `memory`. */
  unheard?(work: AccountDraft, request: UnheardRequest, memory: Memory, scenario: Scenario): Memory;
}

/**
 * What a run's live metrics (delay, throughput, reliability) count. `keyMetric` names a protocol's own metric that is
 * shown with them; `window` is the length of the sliding time window.
 */
export type HeadlineSubject = {
  readonly unit: HeadlineUnit;
  readonly keyMetric: string | null;
  readonly lacksOutcomes?: true;
  /** The metrics of the Metrics tab, each with its protocol, the highest layer first. */
  readonly listedMetrics: readonly { readonly layer: string; readonly name: string }[];
  /**
   * The names of the metrics shown in place of delay, throughput and reliability until the first request or message.
   */
  readonly idleMetrics: readonly string[];
  /** The metrics that report a finite job's result; null for a run with ongoing traffic. */
  readonly resultMetrics: readonly string[] | null;
  readonly window: Nanoseconds;
};

/** Whether requests, messages or probes keep coming, so that a failure can be judged by its effect on them. */
export function hasOngoingWork({ unit, resultMetrics }: HeadlineSubject): boolean {
  return resultMetrics === null && unit !== 'packets';
}

/** The live metrics at one time: for the whole run so far, and for the trailing window. */
export type HeadlineReading = LiveSummary & {
  readonly time: Nanoseconds;
  /** Where the window holds too few units for a delay and a reliability: the last ones that have ended. */
  readonly lastUnits: MeasuredWork | null;
  /** The time at which the run stalled, or began to fail or to fall behind; null while it is well. */
  readonly since: Nanoseconds | null;
  readonly lastDoneAt: Nanoseconds | null;
  readonly lastOfferedAt: Nanoseconds;
  /**
   * How long a request or message may wait before it counts as overdue: the longest deadline of any group. Null
   * before the first request or message.
   */
  readonly overdueAfter: Nanoseconds | null;
  readonly agreement: Agreement | null;
  /** In a finite job: the running nodes that believe that they lead. */
  readonly leaders?: readonly NodeId[];
  /**
   * The values of the protocol-specific metrics that the page shows with the live metrics, by name: the protocol's
   * `keyMetric` and its `idleMetrics`.
   */
  readonly metrics: { readonly [name: string]: number | null };
};

/**
 * A run's live metrics overall (`headline`) and for each named group of clients or consumers, and the outages so far.
 */
export type WorkReport = {
  readonly headline: HeadlineReading;
  readonly groups: readonly (LiveSummary & Pick<HeadlineReading, 'overdueAfter'> & { readonly name: string })[];
  readonly outages: readonly RunOutage[];
  /** The periods in which the run (`group` is null) and each group were unhealthy. */
  readonly periods: readonly (Period & { readonly group: string | null })[];
};

export function periodsOfGroup({ periods }: Pick<WorkReport, 'periods'>, name: string | null): readonly Period[] {
  return periods.filter(({ group }) => group === name);
}

/**
 * Live metrics for a protocol that tracks no requests or messages: each packet is measured, from sender to receiver.
 */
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

/** Whether no decision is agreed and none is awaited either, as when some nodes have committed and others aborted. */
export function hasEndedWithoutOutcome({ agreement, done, failed, pending, overdue }: HeadlineReading): boolean {
  return agreement?.on === 'decision' && agreement.value === null && done + failed > 0 && pending + overdue === 0;
}

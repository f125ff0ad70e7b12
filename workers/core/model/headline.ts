/** Delay, throughput and reliability of a scenario's own messages or requests, from end to end. */
import { emptyHistogram, percentile, withSample, type Histogram } from './histogram.ts';
import type { Json } from '../util/json.ts';
import type { Fold, WorldView } from './invariant.ts';
import type { Scenario } from './scenario.ts';
import { MILLISECOND, SECOND, type Nanoseconds } from './time.ts';

/** What a headline counts. Each has the texts `headline.UNIT.*`. */
export type HeadlineUnit = 'packets' | 'messages' | 'requests' | 'entries' | 'pieces' | 'batches';

/** The delays of all deliveries so far. */
export type DelaySamples = { readonly histogram: Histogram; readonly sum: Nanoseconds; readonly max: Nanoseconds };

export const noDelays: DelaySamples = { histogram: emptyHistogram, sum: 0, max: 0 };

export function withDelay({ histogram, sum, max }: DelaySamples, delay: Nanoseconds): DelaySamples {
  return { histogram: withSample(histogram, delay), sum: sum + delay, max: Math.max(max, delay) };
}

/** What is still under way counts neither as delivered nor as lost. Bare packets have no count of it. */
export type Outcomes = { readonly delays: DelaySamples; readonly lost: number; readonly underWay?: number };

/** Reads a metric of the run by its name. */
export type MetricReader = (name: string) => number | null;

/** How a protocol's headline is measured. A protocol without one is measured by the packets that it sends. */
export interface Headline<Value extends Json = Json> extends Fold<Value> {
  readonly unit: HeadlineUnit;
  /** Whether the scenario has such messages or requests. Default: always. */
  readonly concerns?: (scenario: Scenario) => boolean;
  /** Where this headline does not concern a scenario, the layer below is measured, not this protocol's packets. */
  readonly defers?: true;
  read(value: Value, metric: MetricReader, worldView: WorldView): Outcomes;
}

/** `headline` of `run --json`. */
export type HeadlineFigures = {
  readonly delayMeanMs: number | null;
  readonly delayP50Ms: number | null;
  readonly delayP99Ms: number | null;
  /** Deliveries ÷ the time since the start. */
  readonly throughputPerS: number | null;
  /** Delivered ÷ (delivered + lost). */
  readonly reliability: number | null;
};

export type HeadlineReading = HeadlineFigures & {
  readonly time: Nanoseconds;
  readonly delivered: number;
  readonly lost: number;
  /** Begun, and neither delivered nor lost; null where that is not counted. */
  readonly underWay: number | null;
  /** The value of the protocol's `keyMetric`. */
  readonly key: number | null;
};

/** What a run's headline is about. */
export type HeadlineSubject = { readonly unit: HeadlineUnit; readonly keyMetric: string | null };

export function figuresOf({ delays: { histogram, sum, max }, lost }: Outcomes, time: Nanoseconds): HeadlineFigures {
  const { count } = histogram;
  // A percentile is the upper end of its class, which may lie above every sample.
  const delayAt = (percent: number): number | null =>
    count === 0 ? null : Math.min(max, percentile(histogram, percent)!) / MILLISECOND;
  const isEmpty = count + lost === 0;
  return {
    delayMeanMs: count === 0 ? null : sum / count / MILLISECOND,
    delayP50Ms: delayAt(50),
    delayP99Ms: delayAt(99),
    throughputPerS: isEmpty || time === 0 ? null : (count * SECOND) / time,
    reliability: isEmpty ? null : count / (count + lost),
  };
}

/** A protocol's own packets, from the sender's process to the receiver's. */
export function packetHeadline(protocol: string): Headline<DelaySamples> {
  return {
    unit: 'packets',
    on: ['receive'],
    initial: noDelays,
    step(delays, { input, process, node }) {
      if (input.kind !== 'receive' || process !== protocol || input.from === node) return delays;
      return withDelay(delays, input.queueing + input.transmission + input.propagation);
    },
    read: (delays, _metric, worldView) => ({ delays, lost: worldView.dropped(protocol) }),
  };
}

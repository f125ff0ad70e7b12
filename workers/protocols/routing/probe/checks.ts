import type { Metric } from '../../../core/model/invariant.ts';
import { MILLISECOND, SECOND, type Nanoseconds } from '../../../core/model/time.ts';
import { meanDelayMetric, workMetric } from '../../shared/folds/headline.ts';
import { counter } from '../../shared/folds/notes.ts';

/** The bytes that have arrived after the first probe, and the times of the first and the last arrival. */
type Arrivals = { readonly bytes: number; readonly firstAt: Nanoseconds; readonly lastAt: Nanoseconds };

const throughput: Metric<Arrivals | null> = {
  name: 'probeThroughputKbps',
  on: ['probe.received', 'probe.gap', 'probe.late'],
  initial: null,
  step: (before, { input, time }) => ({
    bytes: before && input.kind === 'receive' ? before.bytes + input.bytes : 0,
    firstAt: before?.firstAt ?? time,
    lastAt: time,
  }),
  read: (seen) =>
    seen === null || seen.lastAt === seen.firstAt
      ? null
      : (seen.bytes * 8) / 1000 / ((seen.lastAt - seen.firstAt) / SECOND),
};

export const probeMetrics: readonly Metric[] = [
  workMetric('probesSent', ({ offered }) => offered),
  workMetric('probesReceived', ({ done }) => done),
  workMetric('probesLost', ({ failed }) => failed),
  counter('probesDuplicated', 'probe.duplicate'),
  meanDelayMetric('probeDelayMeanMs'),
  workMetric('probeDelayMaxMs', ({ done, delays }) => (done === 0 ? null : delays.max / MILLISECOND)),
  throughput,
];

import type { Metric } from '../../../core/model/invariant.ts';
import { MILLISECOND, SECOND, type Nanoseconds } from '../../../core/model/time.ts';
import { meanDelayMetric, workMetric } from '../../shared/folds/headline.ts';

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

const received = workMetric('probesReceived', ({ done }) => done);

/** The arrivals beyond the first of each probe. The receiver cannot count them: a restarted sender repeats its numbers. */
const duplicates: Metric<number> = {
  name: 'probesDuplicated',
  on: ['probe.received', 'probe.gap', 'probe.late', 'probe.duplicate'],
  initial: 0,
  step: (arrivals) => arrivals + 1,
  read: (arrivals, ...rest) => arrivals - received.read(null, ...rest)!,
};

export const probeMetrics: readonly Metric[] = [
  workMetric('probesSent', ({ offered }) => offered),
  received,
  workMetric('probesLost', ({ failed }) => failed),
  duplicates,
  meanDelayMetric('probeDelayMeanMs'),
  workMetric('probeDelayMaxMs', ({ done, delays }) => (done === 0 ? null : delays.max / MILLISECOND)),
  throughput,
];

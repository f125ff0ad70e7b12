import type { Headline } from '../../../../core/model/headline.ts';
import { latencyRecord, type Latencies } from '../charts/latency.ts';
import { lostForGood } from './metrics.ts';

/** From a request's arrival at its client to the answer, with all queues and retries. */
export const balanceHeadline: Headline<Latencies> = {
  unit: 'requests',
  ...latencyRecord,
  read({ all: delays }, metric, worldView) {
    const stranded = lostForGood(worldView, 0);
    return { delays, lost: metric('requestsDropped')! + stranded, underWay: metric('requestsInSystem')! - stranded };
  },
};

import { numberMapValues } from '../../../core/util/number-map.ts';
import { queuedJobs } from '../../shared/requests/queue.ts';
import type { InstanceState, Job } from './state.ts';

/** The requests that an instance's workers have begun, or that wait for one of them. */
export function listJobs({ busy, calling, waiting }: InstanceState): readonly Job[] {
  const begun = [...numberMapValues(busy), ...numberMapValues(calling)];
  return [...begun.map(({ job }) => job), ...queuedJobs(waiting, 'FIFO')];
}

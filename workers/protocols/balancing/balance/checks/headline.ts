import { noDelays, withDelay, type DelaySamples, type Headline } from '../../../../core/model/headline.ts';
import { notesOf } from '../../../shared/folds/notes.ts';
import { lostForGood, timeOf } from './metrics.ts';

/** From a request's arrival at its client to the answer, with all queues and retries. */
export const balanceHeadline: Headline<DelaySamples> = {
  unit: 'requests',
  on: ['balance.done'],
  initial: noDelays,
  step: (delays, event) =>
    notesOf(event, 'balance.done').reduce((before, args) => withDelay(before, timeOf(args, 'took')), delays),
  read(delays, metric, worldView) {
    const stranded = lostForGood(worldView, 0);
    return { delays, lost: metric('requestsDropped')! + stranded, underWay: metric('requestsInSystem')! - stranded };
  },
};

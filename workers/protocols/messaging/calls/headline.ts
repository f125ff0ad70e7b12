import { keyOf, roundTripWith, timedByNotes } from '../../shared/folds/headline.ts';
import { callsSettings } from './settings.ts';

/** The client's calls, from their start to their status. */
export const callsHeadline = timedByNotes({
  unit: 'requests',
  needs: roundTripWith('calls', callsSettings, 'handling'),
  notes: {
    'calls.call': (work, { node, call }) => work.request(keyOf(node, call)),
    'calls.end'(work, { node, call, status }) {
      if (status === 'OK') work.deliver(keyOf(node, call));
      else if (status === 'CANCELLED') work.withdraw(keyOf(node, call));
      else if (status === 'DEADLINE_EXCEEDED') work.timeOut(keyOf(node, call));
      else work.fail(keyOf(node, call));
    },
  },
});

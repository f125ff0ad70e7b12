import { keyOf, timedByNotes } from '../../shared/folds/headline.ts';

/** The client's calls, from their start to their status. */
export const callsHeadline = timedByNotes({
  unit: 'requests',
  notes: {
    'calls.call': (watch, { node, call }) => watch.request(keyOf(node, call)),
    'calls.end': (watch, { node, call, status }) =>
      status === 'OK' ? watch.deliver(keyOf(node, call)) : watch.fail(keyOf(node, call)),
  },
});

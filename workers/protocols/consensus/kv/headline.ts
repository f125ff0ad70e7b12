import { keyOf, timedByNotes } from '../../shared/folds/headline.ts';

/** From a client's call to its answer, with all retries. A compare-and-set that finds another value is answered too. */
export const kvHeadline = timedByNotes({
  unit: 'requests',
  notes: {
    'client.invoke': (work, { client, request }) => work.request(keyOf(client, request)),
    'client.ok': (work, { client, request }) => work.deliver(keyOf(client, request)),
    'client.fail': (work, { client, request, op, form }) =>
      op === 'cas' && form === undefined ? work.deliver(keyOf(client, request)) : work.fail(keyOf(client, request)),
    'client.info': (work, { client, request }) => work.timeOut(keyOf(client, request)),
  },
});

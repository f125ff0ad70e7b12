import { keyOf, timedByNotes } from '../../shared/folds/headline.ts';

/** From a client's call to its answer, with all retries. A compare-and-set that finds another value is answered too. */
export const kvHeadline = timedByNotes({
  unit: 'requests',
  notes: {
    'client.invoke': (watch, { client, request }) => watch.request(keyOf(client, request)),
    'client.ok': (watch, { client, request }) => watch.deliver(keyOf(client, request)),
    'client.fail': (watch, { client, request, op, form }) =>
      op === 'cas' && form === undefined ? watch.deliver(keyOf(client, request)) : watch.fail(keyOf(client, request)),
    'client.info': (watch, { client, request }) => watch.fail(keyOf(client, request)),
  },
});

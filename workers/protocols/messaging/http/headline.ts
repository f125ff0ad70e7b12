import { keyOf, timedByNotes } from '../../shared/folds/headline.ts';

/**
 * From the request for a file to its last byte, without the wait for a free connection. A broken request has a `form`
 * unless it is repeated.
 */
export const httpHeadline = timedByNotes({
  unit: 'requests',
  notes: {
    'http.look-up': (work, { node, path }) => work.request(keyOf(node, path)),
    'http.get': (work, { node, path }) => work.request(keyOf(node, path)),
    'http.done'(work, { node, path, form }) {
      if (form === 'refused') work.fail(keyOf(node, path));
      else work.deliver(keyOf(node, path));
    },
    'http.unresolved': (work, { node, path }) => work.fail(keyOf(node, path)),
    'http.broken': (work, { node, path, form }) => {
      if (form === undefined) return;
      work.request(keyOf(node, path));
      work.fail(keyOf(node, path));
    },
  },
});

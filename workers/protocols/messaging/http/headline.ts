import { keyOf, timedByNotes } from '../../shared/folds/headline.ts';

/** From the moment a file is wanted to its last byte. A broken request has a `form` unless it is repeated. */
export const httpHeadline = timedByNotes({
  unit: 'requests',
  notes: {
    'http.look-up': (watch, { node, path }) => watch.request(keyOf(node, path)),
    'http.get': (watch, { node, path }) => watch.request(keyOf(node, path)),
    'http.done': (watch, { node, path }) => watch.deliver(keyOf(node, path)),
    'http.unresolved': (watch, { node, path }) => watch.fail(keyOf(node, path)),
    'http.broken': (watch, { node, path, form }) => {
      if (form === undefined) return;
      watch.request(keyOf(node, path));
      watch.fail(keyOf(node, path));
    },
  },
});

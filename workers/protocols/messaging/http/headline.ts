import { configOf } from '../../shared/folds/access.ts';
import { keyOf, timedByNotes } from '../../shared/folds/headline.ts';
import { queuedAfter } from './paths.ts';
import { http } from './protocol.ts';

/**
 * From when the browser wants a file to its last byte, with the wait for a free connection. A broken request has a
 * `form` unless it is a GET that is repeated.
 */
export const httpHeadline = timedByNotes({
  unit: 'requests',
  notes: {
    'http.look-up': (work, { node, path }) => work.request(keyOf(node, path)),
    'http.get': (work, { node, path }) => work.request(keyOf(node, path)),
    'http.done'(work, { node, path, form }, { event, worldView }) {
      if (form === 'refused') work.fail(keyOf(node, path));
      else work.deliver(keyOf(node, path));
      const config = configOf(http, worldView, event.node!)!;
      for (const file of queuedAfter(config, path)) work.request(keyOf(node, file));
    },
    'http.unresolved': (work, { node, path }) => work.fail(keyOf(node, path)),
    'http.broken': (work, { node, path, form }) => {
      if (form === undefined || form === 'post') return;
      work.request(keyOf(node, path));
      work.fail(keyOf(node, path));
    },
  },
});

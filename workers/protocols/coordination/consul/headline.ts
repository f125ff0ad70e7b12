import { isEventOf } from '../../shared/folds/access.ts';
import { keyOf, timedByNotes } from '../../shared/folds/headline.ts';
import { consul } from './protocol.ts';

/** Reads, writes and renewals, from the client to its answer. A blocking query waits on purpose, and is left out. */
export const consulHeadline = timedByNotes({
  unit: 'requests',
  notes: { 'consul.timeout': (watch, { node }) => watch.failAllOf(String(node)) },
  observe(watch, event) {
    if (!isEventOf(consul, event)) return;
    const { node, input, effects } = event;
    if (input.kind === 'receive' && input.message.kind === 'Answer' && input.message.client === node) {
      const key = keyOf(node, input.message.number);
      if (input.message.status === 'NO_LEADER') watch.fail(key);
      else watch.deliver(key);
    }
    for (const effect of effects) {
      if (effect.kind !== 'send') continue;
      const { message } = effect;
      const isRequest = message.kind === 'Read' || message.kind === 'Write' || message.kind === 'Renew';
      if (isRequest && message.client === node) watch.request(keyOf(node, message.number));
    }
  },
});

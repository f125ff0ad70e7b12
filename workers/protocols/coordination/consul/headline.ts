import { isEventOf } from '../../shared/folds/access.ts';
import { keyOf, processInputs, timedByNotes } from '../../shared/folds/headline.ts';
import { consul } from './protocol.ts';

/** Reads, writes and renewals, from the client to its answer. A blocking query waits on purpose, and is left out. */
export const consulHeadline = timedByNotes({
  unit: 'requests',
  notes: { 'consul.timeout': (work, { node }) => work.openKeys(String(node)).forEach((key) => work.timeOut(key)) },
  on: processInputs,
  observe(work, { event }) {
    if (!isEventOf(consul, event)) return;
    const { node, input, effects } = event;
    if (input.kind === 'receive' && input.message.kind === 'Answer' && input.message.client === node) {
      const key = keyOf(node, input.message.number);
      if (input.message.status === 'NO_LEADER') work.fail(key);
      else work.deliver(key);
    }
    for (const effect of effects) {
      if (effect.kind !== 'send') continue;
      const { message } = effect;
      const isRequest = message.kind === 'Read' || message.kind === 'Write' || message.kind === 'Renew';
      if (isRequest && message.client === node) work.request(keyOf(node, message.number));
    }
  },
});

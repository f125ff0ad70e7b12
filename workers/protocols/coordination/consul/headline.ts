import { isNote } from '../../../core/model/note.ts';
import type { WorldView } from '../../../core/model/invariant.ts';
import type { AccountDraft } from '../../../core/model/work/account.ts';
import { isEventOf, stateOf } from '../../shared/folds/access.ts';
import { HANDOVER_MAX, keyOf, processInputs, timedByNotes } from '../../shared/folds/headline.ts';
import { consul } from './protocol.ts';

const LOCK_NOTES = new Set(['consul.lock', 'consul.session-lost']);

/** A dead instance keeps the lock until gossip notices and the lock-delay is over. That is an outage for the others. */
function followLock(work: AccountDraft, worldView: WorldView): void {
  const holds = worldView.nodes.flatMap((node) => {
    const state = stateOf(consul, worldView, node);
    return state?.role === 'instance' && state.phase !== 'left' && !worldView.isPaused(node) ? [state.holds] : [];
  });
  if (holds.includes(true) || (work.agreement && holds.length === 0)) work.agree('lock', 'passed on');
  else if (work.agreement) work.agree('lock', null, HANDOVER_MAX);
}

/** Reads, writes and renewals, from the client to its answer. A blocking query waits on purpose, and is left out. */
export const consulHeadline = timedByNotes({
  unit: 'requests',
  notes: { 'consul.timeout': (work, { node }) => work.openKeys(node).forEach((key) => work.timeOut(key)) },
  on: processInputs,
  observe(work, { event, worldView }) {
    const changesLock = event.effects.some((effect) => isNote(effect) && LOCK_NOTES.has(effect.key));
    if (changesLock || event.process === null) followLock(work, worldView);
    if (!isEventOf(consul, event)) return;
    const { node, input, effects } = event;
    if (input.kind === 'receive' && input.message.kind === 'Answer' && input.message.client === node) {
      const key = keyOf(node, input.message.number);
      if (input.message.status === 'NO_LEADER') work.refuse(key);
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

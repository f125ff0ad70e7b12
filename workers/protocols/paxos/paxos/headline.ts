import type { NoteArgs } from '../../../core/model/event.ts';
import type { AccountDraft } from '../../../core/model/work/account.ts';
import { hasNoLowerLayer, timedByNotes } from '../../shared/folds/headline.ts';

function learn(work: AccountDraft, { node, value }: NoteArgs): void {
  work.deliver(String(node));
  work.agree('decision', String(value));
}

/**
 * For the live metrics, a proposal's latency runs from the proposer's first ballot until that proposer learns the
 * chosen value.
 */
export const paxosHeadline = timedByNotes({
  unit: 'proposals',
  startsAtOnce: hasNoLowerLayer,
  notes: {
    'paxos.prepare'(work, { node }) {
      work.request(String(node));
      if (!work.agreement) work.agree('decision', null);
    },
    'paxos.chosen': learn,
    'paxos.learn': learn,
  },
});

import type { Observed } from '../../../core/model/headline.ts';
import type { AccountDraft } from '../../../core/model/work/account.ts';
import { timedByNotes } from '../../shared/folds/headline.ts';
import { disagreement } from './checks.ts';

/** A value that was forwarded counts at the server that forwarded it. */
function begin(work: AccountDraft, { node }: { readonly node: string }, { event: { input } }: Observed): void {
  if (input.kind !== 'receive' || !work.isOpen(input.from)) work.request(node);
  if (!work.agreement) work.agree('decision', null);
}

function learn(
  work: AccountDraft,
  { node, value }: { readonly node: string; readonly value: string },
  { worldView }: Observed,
): void {
  work.deliver(node);
  work.agree('decision', disagreement(worldView) ? null : value);
}

/**
 * For the live metrics, a proposal's latency runs from when a server begins its first ballot, or forwards the value,
 * until that server learns the chosen value.
 */
export const paxosHeadline = timedByNotes({
  unit: 'proposals',
  notes: {
    'paxos.prepare': begin,
    'paxos.prepare-given': begin,
    'paxos.hand-on': begin,
    'paxos.chosen': learn,
    'paxos.learn': learn,
  },
});

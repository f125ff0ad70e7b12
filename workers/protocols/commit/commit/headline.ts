/** The live metrics time the transaction from its beginning until every manager knows the outcome. */
import type { Headline } from '../../../core/model/headline.ts';
import { longestRoundTrip } from '../../../core/model/scenario.ts';
import { stateOf } from '../../shared/folds/access.ts';
import { roundTripWith, processInputs } from '../../shared/folds/headline.ts';
import { notesOf } from '../../shared/folds/notes.ts';
import { commit } from './protocol.ts';
import { commitSettings } from './settings.ts';

const TRANSACTION = 'transaction';

/** An abort counts as a success if a manager has voted no, and otherwise as a failure. The state is whether one has. */
export const commitHeadline: Headline<boolean> = {
  unit: 'transactions',
  // Three-phase commit takes three round trips.
  needs: (scenario) => roundTripWith('commit', commitSettings, 'work')(scenario) + 2 * longestRoundTrip(scenario),
  on: processInputs,
  initial: false,
  observe(work, { event, worldView }, hadRefusal) {
    const hasRefusal = hadRefusal || notesOf(event, 'commit.refuse').length > 0;
    const states = worldView.nodes.flatMap((node) => stateOf(commit, worldView, node) ?? []);
    if (!work.agreement && states.some(({ role, phase }) => role === 'coordinator' && phase !== 'idle')) {
      work.send(TRANSACTION);
      work.agree('decision', null);
    }
    const phases = states.filter(({ role }) => role === 'manager').map(({ phase }) => phase);
    const isOver = phases.length > 0 && phases.every((phase) => phase === 'committed' || phase === 'aborted');
    if (!isOver || !work.isOpen(TRANSACTION)) return hasRefusal;
    const isCommitted = phases.every((phase) => phase === 'committed');
    if (isCommitted || hasRefusal) work.deliver(TRANSACTION);
    else work.timeOut(TRANSACTION);
    const isSplit = !isCommitted && phases.includes('committed');
    if (!isSplit) work.agree('decision', isCommitted ? 'commit' : 'abort');
    return hasRefusal;
  },
};

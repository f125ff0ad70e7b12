/** Commits entries, and applies them in order (Raft paper, section 5.3; the rule of section 5.4.2 and Figure 8). */
import type { NodeId } from '../../../core/model/topology.ts';
import { notifyStateMachine } from '../../shared/layers/replicated-log.ts';
import { commandText } from './command.ts';
import { entryAt, termAt } from './log.ts';
import type { Process } from './persistence.ts';
import { majoritySize, reachedByMajority, tallyOf, withTally } from './membership/quorum.ts';
import { draftOfState, type Draft, type State } from './state.ts';

/**
 * If there exists an N such that N > commitIndex, a majority of matchIndex[i] ≥ N, and log[N].term == currentTerm: set
 * commitIndex = N. An entry of an older term is committed only together with a later entry of the current term.
 */
export function advanceCommit(self: Process, state: State): State {
  if (state.role !== 'leader' || !mayHaveMoved(self, state)) return state;
  const index = reachedByMajority(self, state.configuration, (server) => storedBy(self, state, server));
  if (index <= state.commitIndex) return state;
  const term = termAt(state.log, index) ?? 0;
  const stored = tallyOf(self, state.configuration, (server) => storedBy(self, state, server) >= index);
  const args = withTally(
    { node: self.id, index, term, was: state.commitIndex, currentTerm: state.currentTerm },
    stored,
  );
  if (term !== state.currentTerm && !self.bug('commit-old-terms')) {
    self.note('raft.commit-waits', args);
    return state;
  }
  self.note('raft.commit', args);
  return applyUpTo(self, draftOfState(state), index);
}

/**
 * A cheap pre-check of whether commitIndex could advance: do enough servers store entries beyond it? Usually they do
 * not.
 */
function mayHaveMoved(self: Process, { commitIndex, configuration, progress }: State): boolean {
  let count = 1;
  for (const { matchIndex } of progress) if (matchIndex > commitIndex) count++;
  return count >= majoritySize(self, configuration.voters);
}

/**
 * The last index that a server stores, as far as the leader knows. For the leader itself, only synced entries count.
 */
function storedBy(self: Process, { progress, syncing, commitIndex, log }: State, server: NodeId): number {
  if (server === self.id) return syncing ? commitIndex : log.lastIndex;
  return progress.find((follower) => follower.server === server)?.matchIndex ?? 0;
}

/**
 * If commitIndex > lastApplied: apply log[lastApplied], in order, to the state machine (Raft paper, Figure 2, "All
 * Servers"). Mutates `state`.
 */
export function applyUpTo(self: Process, state: Draft, commitIndex: number): State {
  for (let index = state.lastApplied + 1; index <= commitIndex; index++) {
    const entry = entryAt(state.log, index);
    if (!entry) continue;
    self.note('raft.apply', { node: self.id, index, term: entry.term, command: commandText(entry) });
    if (entry.kind === 'command') {
      notifyStateMachine(self, { kind: 'apply', index, term: entry.term, data: entry.data });
    }
  }
  state.commitIndex = commitIndex;
  state.lastApplied = commitIndex;
  return state;
}

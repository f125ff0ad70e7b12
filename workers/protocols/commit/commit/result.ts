import type { ResultDescriber } from '../../../core/model/result.ts';
import type { State } from './state.ts';

export const commitResult: ResultDescriber<State> = ({ running }) => {
  const managers = running.filter(({ state }) => state.role === 'manager');
  const inPhase = (...phases: State['phase'][]) =>
    managers.filter(({ state }) => phases.includes(state.phase)).map(({ node }) => node);
  const [blocked, committed, aborted] = [
    inPhase('prepared', 'pre-committed'),
    inPhase('committed'),
    inPhase('aborted'),
  ];
  if (committed.length > 0 && aborted.length > 0) return { key: 'answer.commit.split', args: { committed, aborted } };
  if (blocked.length > 0) return { key: 'answer.commit.blocked', args: { nodes: blocked } };
  if (committed.length > 0) return { key: 'answer.commit.committed', args: { nodes: committed } };
  const unaware = inPhase('idle', 'working');
  if (aborted.length > 0 && unaware.length > 0) return { key: 'answer.commit.unaware', args: { nodes: unaware } };
  return { key: aborted.length > 0 ? 'answer.commit.aborted' : 'answer.commit.none', args: { nodes: aborted } };
};

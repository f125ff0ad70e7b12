import type { ResultTeller, RunEnd } from '../../../core/model/result.ts';
import type { State } from './state.ts';

function listUninformed({ running }: RunEnd<State>) {
  return running.filter(({ state }) => state.role !== 'client' && !state.chosen).map(({ node }) => node);
}

export const paxosResult: ResultTeller<State> = (changed, without) => {
  const [outcome = null, before = null] = [changed, without].map(({ agreement }) => agreement?.value);
  if (outcome === null) return { key: before === null ? 'answer.outcome.never' : 'answer.outcome.none', args: {} };
  const nodes = listUninformed(changed);
  if (nodes.length > listUninformed(without).length) return { key: 'answer.outcome.unknown', args: { outcome, nodes } };
  const form = before === null ? 'first' : outcome === before ? 'same' : 'new';
  return { key: `answer.outcome.${form}`, args: { outcome, before } };
};

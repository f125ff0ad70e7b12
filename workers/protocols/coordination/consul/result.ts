import type { ResultDescriber, RunEnd } from '../../../core/model/result.ts';
import { describeHolder } from '../../shared/results.ts';
import type { State } from './state.ts';

function listHolders({ running }: RunEnd<State>) {
  return running.filter(({ state }) => state.role === 'instance' && state.holds).map(({ node }) => node);
}

export const consulResult: ResultDescriber<State> = (changed, without) => {
  const lock = describeHolder('lock', listHolders(changed), listHolders(without));
  const reader = changed.running.find(({ state }) => state.role === 'reader');
  const found = reader?.state.role === 'reader' ? reader.state.found.at(-1) : undefined;
  if (lock || !reader || !found) return lock;
  const hasFound = found.status === 'OK' && found.nodes.length > 0;
  return {
    key: hasFound ? 'answer.lookup.found' : 'answer.lookup.none',
    args: { node: reader.node, nodes: found.nodes },
  };
};

import type { ResultDescriber, RunEnd } from '../../../core/model/result.ts';
import { tableGet } from '../../../core/util/table.ts';
import type { State } from './state.ts';

/** The number of members that take a node for dead. */
function countDeclaring({ running }: RunEnd<State>, node: string): number {
  return running.filter(({ state }) => tableGet(state.members, node)?.standing === 'dead').length;
}

export const gossipResult: ResultDescriber<State> = (changed, without) => {
  const counts = changed.worldView.nodes.map((node) => ({ node, count: countDeclaring(changed, node) }));
  const dead = counts.filter(({ count }) => count > 0).sort((a, b) => b.count - a.count);
  const told = dead.find(({ node }) => countDeclaring(without, node) === 0) ?? dead[0];
  return told ? { key: 'answer.members.dead', args: told } : { key: 'answer.members.alive', args: {} };
};

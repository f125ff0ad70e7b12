import type { ResultDescriber } from '../../../core/model/result.ts';
import type { Cart, State } from './state.ts';

const listItems = ({ versions }: Cart): string[] => [...new Set(versions.flatMap(({ items }) => items))].sort();

export const multiPrimaryResult: ResultDescriber<State> = ({ running, worldView }) => {
  const carts = running.flatMap(({ state }) => (state.role === 'server' ? JSON.stringify(listItems(state.cart)) : []));
  const isWhole = worldView.links.every(({ id, ends }) => ends.every((end) => worldView.isLinkUsable(id, end)));
  // In a whole network, the carts differ only by the writes that are under way.
  if (carts.length < 2 || (new Set(carts).size > 1 && isWhole)) return null;
  return {
    key: new Set(carts).size === 1 ? 'answer.replicas.equal' : 'answer.replicas.differ',
    args: { count: carts.length },
  };
};

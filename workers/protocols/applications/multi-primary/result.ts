import type { ResultTeller } from '../../../core/model/result.ts';
import type { Cart, State } from './state.ts';

const listItems = ({ versions }: Cart): string[] => [...new Set(versions.flatMap(({ items }) => items))].sort();

export const multiPrimaryResult: ResultTeller<State> = ({ running }) => {
  const carts = running.flatMap(({ state }) => (state.role === 'server' ? JSON.stringify(listItems(state.cart)) : []));
  if (carts.length < 2) return null;
  return {
    key: new Set(carts).size === 1 ? 'answer.replicas.same' : 'answer.replicas.differ',
    args: { count: carts.length },
  };
};

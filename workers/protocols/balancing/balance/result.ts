import type { ResultTeller } from '../../../core/model/result.ts';
import type { Config, State } from './state.ts';

export const balanceResult: ResultTeller<State> = ({ running, worldView }) => {
  const balancer = running.find(({ state }) => state.role === 'balancer');
  if (balancer?.state.role !== 'balancer') return { key: 'answer.balancer.none', args: {} };
  const { node } = balancer;
  const { out } = balancer.state;
  const { servers } = worldView.config(node, 'balance') as Config;
  const used = servers.filter((server) => !out.some((each) => each.node === server));
  const dead = used.filter((server) => !worldView.isUp(server));
  if (dead.length > 0) return { key: 'answer.balancer.unaware', args: { node, nodes: dead } };
  return { key: 'answer.balancer.servers', args: { node, count: used.length, all: servers.length } };
};

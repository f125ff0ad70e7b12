import type { ResultTeller } from '../../../core/model/result.ts';
import type { NodeId } from '../../../core/model/topology.ts';
import { reachableNodes } from '../../shared/folds/reach.ts';
import type { Config, State } from './state.ts';

export const balanceResult: ResultTeller<State> = ({ running, worldView }, without) => {
  const balancer = running.find(({ state }) => state.role === 'balancer');
  if (balancer?.state.role !== 'balancer') return { key: 'answer.balancer.none', args: {} };
  const answers = (node: NodeId): boolean => worldView.isUp(node) && !worldView.isPaused(node);
  const down = without.running.find(
    ({ node, state }) => state.role === 'balancer' && worldView.nodes.includes(node) && !answers(node),
  );
  if (down) return { key: 'answer.balancer.down', args: { node: down.node } };
  const { node } = balancer;
  const { out, panic } = balancer.state;
  if (panic) return { key: 'answer.balancer.panic', args: { node } };
  const reached = reachableNodes(worldView)(node);
  const { servers, healthInterval } = worldView.config(node, 'balance') as Config;
  const used = servers.filter((server) => !out.some((each) => each.node === server));
  const dead = used.filter((server) => !answers(server) || !reached.has(server));
  const why = healthInterval === 0 ? 'unchecked' : 'unaware';
  if (dead.length > 0) return { key: `answer.balancer.${why}`, args: { node, nodes: dead } };
  const all = servers.filter((server) => worldView.nodes.includes(server)).length;
  return { key: 'answer.balancer.servers', args: { node, count: used.length, all } };
};

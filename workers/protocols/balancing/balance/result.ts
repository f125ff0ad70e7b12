import type { ResultDescriber, RunEnd } from '../../../core/model/result.ts';
import type { NodeId } from '../../../core/model/topology.ts';
import { numberMapValues } from '../../../core/util/number-map.ts';
import { reachableNodes } from '../../shared/folds/reach.ts';
import type { BalancerState, Config, State } from './state.ts';

/** The servers that gain and lose most requests, if both do so by more than a fifth. */
function findShift(changed: RunEnd<State>, without: RunEnd<State>) {
  const shifts = changed.running.flatMap(({ node, state }) => {
    const usual = without.running.find((each) => each.node === node)?.state;
    if (state.role !== 'server' || usual?.role !== 'server' || state.bootedAt !== usual.bootedAt) return [];
    const gain = state.arrived - usual.arrived;
    return 5 * Math.abs(gain) > usual.arrived ? { node, gain } : [];
  });
  const [most] = shifts.sort((a, b) => b.gain - a.gain);
  const least = shifts.at(-1);
  if (!most || !least || most.gain <= 0 || least.gain >= 0) return null;
  return { to: most.node, more: most.gain, from: least.node, fewer: -least.gain };
}

/** A restarted server without any request, at which the balancer still waits for answers from before the crash. */
function findIdle({ running }: RunEnd<State>, { underway }: BalancerState) {
  const [idle] = running.flatMap(({ node, state }) => {
    if (state.role !== 'server' || state.arrived > 0) return [];
    const lost = numberMapValues(underway).filter(({ server, at }) => server === state.index && at < state.bootedAt);
    return lost.length > 0 ? { to: node, count: lost.length } : [];
  });
  return idle;
}

/** The nodes that could answer the balancer. */
function findAnswering({ worldView }: RunEnd<State>, balancer: NodeId): ReadonlySet<NodeId> {
  const reached = worldView.nodes.includes(balancer) ? [...reachableNodes(worldView)(balancer)] : [];
  return new Set(reached.filter((node) => worldView.isUp(node) && !worldView.isPaused(node)));
}

export const balanceResult: ResultDescriber<State> = (changed, without) => {
  const { running, worldView } = changed;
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
  const { servers, healthInterval } = worldView.config(node, 'balance') as Config;
  const used = servers.filter((server) => !out.some((each) => each.node === server));
  const answering = findAnswering(changed, node);
  // The balancer states the dead servers as its condition.
  if (used.some((server) => !answering.has(server))) {
    return healthInterval === 0 ? { key: 'answer.balancer.unchecked', args: { node } } : null;
  }
  const idle = findIdle(changed, balancer.state);
  if (idle) return { key: 'answer.balancer.idle', args: { node, ...idle } };
  const hasSameRotation = without.running.some(
    ({ state }) => state.role === 'balancer' && state.out.length === out.length,
  );
  const shift = hasSameRotation && findShift(changed, without);
  if (shift) return { key: 'answer.balancer.shift', args: shift };
  const all = servers.filter((server) => worldView.nodes.includes(server)).length;
  return { key: 'answer.balancer.servers', args: { node, count: used.length, all } };
};

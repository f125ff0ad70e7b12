/** Instances that join and leave during a run. */
import type { NodeId } from '../../../core/model/topology.ts';
import { numberMapValues } from '../../../core/util/number-map.ts';
import { isDrained } from '../../balancing/balancer.ts';
import type { Process, State } from './state.ts';

/** Such an instance is called only after its control plane has found it ready. */
export const isWatched = (self: Process, node: NodeId): boolean => Boolean(self.peerConfig?.(node)?.controlPlane);

/** Calls to a dismissed instance are soon the oldest, so a search of all calls is seldom needed. */
const CALLS_SEARCHED = [16, Infinity];

export function mayLeave(states: readonly State[], node: NodeId): boolean {
  const needs = (state: State, limit: number): boolean =>
    state.role === 'balancer'
      ? !isDrained(state, node)
      : numberMapValues(state.calls, limit).some((call) => call.node === node) ||
        state.peers.some(({ usable }) => usable.includes(node));
  return !CALLS_SEARCHED.some((limit) => states.some((state) => needs(state, limit)));
}

import { leastOf, loadOf, explainEach, formatLoad, type Policy } from './policy.ts';
import { smoothStep } from './smooth-wrr.ts';

/**
 * Picks the server with the fewest active requests for its weight. nginx breaks ties by smooth weighted round-robin.
 */
export const leastConnections: Policy<{ readonly current: readonly number[] }> = {
  id: 'least-connections',
  source: 'nginx, ngx_http_upstream_get_least_conn_peer',
  initial: (servers) => ({ current: Array.from({ length: servers }, () => 0) }),
  pick(state, candidates) {
    const least = leastOf(candidates, loadOf);
    const equals = candidates.filter((candidate) => loadOf(candidate) === loadOf(least));
    const why = () => ({ steps: [...explainEach(candidates, formatLoad), `min = ${formatLoad(least)}`] });
    // Without a tie, nginx leaves the current weights unchanged.
    if (equals.length === 1) return { server: least.index, state, why };
    const { chosen, after } = smoothStep(state.current, equals);
    return { server: chosen.index, state: { current: after }, why, weighed: equals };
  },
};

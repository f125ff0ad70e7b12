import { leastOf, loadOf, tellEach, tellLoad, type Policy } from './policy.ts';
import { smoothStep } from './smooth-wrr.ts';

/** The fewest requests under way for its weight; among equals nginx goes round, by its smooth weighted round-robin. */
export const leastConnections: Policy<{ readonly current: readonly number[] }> = {
  id: 'least-connections',
  source: 'nginx, ngx_http_upstream_get_least_conn_peer',
  initial: (servers) => ({ current: Array.from({ length: servers }, () => 0) }),
  pick(state, candidates) {
    const least = leastOf(candidates, loadOf);
    const equals = candidates.filter((candidate) => loadOf(candidate) === loadOf(least));
    const why = { steps: [...tellEach(candidates, tellLoad), `min = ${tellLoad(least)}`] };
    // With one alone nginx does not touch the weights.
    if (equals.length === 1) return { server: least.index, state, why };
    const { chosen, after } = smoothStep(state.current, equals);
    return { server: chosen.index, state: { current: after }, why, weighed: equals };
  },
};

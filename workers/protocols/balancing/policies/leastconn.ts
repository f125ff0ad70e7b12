import { decimal, leastOf, explainEach, type Candidate, type Policy } from './policy.ts';

/** HAProxy divides integers, so loads that differ by less than 1/PARTS count as equal. */
const PARTS = 256;

const requestsAt = ({ active, bound = 0 }: Candidate): number => active + bound;

function loadWithNext(candidate: Candidate): number {
  const requests = requestsAt(candidate);
  return requests === 0 ? 0 : Math.floor(((requests + 1) * PARTS) / candidate.weight);
}

function formatLoad(candidate: Candidate): string {
  const [requests, { weight }] = [requestsAt(candidate), candidate];
  return requests === 0 ? '0' : `(${requests} + 1) / ${decimal(weight)} = ${decimal((requests + 1) / weight)}`;
}

/**
 * Picks an idle server, or else the one with the fewest requests for its weight, counting this request. A tie goes to
 * the server whose count has been unchanged for longest.
 */
export const leastconn: Policy<null> = {
  id: 'leastconn',
  source: 'HAProxy `balance leastconn`, src/lb_fwlc.c',
  initial: () => null,
  pick(state, candidates) {
    const lowest = loadWithNext(leastOf(candidates, loadWithNext));
    const least = leastOf(candidates, (one) => (loadWithNext(one) === lowest ? (one.changed ?? 0) : Infinity));
    const why = () => ({ steps: [...explainEach(candidates, formatLoad), `min = ${formatLoad(least)}`] });
    return { server: least.index, state, why };
  },
};

import { decimal, explainEach, type Candidate, type Policy } from './policy.ts';

function effectiveWeight({ weight, penalty = 0 }: Candidate): number {
  return Math.max(0, weight - penalty);
}

/**
 * One step of nginx's smooth weighted round-robin: each candidate's current weight grows by its weight; the greatest
 * (the first on a tie) is chosen, and its current weight falls by the sum of all weights.
 */
export function smoothStep(
  current: readonly number[],
  candidates: readonly Candidate[],
): { readonly chosen: Candidate; readonly peak: number; readonly total: number; readonly after: readonly number[] } {
  const after = current.slice();
  let chosen = candidates[0]!;
  let peak = -Infinity;
  let total = 0;
  for (const candidate of candidates) {
    const weight = effectiveWeight(candidate);
    const grown = after[candidate.index]! + weight;
    after[candidate.index] = grown;
    total += weight;
    if (grown <= peak) continue;
    peak = grown;
    chosen = candidate;
  }
  after[chosen.index] = peak - total;
  return { chosen, peak, total, after };
}

/** Smooth weighted round-robin: 5,1,1 → a a b a c a a. */
export const smoothWrr: Policy<{ readonly current: readonly number[] }> = {
  id: 'smooth-wrr',
  source: 'nginx, ngx_http_upstream_get_peer (the default `upstream` method)',
  initial: (servers) => ({ current: Array.from({ length: servers }, () => 0) }),
  pick({ current }, candidates) {
    const { chosen, peak, total, after } = smoothStep(current, candidates);
    const sums = explainEach(candidates, (one) => sumText(current[one.index]!, effectiveWeight(one)));
    return {
      server: chosen.index,
      state: { current: after },
      weighed: candidates,
      why: () => ({
        steps: [...sums, `max = ${signed(peak)}`],
        after: `${chosen.server}: ${signed(peak)} − ${decimal(total)} = ${signed(peak - total)}`,
      }),
    };
  },
};

function sumText(current: number, weight: number): string {
  return `${signed(current)} + ${decimal(weight)} = ${signed(current + weight)}`;
}

/** A number with a typographic minus sign. */
function signed(value: number): string {
  return decimal(value).replace('-', '−');
}

import { commonDivisor, greatestOf, placeAfter, explainEach, type Candidate, type Policy } from './policy.ts';

/** A server's weight as an integer of at least 1, since IPVS supports no fractional weights. */
function whole({ weight }: Candidate): number {
  return Math.max(1, Math.round(weight));
}

/** The greatest common divisor of the weights. */
function divisorOf(candidates: readonly Candidate[]): number {
  let divisor = 0;
  for (const candidate of candidates) {
    divisor = commonDivisor(whole(candidate), divisor);
    if (divisor === 1) break;
  }
  return divisor;
}

/**
 * Converts the round's weight threshold (`current`) to a multiple of the weights' new greatest common divisor, as Linux
 * does when servers change. `step` is the old divisor, and `now` the new one.
 */
function inSteps({ current, step }: { readonly current: number; readonly step: number }, now: number): number {
  const least = current - step + 1;
  return now === 1 ? least : (Math.floor(least / now) + 1) * now;
}

/**
 * Weighted round-robin as in Linux: each round serves the servers whose weight is at least the current weight, which
 * starts at the greatest weight and falls by the greatest common divisor. Bursty: 4,3,2 → a a b a b c a b c.
 */
export const wrr: Policy<{ readonly last: number; readonly current: number; readonly step: number }> = {
  id: 'wrr',
  source: 'Linux IPVS, net/netfilter/ipvs/ip_vs_wrr.c',
  initial: () => ({ last: -1, current: 0, step: 1 }),
  // After a change of servers, the round continues from the first server (ip_vs_wrr_dest_changed).
  anew: (state) => ({ ...state, last: -1 }),
  pick(state, candidates) {
    const step = divisorOf(candidates);
    const most = greatestOf(candidates, whole);
    let current = state.current === 0 ? most : Math.min(most, inSteps(state, step));
    for (let place = placeAfter(candidates, state.last); ; place++) {
      if (place === candidates.length) {
        place = 0;
        current = current - step <= 0 ? most : current - step;
      }
      const candidate = candidates[place]!;
      if (whole(candidate) < current) continue;
      const { index } = candidate;
      return {
        server: index,
        state: { last: index, current, step },
        why: () => ({
          steps: [...explainEach(candidates, (one) => `w = ${whole(one)}`), `w = ${whole(candidate)} ≥ ${current}`],
        }),
      };
    }
  },
};

import { decimal, greatestOf, placeAfter, explainEach, type Policy } from './policy.ts';

/**
 * Interleaved weighted round-robin: round r, from 1 to the greatest weight, serves each server whose weight is at least
 * r. Weights 5,1,1 → a b c a a a a.
 */
export const interleavedWrr: Policy<{ readonly last: number; readonly round: number }> = {
  id: 'interleaved-wrr',
  source:
    'Tabatabaee, Le Boudec, Boyer: "Interleaved Weighted Round-Robin: A Network Calculus Analysis", 2020, algorithm 1',
  initial: () => ({ last: -1, round: 1 }),
  pick(state, candidates) {
    const most = greatestOf(candidates, ({ weight }) => weight);
    let { round } = state;
    for (let place = placeAfter(candidates, state.last); ; place++) {
      if (place === candidates.length) {
        place = 0;
        round = round + 1 > most ? 1 : round + 1;
      }
      const { index, weight } = candidates[place]!;
      // Skips a server whose weight is below the round number. That threshold is capped at the greatest weight, so that
      // a server is still found when slow start has pushed all weights below 1.
      if (weight < Math.min(round, most)) continue;
      return {
        server: index,
        state: { last: index, round },
        why: () => ({
          steps: [
            ...explainEach(candidates, (one) => `w = ${decimal(one.weight)}`),
            `w = ${decimal(weight)} ≥ r = ${round}`,
          ],
        }),
      };
    }
  },
};

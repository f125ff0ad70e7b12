import { decimal, explainEach, type Candidate, type Policy } from './policy.ts';

/** The number of equal steps into which a random draw divides the sum of the weights, which need not be an integer. */
const PARTS = 0x100000000;

/** The server whose interval contains `mark`, when all weights are laid end to end. */
export function serverAtMark(candidates: readonly Candidate[], mark: number): Candidate {
  let before = 0;
  for (const candidate of candidates) {
    before += candidate.weight;
    if (mark < before) return candidate;
  }
  return candidates.at(-1)!;
}

/**
 * Draws a candidate with a probability in proportion to its weight. `mark` is the random point within the sum of the
 * weights.
 */
export function drawnByWeight(
  candidates: readonly Candidate[],
  draw: (below: number) => number,
): { readonly drawn: Candidate; readonly mark: number; readonly total: number } {
  let total = 0;
  for (const { weight } of candidates) total += weight;
  const mark = (draw(PARTS) / PARTS) * total;
  return { drawn: serverAtMark(candidates, mark), mark, total };
}

/** Picks a candidate at random, with a probability in proportion to its weight. */
export const weightedRandom: Policy<null> = {
  id: 'weighted-random',
  source: 'HAProxy `balance random(1)`',
  initial: () => null,
  pick(state, candidates, _asked, draw) {
    const { drawn, mark, total } = drawnByWeight(candidates, draw);
    return {
      server: drawn.index,
      state,
      why: () => ({
        steps: [
          ...explainEach(candidates, ({ weight }) => `w = ${decimal(weight)}`),
          `u · ${decimal(total)} = ${decimal(mark)}`,
        ],
      }),
    };
  },
};

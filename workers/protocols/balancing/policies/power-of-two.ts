import { edf, type Line } from './edf.ts';
import { leastOf, loadOf, explainEach, formatLoad, type Candidate, type Policy } from './policy.ts';
import { drawnByWeight } from './weighted-random.ts';

/** Draws `count` candidates by weight, without replacement, as nginx's `random two` does. */
function drawnApart(candidates: readonly Candidate[], count: number, draw: (below: number) => number): Candidate[] {
  if (count === 0 || candidates.length === 0) return [];
  const { drawn } = drawnByWeight(candidates, draw);
  return [drawn, ...drawnApart(candidates.toSpliced(candidates.indexOf(drawn), 1), count - 1, draw)];
}

/** `count` candidates drawn at random, with replacement: a server may be drawn twice. */
function drawnOf(
  candidates: readonly Candidate[],
  count: number,
  draw: (below: number) => number,
): readonly Candidate[] {
  const { weight } = candidates[0]!;
  const isEven = candidates.every((candidate) => candidate.weight === weight);
  const drawn: Candidate[] = [];
  while (drawn.length < count) {
    drawn.push(isEven ? candidates[draw(candidates.length)]! : drawnByWeight(candidates, draw).drawn);
  }
  return drawn;
}

/**
 * Power of d choices: of d random candidates, picks the one with the fewest active requests, and the first drawn on a
 * tie. Weights apply to both the draw and the comparison. With unequal weights Envoy draws nothing: it takes turns by
 * weight ÷ (active requests + 1).
 */
export const powerOfTwo: Policy<Line | null> = {
  id: 'power-of-two',
  source:
    'Envoy LEAST_REQUEST (choice_count), with weights HAProxy `balance random(d)`; Mitzenmacher: "The Power of Two Choices in Randomized Load Balancing", 2001',
  initial: () => null,
  pick(state, candidates, asked, draw, settings) {
    const { choices, like } = settings;
    if (like === 'envoy' && candidates.some(({ weight }) => weight !== candidates[0]!.weight)) {
      const loaded = candidates.map((one) => ({ ...one, weight: one.weight / (one.active + 1) }));
      return edf.pick(state ?? edf.initial((asked.pool?.all ?? candidates).length), loaded, asked, draw, settings);
    }
    const drawn = (like === 'nginx' ? drawnApart : drawnOf)(candidates, Math.max(1, choices), draw);
    const least = leastOf(drawn, loadOf);
    return {
      server: least.index,
      state,
      why: () => ({ steps: [...explainEach(drawn, formatLoad), `min = ${formatLoad(least)}`] }),
      drawn: drawn.map(({ index }) => index),
    };
  },
};

import type { HuntOutcome } from '../../core/contract/types.ts';

/** What became of the seeds, in their order. */
export function tally(outcomes: readonly HuntOutcome[]) {
  const sorted = outcomes.toSorted((a, b) => a.seed - b.seed);
  return {
    tried: sorted.length,
    fine: sorted.filter(({ result }) => result === 'fine').length,
    violations: sorted.flatMap((outcome) =>
      outcome.result === 'violation'
        ? [(({ seed, invariant, event, time: at }) => ({ seed, invariant, event, time: at }))(outcome)]
        : [],
    ),
    unknown: sorted.flatMap((outcome) =>
      outcome.result === 'unknown' ? [{ seed: outcome.seed, invariant: outcome.invariant }] : [],
    ),
    halted: sorted.flatMap((outcome) =>
      outcome.result === 'halted'
        ? [{ seed: outcome.seed, problem: outcome.problem.key, args: outcome.problem.args }]
        : [],
    ),
  };
}

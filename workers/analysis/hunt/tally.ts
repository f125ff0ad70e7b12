import type { HuntOutcome } from '../../core/contract/types.ts';
import { Folds } from '../../core/kernel/folds.ts';
import { fileError, type FileProblemKey } from '../../io/text/file-error.ts';
import { explainViolation } from '../verdicts.ts';
import type { Hunt } from './hunt.ts';

/** Summarises the outcomes of the seeds, in seed order. */
export function tally(outcomes: readonly HuntOutcome[], { scenario, registry }: Pick<Hunt, 'scenario' | 'registry'>) {
  const sorted = outcomes.toSorted((a, b) => a.seed - b.seed);
  const { invariants } = new Folds({ scenario, registry, seed: 0, interventions: [], folds: 'invariants' }).checks;
  const sometimes = invariants
    .filter(({ sense }) => sense === 'sometimes')
    .map(({ name }) => [name, sorted.filter(({ reached }) => reached?.includes(name)).length] as const);
  return {
    tried: sorted.length,
    fine: sorted.filter(({ result }) => result === 'fine').length,
    violations: sorted.flatMap((outcome) => {
      if (outcome.result !== 'violation') return [];
      const { seed, invariant, event, time, args } = outcome;
      const reason = args && explainViolation({ invariant, args }, registry);
      return [{ seed, invariant, event, time, ...(reason && { reason }) }];
    }),
    unknown: sorted.flatMap((outcome) =>
      outcome.result === 'unknown' ? [{ seed: outcome.seed, invariant: outcome.invariant, why: outcome.why }] : [],
    ),
    halted: sorted.flatMap((outcome) => {
      if (outcome.result !== 'halted') return [];
      const { key, args } = outcome.problem;
      return [{ seed: outcome.seed, problem: key, args, text: fileError(key as FileProblemKey, args).message }];
    }),
    ...(sometimes.length > 0 && { sometimes: Object.fromEntries(sometimes) }),
  };
}

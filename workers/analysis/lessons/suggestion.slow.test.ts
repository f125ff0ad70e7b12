// Every built-in scenario keeps the promise of its "try" sentence.
import { expect, test } from 'vitest';
import { protocolsOf } from '../../core/kernel/folds.ts';
import { usualFaults } from '../../core/model/fault.ts';
import { changesRun } from '../../core/model/presentation/suggestion.ts';
import type { Scenario } from '../../core/model/scenario.ts';
import { finish } from '../../dev/testing/small.ts';
import { applySettings } from '../../io/scenarios/settings.ts';
import { builtinScenarios, registry } from '../../protocols/registry.ts';
import { explorable } from '../explorable.ts';
import { Explorer } from '../explore/explore.ts';
import { huntSeed } from '../hunt/hunt.ts';
import { judgeSuggestion } from './suggestion.ts';

const cases = builtinScenarios.map((scenario) => [scenario.id, scenario] as const);
const opens = (search: string) => cases.filter(([, { suggestion }]) => suggestion?.open === search);
const searching = [...opens('explore'), ...opens('hunt')];

test.each(cases.filter((each) => !searching.includes(each)))(
  '%s: the suggestion has the result that it promises, and the run without it has not',
  (_id, scenario) => {
    const results = finish(judgeSuggestion({ scenario, registry }));
    expect(results.length).toBeGreaterThan(0);
    expect(results.filter(({ met }) => !met)).toEqual([]);
    expect(results.some(({ without }) => !without.met)).toBe(changesRun(scenario.suggestion!));
  },
);

const STATES = 200_000;
/** With crashes there is no last state. */
const DEPTH = 8;
const SEEDS = 200;

/** The checks that fail in the search that a suggestion opens. */
function findViolated(scenario: Scenario, open: string | undefined): string[] {
  if (open === 'explore') {
    const allowance = { losses: 0, duplicates: 0, crashes: 0, ...scenario.allows };
    const explorer = new Explorer(explorable(scenario, registry), registry, allowance);
    return explorer
      .explore({ states: STATES, depth: scenario.allows?.crashes ? DEPTH : Infinity })
      .violations.map(({ invariant }) => invariant);
  }
  const faults = usualFaults(protocolsOf(scenario, registry).map(({ view }) => view));
  const outcomes = Array.from(
    { length: SEEDS },
    (_, seed) => huntSeed({ scenario, registry, faults }, seed + 1).outcome,
  );
  return outcomes.flatMap((outcome) => (outcome.result === 'violation' ? [outcome.invariant] : []));
}

test.each(searching)(
  '%s: the search finds the promised violation, and without the suggestion none',
  (_id, scenario) => {
    const suggestion = scenario.suggestion!;
    const found = findViolated(applySettings(scenario, suggestion, registry), suggestion.open);
    const violated = [...new Set(found)].map((invariant) => ({ kind: 'check', invariant, violated: true }));
    expect(suggestion.expect).toHaveLength(1);
    expect(violated).toContainEqual(suggestion.expect![0]);
    expect(findViolated(scenario, suggestion.open)).toEqual([]);
  },
);

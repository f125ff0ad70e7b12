// Every built-in scenario keeps the promise of its "try" sentence.
import { describe, expect, test } from 'vitest';
import { changesRun } from '../../core/model/presentation/suggestion.ts';
import { finish } from '../../dev/testing/small.ts';
import { builtinScenarios, registry } from '../../protocols/registry.ts';
import { judgeSuggestion } from './suggestion.ts';

describe.each(builtinScenarios.filter(({ suggestion }) => suggestion).map((each) => [each.id, each] as const))(
  '%s',
  (_id, scenario) => {
    test('the suggestion has the result that it promises, and the run without it has not', () => {
      const results = finish(judgeSuggestion({ scenario, registry }));
      expect(results.length).toBeGreaterThan(0);
      expect(results.filter(({ met }) => !met)).toEqual([]);
      expect(results.some(({ without }) => !without.met)).toBe(changesRun(scenario.suggestion!));
    });
  },
);

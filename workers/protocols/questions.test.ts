// Until its button is pressed, a scenario's question stands above the run without the suggested action.
import { expect, test } from 'vitest';
import { textInLanguage } from '../core/model/presentation/lesson.ts';
import type { Scenario } from '../core/model/scenario.ts';
import { isSameJson } from '../core/util/canonical.ts';
import { applySettings } from '../io/scenarios/settings.ts';
import { warningsOf } from '../io/scenarios/warnings.ts';
import { builtinScenarios, registry } from './registry.ts';

const FAULTS_AND_REPAIRS = ['crash', 'restart', 'cut', 'partition', 'restore', 'heal', 'drop', 'drop-message'];

const idsOf = (isWrong: (scenario: Scenario) => boolean): string[] =>
  builtinScenarios.filter(isWrong).map(({ id }) => id);

test('a fault or repair that only the button brings is asked with "if"', () => {
  const stated = idsOf(({ suggestion, text }) => {
    const isBrought = suggestion?.do?.some(({ kind }) => FAULTS_AND_REPAIRS.includes(kind)) ?? false;
    return isBrought && !(/\bif\b/i.test(text.en.try) && text.zh.try.includes('如果'));
  });
  expect(stated).toEqual([]);
});

test('a crash that a question states is in the run', () => {
  const untrue = idsOf(
    ({ text, interventions }) =>
      /crash.*\. /.test(text.en.try) && interventions.every((own) => own.do.kind !== 'crash'),
  );
  expect(untrue).toEqual([]);
});

test('a button offers what the run does by itself only at another time, and says so', () => {
  const repeated = idsOf(({ suggestion: { do: actions = [], set, label = '' } = {}, interventions }) => {
    const isOwn = interventions.some(
      ({ do: own }) => actions.some((action) => isSameJson(action, own)) || ('set' in own && isSameJson(own.set, set)),
    );
    return isOwn && !/\d s\b|from the start/.test(textInLanguage('en', label));
  });
  expect(repeated).toEqual([]);
});

test('a button that changes settings brings no warning about them', () => {
  const warned = builtinScenarios.flatMap((scenario) => {
    if (!scenario.suggestion?.set) return [];
    const known = warningsOf(scenario, registry);
    const after = warningsOf(applySettings(scenario, scenario.suggestion, registry), registry);
    return after.filter((each) => !known.some((old) => isSameJson(old, each))).map((each) => [scenario.id, each]);
  });
  expect(warned).toEqual([]);
});

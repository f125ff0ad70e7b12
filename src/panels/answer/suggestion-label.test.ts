import { expect, test } from 'vitest';
import { builtinScenarios } from '../../../workers/protocols/registry.ts';
import { plainNames } from '../../base/i18n/names.ts';
import { loadDeferredTexts, loadProtocols } from '../../base/i18n/text.ts';
import { suggestionLabel } from './suggestion-label.ts';

test('every button has a short label in words', async () => {
  await Promise.all([loadDeferredTexts(), loadProtocols()]);
  const labels = builtinScenarios.map((scenario) => suggestionLabel(scenario.suggestion!, scenario, plainNames, true));
  expect(labels.filter((label) => label.length > 56 || /[{}[\]]|answer\./.test(label))).toEqual([]);
});

test('a button without a label of its own names the bug that it turns on', async () => {
  await Promise.all([loadDeferredTexts(), loadProtocols()]);
  const scenario = builtinScenarios.find(({ id }) => id === 'raft-figure-8')!;
  const label = suggestionLabel({ bugs: ['commit-old-terms'] }, scenario, plainNames, true);
  expect(label).toBe('Run with the bug “commit-old-terms”');
});

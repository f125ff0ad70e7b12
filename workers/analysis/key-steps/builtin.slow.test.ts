// Every built-in scenario has key steps, as it opens and with its suggestion.
import { expect, test } from 'vitest';
import { KEY_STEPS_MAX } from '../../core/model/presentation/key-steps.ts';
import { changesRun } from '../../core/model/presentation/suggestion.ts';
import { finish } from '../../dev/testing/small.ts';
import { builtinScenarios, catalog, registry } from '../../protocols/registry.ts';
import { findKeySteps } from './key-steps.ts';
import { findNamed } from './named.ts';
import { stepText, type Texts } from './plain-text.ts';
import { loadStepsRequest } from './request.ts';
import { startSuggested } from './suggested.ts';

const files = import.meta.glob<Texts>('../../protocols/**/text.en.ts', { eager: true, import: 'texts' });
const captions: Texts = Object.assign({}, ...Object.values(files));

const cases = builtinScenarios.flatMap((scenario) => {
  const { id, suggestion = {} } = scenario;
  const suggested = [id, 'steps', scenario, suggestion] as const;
  return changesRun(suggestion) ? [[id, 'stepsBefore', scenario, {}] as const, suggested] : [suggested];
});

test.each(cases)('%s has three to seven %s, and each named step occurs', async (id, list, scenario, suggestion) => {
  const tapes = finish(startSuggested({ scenario, registry }, suggestion));
  const request = await loadStepsRequest(scenario, tapes, catalog);
  const { steps, missing } = finish(findKeySteps(request));
  const named = request.wording.named?.[id]?.[list];
  expect(missing).toBeUndefined();
  expect(steps).toHaveLength(named?.length ?? steps.length);
  expect(steps.length).toBeGreaterThanOrEqual(3);
  expect(steps.length).toBeLessThanOrEqual(KEY_STEPS_MAX);

  const written = steps
    .flatMap(({ sentence, reason }) => [sentence, reason])
    .filter((text) => text !== null && 'en' in text);
  expect(written.filter(({ en, zh }) => /[{}]/.test(en + zh) || !/\p{Script=Han}/u.test(zh))).toEqual([]);

  // No two steps differ only in a number.
  const isNode = (name: string) => scenario.topology.nodes.some(({ label }) => label === name);
  const withoutNumbers = steps.map((step) =>
    stepText(step, scenario.topology, captions, 'en').replace(/(?<![\w-])\d[\d.,]*/g, (number) =>
      isNode(number) ? number : '#',
    ),
  );
  expect.soft(withoutNumbers.filter((text, at) => withoutNumbers.indexOf(text) < at)).toEqual([]);

  // A step without a run is found in A, and speaks for B too.
  const shared = named?.filter((step) => step.in === undefined) ?? [];
  const told = (all: typeof steps) =>
    all.filter(({ run }) => run === null).map((step) => stepText(step, scenario.topology, captions, 'en'));
  const inB = tapes[1] && finish(findNamed(tapes[1], shared, scenario.opening.time, request.wording));
  expect(told(inB?.steps ?? steps)).toEqual(told(steps));
});

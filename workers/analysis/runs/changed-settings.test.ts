import { expect, test } from 'vitest';
import { SECOND } from '../../core/model/time.ts';
import type { JsonObject } from '../../core/util/json.ts';
import { finish } from '../../dev/testing/small.ts';
import { catalog, registry } from '../../protocols/registry.ts';
import { answerSuggestion } from '../answer/suggestion.ts';
import { findKeySteps } from '../key-steps/key-steps.ts';
import { loadStepsRequest } from '../key-steps/request.ts';
import { startSuggested } from '../key-steps/suggested.ts';

/** Changes the settings of a round-robin balancer. */
async function change(set: JsonObject, at = SECOND) {
  const suggestion = { at, do: [{ kind: 'configure', node: 'LB', process: 'balance', set }] } as const;
  const run = { scenario: { ...(await catalog.scenario('balance-turns'))!, suggestion }, registry };
  const request = await loadStepsRequest(run.scenario, finish(startSuggested(run, suggestion)), catalog);
  return { step: finish(findKeySteps(request)).steps[0]!, answer: finish(answerSuggestion(run)).sentences };
}

test('a step names the changed settings with their values', async () => {
  const { step } = await change({ attemptTimeout: 2 * SECOND, weights: [1, 1, 5] });
  expect(step.sentence).toMatchObject({ en: 'LB is set to attemptTimeout = 2s and weights = [1, 1, 5].' });
});

test.each([0, 0.7, 1.3])('the answer says that round-robin ignores weights that are set at %d s', async (seconds) => {
  const { answer } = await change({ weights: [1, 1, 5] }, seconds * SECOND);
  expect(answer).toEqual([{ key: 'answer.ignored', args: { needs: 'policy: smooth-wrr' }, about: 'setting' }]);
});

test.each<JsonObject>([{ weights: [1, 0, 5] }, { weights: [1, 1, 5], policy: 'wrr' }, { attempts: 2 }])(
  '%j is not said to be ignored',
  async (set) => {
    const { answer } = await change(set);
    expect(answer.map(({ key }) => key)).not.toContain('answer.ignored');
  },
);

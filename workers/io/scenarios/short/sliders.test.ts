import { expect, test } from 'vitest';
import { MILLISECOND } from '../../../core/model/time.ts';
import { registry } from '../../../protocols/registry.ts';
import { applySettings } from '../settings.ts';
import { warningsOf } from '../warnings.ts';
import { readShort } from './yaml.ts';

const read = (sliders: string) =>
  readShort(`parts:\n  users: { is: clients, calls: api }\n  api: service\nsliders: ${sliders}\n`, registry).scenario;

test('a slider’s numbers are read in the units of its setting, and stay when that is set', () => {
  const scenario = read(
    '[{ setting: api.work, from: 5ms, to: 0.1s, label: Work }, { setting: links.loss, from: 0, to: 10%, step: 1% }]',
  );
  expect(applySettings(scenario, { set: { 'api.work': 20 * MILLISECOND } }, registry).sliders).toEqual([
    { setting: 'api.work', from: 5 * MILLISECOND, to: 100 * MILLISECOND, label: { en: 'Work', zh: 'Work' } },
    { setting: 'links.loss', from: 0, to: 0.1, step: 0.01 },
  ]);
});

const count = '{ setting: api.count, from: 1, to: 2 }';

test.each([
  ['{ setting: api.work, from: 5, to: 1s }', /sliders\.from.*unit/],
  ['{ setting: api.count, from: 3 }', /to/],
  ['{ setting: api.count, from: 3, to: 2 }', /"from" must be less than "to"/],
  ['{ setting: links.loss, from: 0, to: 200%, step: 1% }', /sliders\.to/],
  ['{ setting: links.loss, from: 0, to: 1 }', /logarithmic/],
  ['{ setting: api.work, from: 0, to: 1s, step: 1us }', /more than 1,000 steps/],
  [`[${[count, count, count, count].join()}]`, /at most 3/],
])('%s is refused', (sliders, sentence) => {
  expect(() => read(sliders)).toThrow(sentence);
});

test('a slider without a numeric setting is left out with a warning', () => {
  const scenario = read(`[{ setting: api.cuont, from: 1, to: 2 }, ${count}]`);
  expect(scenario.sliders).toHaveLength(1);
  expect(warningsOf(scenario, registry)).toEqual([{ key: 'warning.sliders', args: { names: ['api.cuont'] } }]);
});

// What a person set is said by its name and in the unit that reads best.
import { describe, expect, test } from 'vitest';
import type { Intervention } from '../../../workers/core/model/intervention.ts';
import type { JsonObject } from '../../../workers/core/util/json.ts';
import type { Setting } from '../../../workers/core/model/setting.ts';
import { balanceSettings } from '../../../workers/protocols/balancing/balance/settings.ts';
import { balanceAppearance } from '../../../workers/protocols/balancing/balance/appearance.ts';
import { builtinScenarios } from '../../../workers/protocols/registry.ts';
import { partKinds } from '../../../workers/protocols/systems/parts/kinds.ts';
import { serviceAppearance } from '../../../workers/protocols/systems/service/appearance.ts';
import { serviceSettings } from '../../../workers/protocols/systems/service/settings.ts';
import { plainNames } from '../../base/i18n/names.ts';
import { translate } from '../../base/i18n/text.ts';
import { actionSentence, actionText } from './sentences.ts';

const set = (values: JsonObject, node?: string, place?: number): Intervention => ({
  kind: 'configure',
  ...(node !== undefined && { node }),
  process: 'balance',
  set: values,
  ...(place !== undefined && { of: { node: `S${place + 1}`, place } }),
});
const said = (action: Intervention): string => {
  const { key, args } = actionSentence(action, 'you');
  return translate(key, args);
};

test('what is told as a time is declared as one', () => {
  const times = Object.entries(balanceSettings).flatMap(([name, { type, live }]: [string, Setting]) =>
    type === 'duration' && live ? [name] : [],
  );
  expect(balanceAppearance.times?.toSorted()).toEqual(times.toSorted());
});

test('every duration of a part that can change during a run is written as a time', () => {
  const offered = new Set(Object.values(partKinds).flatMap(({ settings }) => Object.keys(settings)));
  const times = Object.entries(serviceSettings).flatMap(([name, { type, fixed }]: [string, Setting]) =>
    type === 'duration' && !fixed && offered.has(name) ? [name] : [],
  );
  expect(times.filter((name) => !serviceAppearance.times?.includes(name))).toEqual([]);
});

describe('a setting', () => {
  test.each([
    [set({ policy: 'smooth-wrr' }, 'LB'), 'You set the policy to Smooth weighted round-robin (nginx).'],
    [set({ weights: [5, 1, 0.5] }), 'You set the weights to 5, 1, 0.5.'],
    [set({ weights: [1, 5, 1] }, 'LB', 1), 'You set the weight of S2 to 5.'],
    [set({ connectionsMax: 9 }, 'LB'), 'You set the limit of requests in flight to 9.'],
    [set({ attemptTimeout: 250_000_000 }), 'You set the timeout per attempt to 250 ms.'],
    [set({ sticky: true }), 'You set the sticky sessions to on.'],
    [{ ...set({ draining: ['S2'] }, 'LB'), of: { node: 'S2' } }, 'You drained S2: it gets no new requests.'],
    [set({ failing: ['S3'] }, 'S3'), 'You made S3 answer every request with an error.'],
    [set({ failing: [] }, 'S3'), 'You let S3 serve requests again.'],
    [set({ rate: 200, burst: 3 }), 'You set requests per second = 200, burst size = 3 for Balance.'],
    [set({ unheardOf: 7 }), 'You set unheardOf = 7 for Balance.'],
  ])('%j', (action, sentence) => {
    expect(said(action)).toBe(sentence);
  });

  test('labels its branch and its undo', () => {
    expect(actionText(set({ rate: 2000 }), plainNames)).toBe('Set the requests per second to 2,000');
    expect(actionText(set({ failing: ['S3'] }, 'S3'), plainNames)).toBe('Let S3 fail');
  });
});

test('a run that begins again is named by its button, or else by its setting in words and with a unit', () => {
  const names = { ...plainNames, scenario: () => builtinScenarios.find(({ id }) => id === 'broker-slow-joiner')! };
  const named = (publishFrom: number): string => actionText({ kind: 'settings', set: { publishFrom } }, names);
  expect(named(100_000_000)).toBe('Let the ticker wait 100 ms');
  expect(named(50_000_000)).toMatch(/= 50\sms$/);
  expect(named(50_000_000)).not.toContain('publishFrom');
});

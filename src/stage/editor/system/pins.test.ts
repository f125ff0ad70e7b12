import { expect, test } from 'vitest';
import { settingIn } from '../../../../workers/analysis/lessons/settings.ts';
import { isNumeric } from '../../../../workers/core/model/units.ts';
import { shortFormOf } from '../../../../workers/io/scenarios/short/describe.ts';
import { expandShort } from '../../../../workers/io/scenarios/short/expand.ts';
import { undeclaredParameters } from '../../../../workers/io/scenarios/short/source.ts';
import { catalog, registry } from '../../../../workers/protocols/registry.ts';
import type { JsonObject } from '../../../../workers/core/util/json.ts';
import { completeEdit, renamed, without } from './document.ts';
import { suggestRange, togglePin } from './pins.ts';

const scenario = (await catalog.scenario('system-checkout'))!;
const form = shortFormOf(scenario, registry);

function pin(document: JsonObject, setting: string): JsonObject {
  const own = settingIn({ scenario, registry }, setting);
  return togglePin(document, [], [own], { setting, ...suggestRange(own, Number(own.default)) });
}

const pinnedIn = (document: JsonObject) =>
  expandShort(document, registry).scenario.sliders?.map(({ setting }) => setting);

test('every number of every part can be pinned', () => {
  const all = [...scenario.parameters, ...undeclaredParameters(scenario, registry)];
  const names = all.filter((each) => isNumeric(each) && !each.list && /^(?!links)\w+\.\w+$/.test(each.name));
  expect(names.length).toBeGreaterThan(50);
  for (const { name } of names) expect(pinnedIn(pin(form.document, name))).toEqual([name]);
});

test('a fourth pin takes the place of the first, and a second press takes a pin away', () => {
  const four = ['users.rate', 'api.count', 'db.work', 'api.workers'].reduce(pin, form.document);
  expect(pinnedIn(pin(four, 'db.work'))).toEqual(['api.count', 'api.workers']);
});

test('a pin follows its part’s name, and goes with its part', () => {
  const document = ['users.rate', 'billing.count'].reduce(pin, form.document);
  expect(pinnedIn(renamed(document, 'users', 'buyers', form))).toEqual(['buyers.rate', 'billing.count']);
  expect(pinnedIn(completeEdit(document, without(document, ['billing'], form), form))).toEqual(['users.rate']);
});

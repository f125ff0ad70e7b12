import { expect, test } from 'vitest';
import type { JsonObject } from '../../../workers/core/util/json.ts';
import { expandShort } from '../../../workers/io/scenarios/short/expand.ts';
import { registry } from '../../../workers/protocols/registry.ts';
import { loadDeferredTexts } from '../../base/i18n/text.ts';
import { editLabel } from './edit-label.ts';

const users = { is: 'clients', calls: 'api' };
const api = { is: 'service', work: '10ms' };
const shop = (values: JsonObject = {}, more: JsonObject = {}) => ({
  parts: { users, api: { ...api, ...values }, ...more },
});
const withDatabase = shop({ calls: 'db' }, { db: 'database' });

test.each<[string, JsonObject, JsonObject]>([
  ['api: Instances 1 → 3', shop(), shop({ count: 3 })],
  ['api: Work time, mean 10ms → 5ms', shop(), shop({ work: '5ms' })],
  ['api: Changed “Instances”', shop(), shop({ count: { min: 1, max: 3 } })],
  ['api: Calls db', shop({}, { db: 'database' }), withDatabase],
  ['Added db', shop(), withDatabase],
  ['Removed db', withDatabase, shop()],
  ['Renamed db to store', withDatabase, shop({ calls: 'store' }, { store: 'database' })],
  ['Added a · Added b · 1 more', shop(), shop({}, { a: api, b: api, c: api })],
  ['Run with seed 5', shop(), { ...shop(), seed: 5 }],
  ['api: Rolling restart', shop(), { ...shop(), events: [{ at: '1s', 'rolling-restart': 'api' }] }],
  ['Changed “events”', shop(), { ...shop(), events: [{ at: '1s', crash: 'api' }] }],
])('an edit is named "%s"', async (label, before, after) => {
  await loadDeferredTexts();
  const named = editLabel(expandShort(before, registry).scenario, expandShort(after, registry).scenario);
  expect(named.replaceAll(/[\u2066-\u2069]/g, '')).toBe(label);
});

import { expect, test } from 'vitest';
import type { JsonObject } from '../../../../workers/core/util/json.ts';
import {
  connectAsMeant,
  connected,
  withValue,
  inRegions,
  nameCopies,
  renamed,
  withCopies,
  without,
  completeEdit,
  withRegion,
  type Kinds,
} from './document.ts';
import { typedValue } from './values.ts';

const kinds: Kinds = [
  { name: 'service', icon: '', settings: {}, arrows: { calls: ['service'], publishes: ['bus'], consumes: ['bus'] } },
  { name: 'bus', icon: '', settings: {}, arrows: {} },
];

const known = { kinds, parts: { 'api-1': 'api', 'shop-1': 'shop' } };

const shop = {
  parts: {
    web: { is: 'service', calls: ['api', 'api-2'], region: 'eu' },
    api: { is: 'service', publishes: 'log/api' },
    'api-2': 'service',
    log: 'bus',
  },
  regions: { eu: ['api-1'], us: ['log'] },
  events: [{ at: '1s', crash: 'api-1' }],
};

test('a new name reaches arrows, regions and events, but neither a topic nor a part with a similar name', () => {
  const after = renamed(shop, 'api', 'shop', known);
  expect(after).toMatchObject({
    parts: { web: { calls: ['shop', 'api-2'] }, shop: { publishes: 'log/api' } },
    regions: { eu: ['shop-1'] },
    events: [{ crash: 'shop-1' }],
  });
  expect(renamed(after, 'shop', 'api', known)).toMatchObject({ regions: shop.regions, events: shop.events });
});

test('what is removed leaves no arrow and no member behind', () => {
  const { parts, regions } = without(shop, ['log', 'eu'], known);
  expect([parts, regions]).toEqual([
    { web: { is: 'service', calls: ['api', 'api-2'] }, api: { is: 'service' }, 'api-2': 'service' },
    { us: [] },
  ]);
});

test('an arrow from a broker is its consumer’s, and no arrow is drawn twice', () => {
  expect(connected(shop, 'log', 'web', kinds)).toMatchObject({ parts: { web: { consumes: 'log' } } });
  expect(connected(shop, 'api', 'log', kinds)).toEqual(shop);
});

/** Clicks kinds in the palette; each new part is then the selected one. */
function click(...clicked: readonly string[]): JsonObject {
  const palette: Kinds = [
    { name: 'clients', icon: '', settings: {}, arrows: { calls: ['balancer', 'service'] } },
    { name: 'balancer', forwards: true, icon: '', settings: {}, arrows: { calls: ['service'] } },
    { name: 'service', icon: '', settings: {}, arrows: { calls: ['balancer', 'service'] } },
  ];
  return clicked.reduce<JsonObject>(
    (before, is, at) => connectAsMeant(withValue(before, ['parts', `p${at}`], { is }), `p${at}`, `p${at - 1}`, palette),
    {},
  );
}

test('services after a balancer are its backends, and without a balancer a chain', () => {
  expect(click('balancer', 'service', 'service', 'service')).toMatchObject({
    parts: { p0: { calls: ['p1', 'p2', 'p3'] } },
  });
  expect(click('clients', 'service', 'service')).toMatchObject({ parts: { p0: { calls: 'p1' }, p1: { calls: 'p2' } } });
});

test('clients join the entry, whatever is selected', () => {
  expect(click('clients', 'balancer', 'service', 'clients')).toMatchObject({ parts: { p3: { calls: 'p1' } } });
  expect(click('balancer', 'service', 'clients')).toMatchObject({ parts: { p2: { calls: 'p0' } } });
});

test('a part that moves leaves its old region, and a second region is far away', () => {
  expect(inRegions(shop, 'api', ['us'], known)).toMatchObject({
    parts: { api: { region: 'us' } },
    regions: { eu: [] },
  });
  expect(withRegion(withRegion({}, 'eu'), 'us')['links']).toEqual({ between: { latency: '40ms' } });
});

test.each([
  [{ type: 'duration' }, '20', '10ms', ['20ms', 20e6]],
  [{ type: 'duration' }, '2', '30s', ['2s', 2e9]],
  [{ type: 'number', maximum: 1 }, '5', '0', ['5%', 0.05]],
  [{ type: 'number', unit: 'rate' }, '30 /min', '100/s', ['30/min', 0.5]],
  [{ type: 'integer' }, '3', '1', [3, 3]],
] as const)('%j: %s typed over %s', (range, typed, shown, value) => {
  expect(typedValue(range, '', typed, shown)).toEqual(value);
});

test('renaming and removing a part reach into steps, fallbacks and mixes', () => {
  const system = {
    parts: {
      web: { is: 'service', calls: { 'api/a': '50%', other: '50%' } },
      api: {
        is: 'service',
        endpoints: { a: [{ work: '1ms' }, { call: 'other', otherwise: 'web' }, { parallel: ['other'] }] },
      },
      other: 'service',
    },
    expect: ['api/a.reliability > 99%'],
  };
  expect(renamed(system, 'api', 'shop', known)).toMatchObject({
    parts: { web: { calls: { 'shop/a': '50%', other: '50%' } } },
    expect: ['shop/a.reliability > 99%'],
  });
  expect(without(system, ['other'], known)['parts']).toEqual({
    web: { is: 'service', calls: { 'api/a': '100%' } },
    api: { is: 'service', endpoints: { a: [{ work: '1ms' }, 'web'] } },
  });
});

test('accepted risks follow a new name, and go with their part or arrow', () => {
  const before = { ...shop, accept: ['api', 'web-api', 'web-api-2', 'us'] };
  const acceptedIn = (after: JsonObject) => completeEdit(before, after, known)['accept'];
  expect(acceptedIn(renamed(before, 'api', 'shop', known))).toEqual(['shop', 'web-shop', 'web-api-2', 'us']);
  expect(acceptedIn(without(before, ['api', 'us'], known))).toEqual(['web-api-2']);
  expect(acceptedIn(withValue(before, ['parts', 'web', 'calls'], 'api'))).toEqual(['api', 'web-api', 'us']);
});

test('failures follow a new name, and go with their part', () => {
  const times = { every: '1d', for: '1h' };
  const before = {
    ...shop,
    failures: [
      { crash: 'api', ...times },
      { cut: ['web', 'api-2'], ...times },
    ],
  };
  const failuresIn = (after: JsonObject) => completeEdit(before, after, known)['failures'];
  expect(failuresIn(renamed(before, 'api', 'shop', known))).toEqual([{ crash: 'shop', ...times }, before.failures[1]]);
  expect(failuresIn(without(before, ['web'], known))).toEqual([before.failures[0]]);
});

test('copies call each other, and keep their other arrows, topics and regions', () => {
  expect(withCopies(shop, shop, nameCopies(shop, ['web', 'api']), known)).toMatchObject({
    parts: { ...shop.parts, web2: { calls: ['api2', 'api-2'], region: 'eu' }, api2: { publishes: 'log/api' } },
  });
});

test('a part that is pasted after its removal has its name again, and no arrow to what is gone', () => {
  const rest = without(shop, ['web', 'api'], known);
  expect(withCopies(rest, shop, nameCopies(rest, ['web']), known)).toMatchObject({
    parts: { web: { calls: ['api-2'] } },
  });
});

test('the copy of a region holds the copies of its parts', () => {
  expect(withCopies(shop, shop, nameCopies(shop, ['us', 'log']), known)).toMatchObject({
    parts: { log2: { region: 'us2' } },
    regions: { us: ['log'], us2: [] },
  });
});

test.each<JsonObject>([
  { calls: ['api', 'other'] },
  { calls: { api: '30%', other: '70%' } },
  { endpoints: { a: ['other'], b: [{ call: 'api', otherwise: 'other' }, { publish: 'log/b' }] } },
  { consumes: 'log/orders' },
])('cut and paste restores the arrows %j to the parts', (arrows) => {
  const parts = {
    web: { is: 'service', ...arrows },
    api: { is: 'service' },
    other: { is: 'service' },
    log: { is: 'bus' },
  };
  const rest = without({ parts }, ['api', 'log'], known);
  expect(withCopies(rest, { parts }, nameCopies(rest, ['api', 'log']), known)).toEqual({ parts });
});

test('a caller that was edited between cut and paste keeps the edit, and calls the part again', () => {
  const rest = without(shop, ['api', 'api-2'], known);
  expect(withCopies(rest, shop, nameCopies(rest, ['api']), known)).toMatchObject({ parts: { web: { calls: 'api' } } });
});

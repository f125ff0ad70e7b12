// Instances join and leave a running system.
import { describe, expect, onTestFinished, test } from 'vitest';
import type { Intervention } from '../core/model/intervention.ts';
import type { Scenario } from '../core/model/scenario.ts';
import { SECOND } from '../core/model/time.ts';
import type { JsonObject } from '../core/util/json.ts';
import { applySettings } from '../io/scenarios/settings.ts';
import { expandShort, shortFormOf } from '../io/scenarios/short/describe.ts';
import { catalog, registry } from '../protocols/registry.ts';
import { runOf } from '../protocols/systems/testing/system.ts';
import { keptBy, type BranchEdit, type Result } from './contract.ts';
import { createSimulator } from './simulator.ts';

function valueOf<Value>(answer: Result<Value>): Value {
  if (!answer.ok) throw new Error(JSON.stringify(answer.problem));
  return answer.value;
}

const at = (second: number, action: Intervention): BranchEdit => ({
  kind: 'add',
  at: { time: second * SECOND, done: 0, order: 0 },
  do: action,
});
const add = (like: string, second = 2) => at(second, { kind: 'add-node', node: { id: like, label: like }, like });
const remove = (node: string, second = 2) => at(second, { kind: 'remove-node', node, leaves: true });
const edit = (document: JsonObject): BranchEdit => ({
  kind: 'draw',
  do: { kind: 'source', source: { document }, rerun: true },
});

function measure(scenario: Scenario) {
  const run = runOf(scenario, ['service.work', 'service.fail', 'client.retry', 'raft.configuration-used'], 'all');
  expect(run.violations).toEqual([]);
  const work = (node: string, from = 0, to = Infinity): number =>
    run.notes('service.work').filter((note) => note['node'] === node && note.second >= from && note.second < to).length;
  const { folds, world } = run.kernel;
  const bottleneck = folds.system(world, 'whole', folds.report(world)!)!.limit?.reason;
  return { ...run, work, bottleneck, failed: run.notes('service.fail').length, world: run.kernel.worldView };
}

async function open(document: JsonObject, ...edits: BranchEdit[]) {
  const simulator = createSimulator(catalog);
  let { scenario } = expandShort(document, registry);
  const { run, branches } = valueOf(await simulator.open({ scenario }));
  let last = branches[0]!;
  for (const each of edits) {
    last = valueOf(await simulator.branch(run, last.branch, each));
    scenario = { ...(last.facts?.scenario ?? scenario), interventions: last.interventions };
  }
  onTestFinished(() => simulator.close(run));
  return { simulator, run, last, scenario };
}

async function play(document: JsonObject, ...edits: BranchEdit[]) {
  const { simulator, run, last, scenario } = await open(document, ...edits);
  await simulator.close(run);
  return { ...measure(scenario), scenario, dropped: keptBy(last.edit)?.dropped };
}

const users = { is: 'clients', rate: '40/s', timeout: '2s', calls: 'api' };
const shop = (api: JsonObject = {}, parts: JsonObject = {}, more: JsonObject = {}): JsonObject => ({
  until: '20s',
  parts: { users, api: { is: 'service', count: 2, work: '40ms', ...api }, ...parts },
  ...more,
});
const balanced = (lb: JsonObject = {}) => ({
  users: { ...users, calls: 'lb' },
  lb: { is: 'balancer', calls: 'api', ...lb },
});
const queued = (bus: JsonObject) => ({ users: { is: 'clients', rate: '40/s', publishes: 'bus' }, bus });
const kafka = { is: 'kafka', brokers: 1, partitions: 6 };

describe.each<[string, JsonObject, JsonObject, JsonObject?]>([
  ['that is called directly', {}, {}],
  ['behind a balancer', {}, balanced()],
  ['behind Envoy, over TCP', {}, balanced({ like: 'envoy' }), { transport: 'tcp' }],
  ['with a control plane', { restartBackOff: '1s', readyAfter: '2s' }, {}],
  ['with a control plane and a balancer', { restartBackOff: '1s', readyAfter: '2s' }, balanced()],
  [
    'with a cache and a pool',
    { calls: ['cache', 'db'], pool: 2 },
    { cache: 'cache', db: { is: 'database', count: 2 } },
  ],
  ['that calls an autoscaled one', { calls: 'back' }, { back: { is: 'service', count: { min: 1, max: 3 } } }],
  [
    'with Raft and Kafka',
    { calls: 'db', publishes: 'bus' },
    { db: 'raft', bus: kafka, mail: { is: 'service', consumes: 'bus' } },
  ],
  ['that consumes from Kafka', { consumes: 'bus' }, queued(kafka)],
  ['that consumes from RabbitMQ', { consumes: 'bus' }, queued({ is: 'rabbitmq' })],
  ['that consumes from MQTT', { consumes: 'bus', work: '10ms' }, queued({ is: 'mqtt' })],
])('a service %s', (_title, api, parts, more) => {
  const design = (count: number) => shop({ ...api, count }, parts, { until: '12s', ...more });

  test.each([
    ['a join', 2, add('api'), 3],
    ['a removal', 3, remove('api-3'), 2],
  ])('after %s loses nothing, and works like the design of that size', async (_change, from, change, to) => {
    const [changed, designed] = [await play(design(from), change), await play(design(to))];
    const sizes = ({ parts: loads }: typeof changed) =>
      new Set(loads.map(({ name, instances, workers }) => [name, instances, workers]));
    expect(new Set(changed.world.links)).toEqual(new Set(designed.world.links));
    expect(sizes(changed)).toEqual(sizes(designed));
    expect([changed.headline.failed, changed.bottleneck]).toEqual([0, designed.bottleneck]);
    expect(Math.abs(changed.work(`api-${to}`, 6) / designed.work(`api-${to}`, 6) - 1)).toBeLessThan(0.15);
    expect(changed.headline.done / designed.headline.done).toBeCloseTo(1, 1);
  });
});

test('a second instance relieves an overloaded one, and the past stays', async () => {
  const design = shop({ count: 1, workers: 1, work: '30ms' }, balanced({ policy: 'least-connections' }));
  const [alone, joined] = [await play(design), await play(design, add('api'))];
  expect([alone.failed > 0, joined.failed]).toEqual([true, 0]);
  expect(joined.work('api', 0, 2)).toBe(alone.work('api', 0, 2));
});

test('a new instance behind a weighted balancer has the weight of the first', async () => {
  const events = [{ at: '15s', configure: 'lb', set: { weights: [1, 1] } }];
  const { work } = await play(shop({}, balanced({ policy: 'smooth-wrr', weights: [3, 1] }), { events }), add('api'));
  expect(work('api-3', 3, 15) / work('api-2', 3, 15)).toBeCloseTo(3, 0);
});

test.each([
  ['the design', { is: 'rabbitmq' }, []],
  ['a join', kafka, [add('api')]],
  ['a removal', kafka, [remove('api-2')]],
])('the key steps of %s tell of consumers, not of TCP or settings', async (_title, bus, edits) => {
  const { simulator, run, last } = await open(shop({ consumes: 'bus' }, queued(bus), { until: '6s' }), ...edits);
  const { steps } = (await simulator.keySteps(run, last.branch))!;
  const told = JSON.stringify(steps.map(({ sentence, reason }) => [sentence, reason]));
  expect(told).toContain('api-');
  expect(told).not.toMatch(/tcp|settings/i);
});

test('the key steps of a healthy system do not tell that a connection is ready', async () => {
  const { simulator, run, last } = await open(shop({ count: { min: 1, max: 3 } }, {}, { until: '6s' }));
  const { steps } = (await simulator.keySteps(run, last.branch))!;
  expect(steps).not.toEqual([]);
  expect(JSON.stringify(steps.map(({ sentence }) => sentence))).not.toMatch(/connection/);
});

test('a caller that looks for the leader of a Raft store passes over a removed server', async () => {
  const design = shop({ calls: 'db' }, { db: { is: 'raft', count: 5 } }, { until: '8s' });
  const crashes = ['db-1', 'db-3', 'db-4', 'db-5'].map((node) => at(3, { kind: 'crash', node }));
  const { notes } = await play(design, remove('db-2'), ...crashes);
  const asked = notes('client.retry').flatMap(({ second, server }) => (second > 2 ? server : []));
  expect(new Set(asked)).toEqual(new Set(['db-1', 'db-3', 'db-4', 'db-5']));
});

test('the work of a removed instance still counts for its part', async () => {
  const { parts, headline } = await play(shop(), remove('api-1', 15));
  expect(parts[0]!.done / headline.done).toBeCloseTo(1, 1);
});

test('a Raft store beside Kafka grows to five, replaces a dead server and keeps serving', async () => {
  const design = shop({ calls: 'db', publishes: 'bus' }, { db: 'raft', bus: kafka });
  const { notes, failed } = await play(
    design,
    add('db'),
    add('db'),
    at(4, { kind: 'crash', node: 'db-1' }),
    remove('db-1', 6),
    remove('db-2', 8),
    remove('db-3', 10),
  );
  expect(notes('raft.configuration-used').at(-1)!['voters']).toEqual(['db-4', 'db-5']);
  expect(failed).toBeLessThan(40);
  expect(notes('service.fail').filter(({ second }) => second > 15)).toEqual([]);
});

test.each([
  ['its part', 'api', false],
  ['its region', 'eu', false],
  ['another region', 'us', true],
  ['another instance', 'api-1', true],
])('after a later crash of %s (%s), a new instance is up: %s', async (_title, crash, isUp) => {
  const { world } = await play(
    shop({ region: ['eu', 'us'] }, {}, { events: [{ at: '5s', crash }], until: '6s' }),
    add('api'),
  );
  expect(world.isUp('api-3')).toBe(isUp);
});

test.each([
  ['its region is down', [{ crash: 'eu' }], false],
  ['its region is back', [{ crash: 'eu' }, { at: '1.5s', restart: 'eu' }], true],
  ['a server of its region is back', [{ crash: 'eu' }, { at: '1.5s', restart: 'db' }], true],
  ['another region is down', [{ crash: 'us' }], true],
  ['its part is down', [{ crash: 'api' }], true],
])('an instance that joins while %s (%j) is up: %s', async (_title, faults, isUp) => {
  const events = faults.map((fault) => ({ at: '1s', ...fault }));
  const db = { is: 'database', region: 'eu' };
  const { world } = await play(
    shop({ region: ['eu', 'us'], calls: 'db' }, { db }, { events, until: '3s' }),
    add('api'),
  );
  expect(world.isUp('api-3')).toBe(isUp);
});

test('an instance that joins a region that the user has crashed is down', async () => {
  const crashes = ['api-1', 'api-3'].map((node) => ({ ...at(1, { kind: 'crash', node }), target: { region: 'eu' } }));
  const { world } = await play(shop({ count: 4, region: ['eu', 'us'] }, {}, { until: '3s' }), ...crashes, add('api'));
  expect(world.isUp('api-5')).toBe(false);
});

test('an instance replaces a part that the user has crashed, also one that is alone in its region', async () => {
  const crashes = ['api-1', 'api-2'].map((node) => ({ ...at(1, { kind: 'crash', node }), target: { part: 'api' } }));
  const { world } = await play(shop({ region: 'eu' }, {}, { until: '3s' }), ...crashes, add('api'));
  expect(world.isUp('api-3')).toBe(true);
});

test('instances that join a crashed region begin their work when it restarts', async () => {
  const events = [
    { at: '1s', crash: 'eu' },
    { at: '4s', restart: 'eu' },
  ];
  const db = { is: 'raft', region: ['eu', 'us', 'asia'] };
  const design = shop({ region: ['eu', 'us'], calls: 'db' }, { db }, { events, until: '8s' });
  const { work, notes } = await play(design, add('api'), add('db'));
  expect([work('api-3', 0, 4), work('api-3', 4) > 0]).toEqual([0, true]);
  expect(notes('raft.configuration-used').at(-1)!['voters']).toContain('db-4');
});

test('an instance that joins a part that is cut off is cut off until the cut heals', async () => {
  const events = [
    { at: '1s', partition: 'api' },
    { at: '5s', heal: 'all' },
  ];
  const { work } = await play(shop({}, {}, { events }), add('api'), add('api'));
  for (const node of ['api-3', 'api-4']) expect([work(node, 0, 5), work(node, 5) > 0]).toEqual([0, true]);
});

test('a new instance is drained in its turn of a rolling restart', async () => {
  const events = [{ at: '3s', 'rolling-restart': 'api', down: '1s', drain: '1s' }];
  const { work, failed } = await play(shop({ count: 1 }, {}, { events }), add('api'));
  expect([work('api-2', 6.5, 8), work('api-2', 8) > 0, failed]).toEqual([0, true, 0]);
});

test('a new instance replaces a dead one, without the settings of a slow one', async () => {
  const events = [
    { at: '0s', configure: 'api-1', set: { work: '60ms' } },
    { at: '1s', crash: 'api-2' },
  ];
  const { world, notes } = await play(shop({}, {}, { events }), add('api-1'), remove('api-2'));
  expect(world.config('api-3', 'service')).toMatchObject({ work: 0.04 * SECOND });
  expect(notes('service.fail').filter(({ second }) => second > 4)).toEqual([]);
});

test('the copy of an instance that is slow for a while recovers with it', async () => {
  const events = [
    { at: '1s', configure: 'api-1', set: { work: '60ms' } },
    { at: '6s', configure: 'api-1', set: { work: '40ms' } },
  ];
  const { world } = await play(shop({}, {}, { events }), remove('api-2'), add('api-1', 4));
  expect(world.config('api-3', 'service')).toMatchObject({ work: 0.04 * SECOND });
});

test('an instance is linked to one that joins later', async () => {
  const { world } = await play(shop({ calls: 'back' }, { back: 'service' }), add('api', 4), add('back', 2));
  expect(world.links.map(({ id }) => id)).toContain('api-3-back-2');
});

test.each([
  ['an autoscaled service', shop({ count: { min: 1, max: 3 } }), add('api'), 'fixed-instances'],
  ['a service behind a router', shop({}, { net: 'router' }), add('api'), 'fixed-instances'],
  ['a cache', shop({ is: 'cache' }), add('api'), 'fixed-instances'],
  [
    'a sole MQTT subscriber',
    shop({ count: 1, consumes: 'bus' }, queued({ is: 'mqtt' })),
    add('api'),
    'fixed-instances',
  ],
  ['a service whose next name is a part’s', shop({ calls: 'api-3' }, { 'api-3': 'service' }), add('api'), 'duplicate'],
  ['the last instance', shop({ count: 1 }), remove('api'), 'last-instance'],
])('a change of %s is refused', async (_title, design, change, key) => {
  await expect(play(design, change)).rejects.toThrow(key);
});

describe('after a join', () => {
  const design = (count: number, caches: number) =>
    shop(
      { count, calls: 'cache' },
      { cache: { is: 'cache', count: caches } },
      { events: [{ at: '19s', pause: 'api' }] },
    );

  test('an edit of another part links the instance anew, and keeps its faults', async () => {
    const cut = at(18, { kind: 'partition', cuts: [{ link: 'users-api-3' }] });
    const { world, dropped } = await play(design(2, 1), add('api'), cut, edit(design(2, 2)));
    expect(world.isLinkUsable('api-3-cache-2', 'api-3')).toBe(true);
    expect([world.isLinkUsable('users-api-3', 'users'), world.isPaused('api-3'), dropped]).toEqual([false, true, []]);
  });

  test('a design that has the instance reports the join as left out', async () => {
    const { dropped, world } = await play(design(2, 1), add('api'), edit(design(3, 1)));
    expect([dropped!.length, world.nodes.includes('api-4')]).toEqual([1, false]);
  });

  test('an edit that leaves the join out is compared with a run that has no trace of it', async () => {
    const group = (count: number) => shop({ count, consumes: 'bus', work: '100ms' }, queued(kafka), { until: '6s' });
    const answer = async (...edits: BranchEdit[]) => {
      const { simulator, run, last } = await open(group(1), ...edits, edit(group(2)));
      return valueOf(await simulator.answer(run, last.branch, { kind: 'without' }))!.figures;
    };
    expect(await answer(add('api'))).toEqual(await answer());
  });

  test('other settings link the instance anew, or are refused', async () => {
    const { scenario } = await play(design(2, 1), add('api'));
    const { world } = measure(applySettings(scenario, { set: { 'cache.count': 2 } }, registry));
    expect(world.isLinkUsable('api-3-cache-2', 'api-3')).toBe(true);
    expect(() => applySettings(scenario, { set: { 'api.count': 3 } }, registry)).toThrow('added or removed');
  });

  test('the exported short form runs the same, and takes another instance', async () => {
    const { scenario, metrics } = await play(design(1, 1), add('api'));
    const { document } = shortFormOf(scenario, registry);
    expect((await play(document)).metrics).toEqual(metrics);
    expect((await play(document, add('api', 3))).work('api-3')).toBeGreaterThan(0);
  });
});

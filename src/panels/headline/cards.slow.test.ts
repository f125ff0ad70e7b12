// The figures of the cards, the arrows and the metrics, beside those of the strip.
import { expect, test } from 'vitest';
import type { Chart } from '../../../workers/core/model/presentation/chart.ts';
import { MILLISECOND, SECOND } from '../../../workers/core/model/time.ts';
import { measureLive } from '../../../workers/core/tape/live-report.ts';
import type { Tape } from '../../../workers/core/tape/tape.ts';
import { at } from '../../../workers/dev/testing/run.ts';
import { finish } from '../../../workers/dev/testing/small.ts';
import { readShort } from '../../../workers/io/scenarios/short/yaml.ts';
import { builtinScenarios, registry } from '../../../workers/protocols/registry.ts';
import { computeTape } from './testing/strip.ts';

const tapeOf = (text: string) => computeTape(readShort(`${text}\nuntil: 6s`, registry).scenario, 6 * SECOND);

function measureAt(tape: Tape, ms: number) {
  const kernel = finish(tape.kernelAt(finish(tape.locate(ms * MILLISECOND)) + 1))!;
  const { work, system, metrics, charts, panels } = finish(measureLive(tape, kernel, ms * MILLISECOND));
  return { recent: work.headline.recent, system: system!, metrics, charts, panels };
}

function pointsOf(charts: readonly Chart[], id: string, part: string) {
  const lines = charts.flatMap((chart) => (chart.id === id && chart.kind === 'lines' ? chart.lines : []));
  return lines.find(({ name }) => name === part)!.points.map(([time, value]) => [time / SECOND, value] as const);
}

const crashed = tapeOf(`parts:
  users: { is: clients, rate: 50/s, calls: api, timeout: 1s }
  api: { is: service, workers: 1, work: 16ms }
events: [{ at: 2s, crash: api, for: 2s }]`);

test.each([1500, 2100, 2600, 3550, 4300, 5500])('at %i ms an arrow has the failures of the strip', (ms) => {
  const { recent, system } = measureAt(crashed, ms);
  expect(system.flows.map(({ failed }) => failed)).toEqual([recent.failed]);
  expect(system.cause?.name).toBe(recent.failed > 0 ? 'api' : undefined);
});

test('the period begins where the outage of a consumer ends', () => {
  const text = `parts:
  users: { is: clients, rate: 20/s, calls: api }
  api: { is: service, publishes: bus }
  bus: { is: rabbitmq }
  worker: { is: service, consumes: bus }
events: [{ at: 1s, crash: worker, for: 2s }]`;
  const tape = tapeOf(text);
  const end = tape.reportAtEnd(6 * SECOND)!.outages[0]!.to!;
  expect(measureAt(tape, Math.round(end / MILLISECOND) + 500).recent.period.from).toBe(end);
});

test('the last second is a whole second at any playhead', () => {
  const tape = computeTape(
    builtinScenarios.find(({ id }) => id === 'routing-abilene')!,
    0,
  );
  expect([10_013, 10_051].map((ms) => measureAt(tape, ms).recent.done)).toEqual([100, 100]);
});

test('a reading just after a fault is the same before and after the run is computed', () => {
  const hung = { ...crashed.setup.scenario, interventions: [at(SECOND, { kind: 'pause', node: 'api' })] };
  expect(measureAt(computeTape(hung, 0), 1500)).toEqual(measureAt(computeTape(hung, 6 * SECOND), 1500));
});

test('a period that is too short for a throughput has no rates and no limit', () => {
  const { recent, system } = measureAt(crashed, 4100);
  expect([recent.throughputPerS, system.hasRates, system.limit]).toEqual([null, false, null]);
});

test('a full link is the limit while all requests are on time', () => {
  const text = `parts:
  users: { is: clients, rate: 20/s, calls: api }
  api: { is: service, work: 1ms, responseBytes: 20000 }
links: { bandwidth: 3Mb/s }`;
  expect(measureAt(tapeOf(text), 4000).system).toMatchObject({ cause: null, limit: { kind: 'link', reason: 'busy' } });
});

test('a part is not called down while one of its instances runs', () => {
  const text = `parts:
  users: { is: clients, rate: 50/s, calls: lb }
  lb: { is: balancer, calls: api }
  api: { is: service, count: 3 }
events: [{ at: 2s, crash: [api-1, api-2] }]`;
  const { cause } = measureAt(tapeOf(text), 2800).system;
  expect(cause).toMatchObject({ reason: 'down', instance: expect.stringMatching(/api-[12]/) });
});

test('a cluster of brokers is not called down while two of three run', () => {
  const text = `parts:
  users: { is: clients, rate: 30/s, calls: api }
  api: { is: service, publishes: bus }
  bus: { is: kafka }
  billing: { is: service, consumes: bus }
events: [{ at: 2s, crash: bus-1 }]`;
  expect(measureAt(tapeOf(text), 5000).system.cause).toMatchObject({ reason: 'down', instance: 'bus-1' });
});

const consuming = (events: string) =>
  tapeOf(`parts:
  users: { is: clients, rate: 20/s, calls: api }
  api: { is: service, publishes: bus }
  bus: { is: rabbitmq }
  worker: { is: service, consumes: bus, workers: 1, work: 100ms }
events: ${events}`);

test.each([2500, 3500, 4500, 5500])('at %i ms the errors of a consumer are the cause, and no backlog is', (ms) => {
  const erring = tapeOf(`parts:
  users: { is: clients, rate: 50/s, calls: api }
  api: { is: service, publishes: bus }
  bus: { is: rabbitmq }
  worker: { is: service, consumes: bus, work: 5ms, errors: 30% }`);
  expect(measureAt(erring, ms).system.cause).toMatchObject({ name: 'worker', reason: 'erring' });
});

test.each([2500, 3500, 4500, 5500])('at %i ms the cause of a consumer’s failures is its dead database', (ms) => {
  const tape = tapeOf(`parts:
  users: { is: clients, rate: 40/s, calls: api }
  api: { is: service, publishes: bus }
  bus: { is: rabbitmq }
  worker: { is: service, count: 2, work: 20ms, consumes: bus, calls: db }
  db: { is: database }
events: [{ at: 1s, crash: db }]`);
  expect(measureAt(tape, ms).system.cause).toMatchObject({ name: 'db', reason: 'down' });
});

test('the cause of a backlog is the cut link to its broker, also while another consumer works', () => {
  const tape = tapeOf(`parts:
  users: { is: clients, rate: 30/s, calls: api }
  api: { is: service, publishes: bus }
  bus: { is: rabbitmq }
  worker: { is: service, count: 2, work: 30ms, consumes: bus }
events: [{ at: 1s, cut: [worker-1, bus] }]`);
  const causes = [3000, 3500, 4000, 4500, 5000, 5500].map((ms) => measureAt(tape, ms).system.cause?.name);
  expect(new Set(causes)).toEqual(new Set(['worker-1-bus']));
});

test('a restarted consumer with a backlog is fully busy', () => {
  const { system } = measureAt(consuming('[{ at: 1s, crash: worker, for: 2s }]'), 5500);
  expect(system.parts[0]).toMatchObject({ name: 'worker', utilisation: expect.closeTo(1, 1) });
});

test('the chart of queues has the backlog of a crashed consumer, as its card does', () => {
  const { system, charts } = measureAt(consuming('[{ at: 1s, crash: worker }]'), 4500);
  const points = pointsOf(charts, 'queues', 'worker');
  expect(points.at(-1)).toEqual([4.5, system.parts[0]!.waiting]);
  expect(points.at(-2)![1]).toBeGreaterThan(40);
});

test('the recent failures of a balancer are those of the strip, just after an outage has begun', () => {
  const scenario = builtinScenarios.find(({ id }) => id === 'balance-round-robin')!;
  const interventions = [at(SECOND, { kind: 'crash', node: 'S1' })];
  const { recent, metrics, charts } = measureAt(computeTape({ ...scenario, interventions }, 2 * SECOND), 1400);
  expect(recent.failed).toBeGreaterThan(0);
  expect(charts.find(({ id }) => id === 'latency')).toMatchObject({ count: recent.done });
  expect(metrics['failedLatelyPercent']).toBe(100 * (1 - recent.reliability!));
});

test('a reading in a healthy time waits only for the requests that are under way', () => {
  const tape = computeTape({ ...crashed.setup.scenario, interventions: [] }, 0);
  measureAt(tape, 1500);
  expect(tape.time).toBeLessThan(2 * SECOND);
});

test('the cause of a stall is the frozen database, and not an instance that has crashed before', () => {
  const text = `parts:
  users: { is: clients, rate: 50/s, calls: api }
  api: { is: service, count: 3, calls: db }
  db: { is: service, work: 1ms }
events: [{ at: 1s, crash: api-1 }, { at: 2s, pause: db }]`;
  expect(measureAt(tapeOf(text), 3500).system.cause?.name).toBe('db');
});

test('a part whose only running instance has a queue is fully busy, beside a frozen one', () => {
  const text = `parts:
  users: { is: clients, rate: 100/s, calls: web }
  web: { is: service, count: 2, workers: 1, work: 40ms }
events: [{ at: 0.001s, pause: web-2 }]`;
  expect(measureAt(tapeOf(text), 4000).system.parts[0]!.utilisation).toBeCloseTo(1);
});

test('while the clients are served, the cause is that of the stalled consumer', () => {
  const chains = builtinScenarios.find(({ id }) => id === 'system-chain-or-queue')!;
  const interventions = [at(2 * SECOND, { kind: 'crash', node: 'mail-b' }), ...chains.interventions];
  const { recent, system } = measureAt(computeTape({ ...chains, interventions }, 12 * SECOND), 4000);
  expect([recent.onTime, system.cause?.name]).toEqual([1, 'mail-b']);
});

test('a queue that moves is not the cause of a stall at a dead part behind it', () => {
  const tape = tapeOf(`parts:
  users: { is: clients, rate: 50/s, calls: api, timeout: 10s }
  api: { is: service, workers: 2, work: 90ms, calls: pay }
  pay: service
events: [{ at: 3s, crash: pay }]`);
  expect(measureAt(tape, 5500).system.cause).toMatchObject({ name: 'pay', reason: 'down' });
});

test('the chart of queues has the queue of a paused instance, as its card does', () => {
  const tape = tapeOf(`parts:
  users: { is: clients, rate: 100/s, requests: 100, calls: web }
  web: { is: service, count: 2, workers: 1, work: 40ms }
events: [{ at: 0.9s, pause: web-2 }]`);
  const { system, charts } = measureAt(tape, 5500);
  const { waiting } = system.parts[0]!;
  expect(waiting).toBeGreaterThan(0);
  expect(pointsOf(charts, 'queues', 'web').at(-1)![1]).toBe(waiting);
});

const overloaded = (event: string) =>
  tapeOf(`parts:
  users: { is: clients, rate: 50/s, calls: api }
  api: { is: service, workers: 1, work: 100ms }
events: [${event}]`);

test('the charts give a crashed part no queue and no load from its crash on', () => {
  const { charts } = measureAt(overloaded('{ at: 2.5s, crash: api }'), 2800);
  expect(['queues', 'utilisation'].map((id) => pointsOf(charts, id, 'api').at(-1))).toEqual([
    [2.5, 0],
    [2.5, 0],
  ]);
});

test('the chart of utilisation has a part busy up to its pause', () => {
  const { charts } = measureAt(overloaded('{ at: 2.9s, pause: api, for: 2s }'), 5500);
  expect(pointsOf(charts, 'utilisation', 'api').find(([, share]) => share === 0)).toEqual([2.9, 0]);
});

test('the card and the chart measure utilisation by the clock of the instance', () => {
  const interventions = [at(SECOND, { kind: 'set-clock', node: 'api', drift: -500_000 })];
  const { scenario } = tapeOf(`parts:
  users: { is: clients, rate: 200/s, arrivals: constant, calls: api }
  api: { is: service, workers: 4, work: 5ms }`).setup;
  const { system, charts } = measureAt(computeTape({ ...scenario, interventions }, 0), 5500);
  // The work takes 10 ms by a true clock.
  expect(system.parts[0]!.utilisation).toBeCloseTo(0.5, 0.7);
  expect(pointsOf(charts, 'utilisation', 'api').at(-1)![1]).toBeCloseTo(0.5, 0.7);
});

test('the charts show a paused part as stopped and idle until it resumes, and a crash at once', () => {
  const tape = tapeOf(`parts:
  users: { is: clients, rate: 40/s, calls: api }
  api: { is: service, count: 2, calls: db }
  db: { is: database, work: 10ms }
events: [{ at: 1.5s, pause: db, for: 3s }, { at: 5.2s, crash: api-2 }]`);
  const { charts } = measureAt(tape, 5300);
  expect(pointsOf(charts, 'instances', 'db')).toEqual([
    [0, 1],
    [1.5, 0],
    [4.5, 1],
  ]);
  expect(pointsOf(charts, 'instances', 'api').at(-1)).toEqual([5.2, 1]);
  expect(pointsOf(charts, 'utilisation', 'db')).toContainEqual([1.5, 0]);
});

test('a crashed client of a balancer waits for nothing, in the chart as in the strip', () => {
  const scenario = builtinScenarios.find(({ id }) => id === 'balance-unequal')!;
  const client = scenario.topology.nodes[0]!.id;
  const interventions = [at(2 * SECOND, { kind: 'crash', node: client })];
  const { recent, charts } = measureAt(computeTape({ ...scenario, interventions }, 0), 2500);
  expect(pointsOf(charts, 'in-flight', 'in-flight').at(-1)).toEqual([2.5, recent.pending]);
});

test('the chart of delays has no line while no request succeeds', () => {
  const chart = measureAt(crashed, 5500).charts.find(({ id }) => id === 'delays');
  expect(chart).toMatchObject({ lines: [{ gaps: [[expect.any(Number), 4 * SECOND]] }] });
});

test('a paused consumer reads no partition, and has no utilisation', () => {
  const tape = tapeOf(`parts:
  users: { is: clients, rate: 10/s, calls: api }
  api: { is: service, publishes: bus }
  bus: { is: kafka, brokers: 1, partitions: 2 }
  billing: { is: service, count: 2, consumes: bus }
events: [{ at: 5s, pause: billing-1 }]`);
  const { charts, panels } = measureAt(tape, 5500);
  expect(pointsOf(charts, 'assigned', 'billing-1').at(-1)).toEqual([5, 0]);
  expect(panels!.map(({ node }) => node)).not.toContain('billing-1');
});

test('the cards and arrows of a part in two regions have the figures of their own region', () => {
  const tape = tapeOf(`regions: { eu: [api-1], us: [users, api-2] }
parts:
  users: { is: clients, rate: 50/s, calls: api, timeout: 1s }
  api: { is: service, count: 2, workers: 1, work: 20ms }
events: [{ at: 1s, crash: api-1 }]`);
  const { recent, system } = measureAt(tape, 4000);
  const { parts, flows } = system.byRegion!;
  expect(parts.map(({ name, utilisation }) => [name, utilisation > 0])).toEqual([
    ['api/eu', false],
    ['api/us', true],
  ]);
  expect(recent.failed).toBeGreaterThan(0);
  expect(Object.fromEntries(flows.map(({ to, failed }) => [to, failed]))).toEqual({
    'api/eu': recent.failed,
    'api/us': 0,
  });
});

test('failed calls to a Raft store count on the arrow to the store', () => {
  const tape = tapeOf(`parts:
  users: { is: clients, rate: 10/s, calls: api, timeout: 2s }
  api: { is: service, calls: store, timeout: 500ms }
  store: { is: raft }
events: [{ at: 2s, crash: store }]`);
  const { flows } = measureAt(tape, 5000).system;
  expect(flows.filter(({ failed }) => failed > 0).map(({ to }) => to)).toEqual(['store', 'api']);
});

test('the chart has no running instance of a part whose last one was removed', () => {
  const removed = { ...crashed.setup.scenario, interventions: [at(2 * SECOND, { kind: 'remove-node', node: 'api' })] };
  expect(pointsOf(measureAt(computeTape(removed, 0), 4000).charts, 'instances', 'api').at(-1)).toEqual([2, 0]);
});

test.each([0, 1000])('a restart as a follower saves no write, after %i events of its instant', (done) => {
  const backbone = builtinScenarios.find(({ id }) => id === 'raft-backbone')!;
  const restart = at(15 * SECOND, { kind: 'restart', node: 'CHIN' });
  const interventions = [at(12 * SECOND, { kind: 'crash', node: 'CHIN' }), { ...restart, at: { ...restart.at, done } }];
  const tape = computeTape({ ...backbone, interventions }, 20 * SECOND);
  expect(tape.reportAtEnd(20 * SECOND)!.headline.failed).toBe(20);
});

test('no cause is named while all requests are on time, however slow an instance is', () => {
  const tape = computeTape(
    builtinScenarios.find(({ id }) => id === 'system-grpc-one-pod')!,
    0,
  );
  const { recent, system } = measureAt(tape, 10_200);
  expect([recent.onTime, system.cause, system.limit?.name]).toEqual([1, null, 'api']);
});

test('a restarted broker stays the cause while its producers still hold the messages', () => {
  const text = `parts:
  users: { is: clients, rate: 20/s, calls: api }
  api: { is: service, publishes: bus }
  bus: kafka
  billing: { is: service, consumes: bus }
events: [{ at: 3.5s, crash: bus }, { at: 4s, restart: bus }]`;
  expect(measureAt(tapeOf(text), 7500).system.cause).toMatchObject({ name: 'bus', reason: 'was-down' });
});

test('a part with several cut links is the cause, although the calls of the period have met only one', () => {
  const text = `parts:
  users: { is: clients, rate: 20/s, calls: api }
  admins: { is: clients, rate: 1/s, calls: api }
  api: service
events: [{ at: 2s, partition: api }]`;
  expect(measureAt(tapeOf(text), 5500).system.cause).toMatchObject({ name: 'api', reason: 'cut-off' });
});

test('a frozen instance stays the cause while a few requests are overdue there', () => {
  const text = `parts:
  users: { is: clients, rate: 20/s, calls: lb, timeout: 30s }
  lb: { is: balancer, policy: least-connections, calls: api }
  api: { is: service, count: 2, work: 1ms }
events: [{ at: 1s, pause: api-1 }]`;
  const { recent, system } = measureAt(tapeOf(text), 5500);
  expect([recent.onTime, system.cause?.instance]).toEqual([1, 'api-1']);
});

test('a replicated store from which its clients are cut off is not called slow', () => {
  const text = `parts:
  users: { is: clients, rate: 10/s, calls: store }
  store: { is: raft, count: 3 }
events: [{ at: 2s, cut: users-store-1 }, { at: 2s, cut: users-store-2 }, { at: 2s, cut: users-store-3 }]`;
  expect(measureAt(tapeOf(text), 5500).system.cause).toMatchObject({ name: 'store', reason: 'cut-off' });
});

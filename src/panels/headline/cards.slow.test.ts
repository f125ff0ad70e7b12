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
  expect(system.places.reduce((sum, { failed }) => sum + failed, 0)).toBe(recent.failed);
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

test('a full link is the limit while all requests are on time', () => {
  const text = `parts:
  users: { is: clients, rate: 20/s, calls: api }
  api: { is: service, work: 1ms, responseBytes: 20000 }
links: { bandwidth: 3Mb/s }`;
  expect(measureAt(tapeOf(text), 4000).system).toMatchObject({ limit: { kind: 'link', reason: 'busy' } });
});

const consuming = (events: string) =>
  tapeOf(`parts:
  users: { is: clients, rate: 20/s, calls: api }
  api: { is: service, publishes: bus }
  bus: { is: rabbitmq }
  worker: { is: service, consumes: bus, workers: 1, work: 100ms }
events: ${events}`);

test('a restarted consumer with a backlog is fully busy', () => {
  const { system } = measureAt(consuming('[{ at: 1s, crash: worker, for: 2s }]'), 5500);
  expect(system.parts[0]).toMatchObject({ name: 'worker', utilisation: expect.closeTo(1, 1) });
});

test('the chart of queues has the backlog of a crashed consumer, as its card does', () => {
  const { system, charts } = measureAt(consuming('[{ at: 1s, crash: worker }]'), 4500);
  const points = pointsOf(charts, 'queues', 'worker');
  expect(points.at(-1)).toEqual([4.5, system.parts.find(({ name }) => name === 'worker')!.waiting]);
  expect(points.at(-2)![1]).toBeGreaterThan(40);
});

test('the recent failures of a balancer are those of the strip, after a crash', () => {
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

test('a part whose only running instance has a queue is fully busy, beside a frozen one', () => {
  const text = `parts:
  users: { is: clients, rate: 100/s, calls: web }
  web: { is: service, count: 2, workers: 1, work: 40ms }
events: [{ at: 0.001s, pause: web-2 }]`;
  expect(measureAt(tapeOf(text), 4000).system.parts[0]!.utilisation).toBeCloseTo(1);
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

import { expect, test } from 'vitest';
import { applySettings } from '../../../io/scenarios/settings.ts';
import type { JsonObject } from '../../../core/util/json.ts';
import type { Scenario } from '../../../core/model/scenario.ts';
import { SECOND } from '../../../core/model/time.ts';
import { markEvent } from '../../../core/tape/marks.ts';
import { builtinScenarios, registry } from '../../registry.ts';
import { metric, notes, run, violations } from '../../../dev/testing/run.ts';
import type { BrokerState } from '../rabbitmq/state.ts';
import { compaction } from './kafka/compaction.ts';
import { deadLeader } from './kafka/dead-leader.ts';
import { exactlyOnce } from './kafka/exactly-once.ts';
import { replay } from './kafka/replay.ts';
import { rollingRestart } from './kafka/rolling-restart.ts';
import { topics } from './kafka/topics.ts';
import { unclean } from './kafka/unclean.ts';
import { sameJob } from './same-job.ts';
import { session } from './mqtt/session.ts';
import { sharedSubscription } from './mqtt/shared-subscription.ts';
import { sensors } from './mqtt/sensors.ts';
import { retained } from './mqtt/retained.ts';
import { pipeline as rabbitPipeline } from './rabbitmq/pipeline.ts';
import { unroutable } from './rabbitmq/unroutable.ts';
import { workQueue } from './rabbitmq/work-queue.ts';

const transactional = applySettings(exactlyOnce, { set: { 'transactional.id': 'billing', publishRate: 10 } }, registry);
const { kernel } = run({ ...transactional, interventions: [] }, 4.5 * SECOND);
const { charts } = kernel.folds.chartReading(kernel.world, kernel.worldView);

function lastOf(id: string, line: string): number | undefined {
  return charts
    .flatMap((chart) => (chart.kind === 'lines' && chart.id === id ? chart.lines : []))
    .find(({ name }) => name === line)
    ?.points.at(-1)?.[1];
}

test('offsets that a transaction commits lower the lag', () => {
  expect(lastOf('lag', 'orders-0')).toBeLessThan(10);
});

test('a consumer that keeps up handles the 10 messages a second that are published', () => {
  expect(Math.abs(lastOf('handled', 'billing')! - 10)).toBeLessThanOrEqual(2);
});

test('a second’s count is drawn over that second, and the line ends with the last whole one', () => {
  const lines = readingOf(sameJob, 8.5).charts.flatMap((chart) =>
    chart.kind === 'lines' && chart.id === 'handled' ? chart.lines : [],
  );
  expect(lines).not.toEqual([]);
  for (const { points, until } of lines) expect([points.at(-1)![0], until]).toEqual([7 * SECOND, 8 * SECOND]);
});

test('the row of a partition has no leader after a crash, and then another one', () => {
  const [before, during, after] = [4, 10, 20].map(
    (seconds) => readingOf(deadLeader, seconds).charts.find((chart) => chart.kind === 'readers')!.logs[0]!,
  );
  expect(before).toMatchObject({ leader: 'b1', consumers: [{ node: 'c1' }] });
  expect(during).toMatchObject({ leader: null, lag: null });
  expect(after).toMatchObject({ leader: 'b2', followers: [{ node: 'b1' }, { node: 'b3', isBehind: false }] });
  expect(during!.followers.filter(({ isBehind }) => isBehind)).toMatchObject([{ node: 'b1' }]);
});

function readingOf(scenario: Scenario, seconds: number, set: JsonObject = {}) {
  const done = run(applySettings(scenario, { set }, registry), seconds * SECOND);
  return { ...done.kernel.folds.chartReading(done.kernel.world, done.kernel.worldView), violations: violations(done) };
}

test('in an eager rebalance a consumer reads no partition for a while', () => {
  const lines = readingOf(
    builtinScenarios.find(({ id }) => id === 'broker-rebalance')!,
    15,
  ).charts.flatMap((chart) => (chart.kind === 'lines' && chart.id === 'assigned' ? chart.lines : []));
  expect(lines.find(({ name }) => name === 'c1')!.points.map(([, count]) => count)).toEqual([0, 3, 0, 2]);
});

test('two groups that read one partition have a line of lag each', () => {
  const lines = readingOf(replay, 6).charts.flatMap((chart) =>
    chart.kind === 'lines' && chart.id === 'lag' ? chart.lines : [],
  );
  expect(lines.map(({ name }) => name)).toEqual(['audit orders-0', 'billing orders-0']);
});

test('the lines of lag add up to the total lag, also after a commit that no broker has received', () => {
  const done = run(topics, 20 * SECOND);
  const lines = done.kernel.folds
    .chartReading(done.kernel.world, done.kernel.worldView)
    .charts.flatMap((chart) => (chart.kind === 'lines' && chart.id === 'lag' ? chart.lines : []));
  expect(lines.reduce((sum, { points }) => sum + points.at(-1)![1], 0)).toBe(metric(done, 'consumerLag'));
});

test('the lines of lag end where the lag becomes unknown', () => {
  const ends = (seconds: number) =>
    readingOf(unclean, seconds).charts.flatMap((chart) =>
      chart.kind === 'lines' && chart.id === 'lag' ? chart.lines.map(({ until }) => until) : [],
    );
  expect([ends(15), ends(22)]).toEqual([[undefined], [16.5 * SECOND]]);
});

test('the lines of lag keep a gap where the lag was unknown', () => {
  const [line] = readingOf(deadLeader, 20).charts.flatMap((chart) =>
    chart.kind === 'lines' && chart.id === 'lag' ? chart.lines : [],
  );
  expect(line!.gaps!.map((gap) => gap.map((time) => Math.round(time / SECOND)))).toEqual([[5, 15]]);
});

test('while a group has no coordinator, its offsets are not taken for absent', () => {
  const isIncomplete = (seconds: number) =>
    readingOf(deadLeader, seconds).charts.some((chart) => chart.kind === 'readers' && chart.isIncomplete);
  expect([0.5, 10, 20].map(isIncomplete)).toEqual([false, true, false]);
});

test('the leaders of Kafka are those of its partitions, and not those of the controllers’ Raft', () => {
  const { kernel: done, events } = run(deadLeader, 17 * SECOND);
  const marks = events.flatMap((event) => markEvent(event, [], done.setup) ?? []);
  expect(new Set(marks.filter(({ kind }) => kind === 'new-leader').map(({ id }) => id))).toEqual(new Set(['b2']));
  expect(readingOf(deadLeader, 17).tracks!.map(({ id }) => id)).not.toContain('leader');
});

test.each([
  ['quorum', ['b1', 'b2']],
  ['classic', []],
])('a RabbitMQ cluster with %s queues has the leaders %j', (type, leaders) => {
  const cluster = builtinScenarios.find(({ id }) => id === 'broker-rabbitmq-rolling-restart')!;
  const { kernel: done, events } = run(
    applySettings(cluster, { set: { default_queue_type: type } }, registry),
    3 * SECOND,
  );
  const marks = events.flatMap((event) => markEvent(event, [], done.setup) ?? []);
  expect(marks.filter(({ kind }) => kind === 'new-leader').map(({ id }) => id)).toEqual(leaders);
});

test('a message that two subscribers miss is one message, and two copies', () => {
  const slowJoiner = builtinScenarios.find(({ id }) => id === 'broker-slow-joiner')!;
  expect(readingOf(slowJoiner, 0.001).warnings).toEqual([
    { key: 'broker.warning.copies-lost', args: { count: 2, messages: 1 } },
  ]);
});

test('while a leader is down, the lag includes its last record, which its followers have', () => {
  const restart = builtinScenarios.find(({ id }) => id === 'broker-kafka-rolling-restart')!;
  const done = run(restart, 23.2 * SECOND);
  const uncommitted = notes(done, 'broker.confirm').length - notes(done, 'broker.settle').length;
  expect(uncommitted).toBeGreaterThan(0);
  expect(metric(done, 'consumerLag')).toBe(uncommitted);
});

test('a commit that only a cut-off coordinator has does not lower the lag', () => {
  const lagAt = (seconds: number) => metric(run(deadLeader, seconds * SECOND), 'consumerLag');
  expect(lagAt(4.2)).toBeGreaterThan(0);
  expect(lagAt(4.9)).toBe(lagAt(4.2));
});

test.each([
  ['is down', deadLeader, 6],
  ['has restarted and is not registered yet', rollingRestart, 9.08],
])('a partition whose leader %s is warned of', (_what, scenario, seconds) => {
  expect(readingOf(scenario, seconds).warnings).toContainEqual({ key: 'kafka.warning.leaderless', args: { count: 1 } });
});

test.each<[string, Scenario, JsonObject, number]>([
  ['RabbitMQ with no-ack', workQueue, { 'no-ack': true }, 3],
  ['MQTT with QoS 2 and a session in memory', session, { qos: 2 }, 1],
])('%s: what a consumer had when it crashed is lost, which breaks no promise', (_name, scenario, set, count) => {
  expect(readingOf(scenario, 7, set)).toMatchObject({
    warnings: [{ key: 'broker.warning.lost', args: { count } }],
    violations: [],
  });
});

test('what compaction deletes unread is superseded, and not lost', () => {
  const done = run(compaction, 7 * SECOND);
  expect(metric(done, 'messagesSuperseded')).toBeGreaterThan(0);
  expect([metric(done, 'messagesLost'), violations(done)]).toEqual([0, []]);
});

test('an unroutable message is lost, unless it is mandatory and returns to its producer', () => {
  expect(readingOf(unroutable, 5).warnings).toEqual([{ key: 'broker.warning.lost', args: { count: 6 } }]);
  expect(readingOf(unroutable, 5, { mandatory: true }).warnings).toEqual([
    { key: 'broker.warning.returned', args: { count: 6 } },
  ]);
});

test('a retained message has a row that waits from its arrival at the broker until the late subscriber has it', () => {
  const row = readingOf(retained, 7).activity!.at(-1)!;
  expect(row).toMatchObject({ name: '2', says: [{ key: 'mqtt.delivery.retained', args: { node: 'phone' } }] });
  expect(row.spans.map(({ from, until }) => [from, until!].map((time) => Math.round(time / SECOND)))).toEqual([[4, 6]]);
});

test('a message that the broker has dropped is lost at once, although its sender’s TCP awaits an acknowledgement', () => {
  const lostAt = (seconds: number) => metric(run(sensors, seconds * SECOND), 'messagesLost');
  expect([10.25, 10.26].map(lostAt)).toEqual([42, 44]);
});

test('a warning of refusals does not hide the orders that they made billing handle again', () => {
  expect(readingOf(rabbitPipeline, 15, { acknowledge: 'after-confirm' }).warnings[0]).toMatchObject({
    key: 'broker.warning.refused',
    also: { key: 'broker.warning.again', args: { count: 11 } },
  });
});

test('RabbitMQ is given the same work as Kafka, and only its first broker has the classic queue', () => {
  const done = run(applySettings(sameJob, { set: { system: 'rabbitmq', messages: 3 } }, registry), 2 * SECOND);
  expect(metric(done, 'messagesPublished')).toBe(3);
  expect(
    ['b1', 'b2'].map((node) => (done.kernel.worldView.state(node, 'rabbitmq') as BrokerState).queues.size),
  ).toEqual([1, 0]);
});

test('what MQTT loses below another protocol is counted, and not warned of', () => {
  const { processes, ...rest } = builtinScenarios.find(({ id }) => id === 'application-layers')!;
  // Without a warm-up, the first writes are published before the database has subscribed.
  const layers = {
    ...rest,
    processes: processes.map((each) =>
      each.protocol === 'replication' ? { ...each, config: { ...each.config, warmUp: 0 } } : each,
    ),
  };
  expect(metric(run(layers, 2 * SECOND), 'messagesLost')).toBeGreaterThan(0);
  expect(readingOf(layers, 2).warnings).toEqual([]);
});

test('the length of a queue in a shared subscription names the member whose queue it is', () => {
  const stored = notes(run(sharedSubscription, 4 * SECOND), 'broker.store').slice(-3);
  expect(stored).toMatchObject([
    { args: { member: 'w1', waiting: 1 } },
    { args: { member: 'w2', waiting: 2 } },
    { args: { member: 'w3', waiting: 1 } },
  ]);
});

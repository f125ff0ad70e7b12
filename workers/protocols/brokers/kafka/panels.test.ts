import { expect, test } from 'vitest';
import { SECOND } from '../../../core/model/time.ts';
import { applySettings } from '../../../io/scenarios/settings.ts';
import { builtinScenarios, registry } from '../../registry.ts';
import { at, notes, run } from '../../../dev/testing/run.ts';
import { deadLeader } from '../scenarios/kafka/dead-leader.ts';
import { exactlyOnce } from '../scenarios/kafka/exactly-once.ts';
import { lagsIn } from './checks.ts';
import { kafkaPresenter } from './panels.ts';
import type { ClientState, State } from './state.ts';

const done = run(deadLeader, 21 * SECOND);

test('a restarted broker is shown out of sync, whatever the old metadata that it begins with says', () => {
  const looks = [0, 20].map((seconds) => {
    const { kernel } = run(deadLeader, seconds * SECOND + 1);
    return kafkaPresenter.project(kernel.worldView.state('b1', 'kafka') as State).queues?.map(({ look }) => look);
  });
  expect(looks).toEqual([['solid'], ['hatched']]);
});

test('the truncation of a topic is told before that of an internal partition', () => {
  expect(notes(done, 'kafka.truncate').map(({ args }) => args['partition'])).toEqual([
    'orders-0',
    '__consumer_offsets-0',
  ]);
});

test('a seek leaves the committed offset where it is, until the next commit', () => {
  const replay = builtinScenarios.find(({ id }) => id === 'broker-replay')!;
  const [during, after] = [8.03, 8.35].map((seconds) => {
    const { kernel } = run(replay, seconds * SECOND);
    return (kernel.worldView.state('audit', 'kafka') as ClientState).consumes!.reading[0]!.committed;
  });
  expect(during).toBe(72);
  expect(after).toBe(82);
});

test('the lag is unknown until a restarted broker has given its offsets to a coordinator', () => {
  const restart = builtinScenarios.find(({ id }) => id === 'broker-kafka-rolling-restart')!;
  const { kernel } = run(restart, 45.1 * SECOND);
  expect(lagsIn(kernel.worldView)).toBeNull();
});

test('records that the log has lost no longer wait for a commit', () => {
  const topics = builtinScenarios.find(({ id }) => id === 'broker-topics')!;
  const { kernel } = run(topics, 35 * SECOND);
  const { uncommitted } = (kernel.worldView.state('stats', 'kafka') as ClientState).consumes!;
  expect(uncommitted.map(({ offset }) => offset)).toEqual([0, 1, 2]);
});

test('offsets that a transaction has committed are not said to await a confirmation', () => {
  const transactional = applySettings(exactlyOnce, { set: { 'transactional.id': 'billing' } }, registry);
  const commits = notes(run(transactional, 2.5 * SECOND), 'kafka.commit');
  const formsOf = (id: string) => new Set(commits.flatMap(({ node, args }) => (node === id ? [args['form']] : [])));
  expect([formsOf('billing'), formsOf('books')]).toEqual([new Set(['transaction']), new Set([undefined])]);
});

test.each([
  ['before a group’s first commit', 'broker-partitions', 1, []],
  ['once a group has no members', 'broker-dead-consumer', 40, [at(2 * SECOND, { kind: 'pause', node: 'c2' })]],
])('%s, the lags in the picture add up to its lag', (_when, wanted, seconds, faults) => {
  const scenario = builtinScenarios.find(({ id }) => id === wanted)!;
  const interventions = [...faults, ...scenario.interventions];
  const { worldView } = run({ ...scenario, interventions }, seconds * SECOND).kernel;
  const views = ['b1', 'b2', 'b3'].map((node) => kafkaPresenter.project(worldView.state(node, 'kafka') as State));
  const led = views.flatMap(({ queues = [] }) => queues).filter(({ look }) => look === 'solid');
  const marks = views.flatMap(({ committed = [] }) => committed);
  const drawn = marks.map(({ log, offset }) => led.find(({ name }) => name === log)!.readable! - offset);
  expect(drawn).toEqual(lagsIn(worldView)!.map(({ lag }) => lag));
});

test('the table has a restarted broker out of sync until it is registered, as the stage does', () => {
  const scenario = builtinScenarios.find(({ id }) => id === 'broker-partitions')!;
  const faults = [at(2 * SECOND, { kind: 'crash', node: 'b2' }), at(4 * SECOND, { kind: 'restart', node: 'b2' })];
  const { folds, world, worldView } = run(scenario, 5 * SECOND, faults).kernel;
  const { charts } = folds.chartReading(world, worldView);
  const followers = charts.find((chart) => chart.kind === 'readers')!.logs.flatMap((log) => log.followers ?? []);
  expect(followers.filter(({ isBehind }) => isBehind).map(({ node }) => node)).toEqual(['b2', 'b2', 'b2']);
});

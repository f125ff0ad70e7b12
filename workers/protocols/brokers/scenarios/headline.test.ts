// What the headline and the captions make of messages that wait, or that are refused and published again.
import { expect, test } from 'vitest';
import { SECOND } from '../../../core/model/time.ts';
import { applySettings } from '../../../io/scenarios/settings.ts';
import { builtinScenarios, registry } from '../../registry.ts';
import { notes, run } from '../../../dev/testing/run.ts';
import { topics } from './kafka/topics.ts';
import { mqttShutdown } from './mqtt/shutdown.ts';
import { memoryAlarm } from './rabbitmq/memory-alarm.ts';
import { pipeline } from './rabbitmq/pipeline.ts';
import { brokerRestart } from './rabbitmq/restart.ts';

test('a message that was overdue at its producer, and still is in the broker, is unanswered and not late too', () => {
  const { kernel } = run(mqttShutdown, 11.8 * SECOND);
  expect(kernel.folds.report(kernel.world)!.outages).toMatchObject([{ late: 0 }]);
});

test.each([
  ['after-publish', 4],
  ['after-confirm', 0],
])('a nack is a failure only if nobody tries again: %s has %i', (acknowledge, failed) => {
  const { kernel } = run(applySettings(pipeline, { set: { acknowledge } }, registry), pipeline.horizon);
  expect(kernel.folds.report(kernel.world)!.headline.failed).toBe(failed);
});

test.each([
  ['is at hand when its broker crashes', brokerRestart, 1.8, 6],
  ['lies before the position of a consumer that is about to go back', topics, 36, 14],
])('a message has not failed that %s', (_what, scenario, seconds, failed) => {
  const { kernel } = run(scenario, seconds * SECOND);
  expect(kernel.folds.report(kernel.world)!.headline.failed).toBe(failed);
});

test('a producer without a connection is not said to send', () => {
  const published = notes(run(brokerRestart, 2 * SECOND), 'broker.publish');
  expect([published[9], published.at(-1)].map((note) => note!.args['form'])).toEqual(['keyed', 'waiting']);
});

test('a message that waits in a blocked program is work, and its wait is delay', () => {
  const stuck = builtinScenarios.find(({ id }) => id === 'broker-stuck-request')!;
  const reportOf = (scenario: typeof stuck) => {
    const { kernel } = run(scenario, 15 * SECOND);
    return kernel.folds.report(kernel.world, 15 * SECOND)!;
  };
  expect(reportOf(stuck).headline).toMatchObject({ state: 'stalled', offered: 40, done: 11, failed: 1, overdue: 28 });
  const healthy = { ...stuck, interventions: [] };
  expect(reportOf(healthy)).toMatchObject({ outages: [], headline: { offered: 40, done: 40 } });
  // The last of 40 requests is ready within 2 s, and each before it takes more than 100 ms.
  const { headline } = reportOf(applySettings(healthy, { set: { publishRate: 20 } }, registry));
  expect(headline).toMatchObject({ offered: 40, done: 40 });
  expect(headline.delayP99Ms).toBeGreaterThan(2000);
});

test('a blocked program that is stopped drops its backlog at once, however long its socket lingers', () => {
  const linger = builtinScenarios.find(({ id }) => id === 'broker-zeromq-linger')!;
  const { kernel } = run(applySettings(linger, { set: { SNDHWM: 3, LINGER: -1 } }, registry), 3 * SECOND);
  expect(kernel.folds.report(kernel.world, 3 * SECOND)!.headline).toMatchObject({ offered: 10, failed: 7, overdue: 3 });
});

test('a message on its way to the broker counts once for each subscriber', () => {
  const { kernel } = run(
    builtinScenarios.find(({ id }) => id === 'broker-retained')!,
    20 * SECOND,
  );
  const { headline, groups } = kernel.folds.report(kernel.world)!;
  expect([headline, ...groups].map(({ pending }) => pending)).toEqual([2, 1, 1]);
});

test('a message that the broker has not read counts only for the queue that it is meant for', () => {
  const { kernel } = run(memoryAlarm, memoryAlarm.horizon);
  expect(kernel.folds.report(kernel.world, memoryAlarm.horizon)!.groups).toMatchObject([
    { name: 'invoices', offered: 6, overdue: 1 },
    { name: 'orders', offered: 30, overdue: 24 },
  ]);
});

import { expect, test } from 'vitest';
import { applySettings } from '../../../../io/scenarios/settings.ts';
import { registry } from '../../../registry.ts';
import { run } from '../../../../dev/testing/run.ts';
import { delivery } from '../../scenarios/delivery.ts';
import { waitOrSend } from '../../scenarios/wait-or-send.ts';

test.each([
  ['exactly-once', { key: 'patterns.sum.retrying', args: { delivered: 99, waiting: 1 } }],
  ['at-most-once', { key: 'patterns.sum.reliability', args: { delivered: 79 } }],
])('%s: the sum tells a message that will be sent again from a lost one', (guarantee, sum) => {
  const { kernel } = run(applySettings(delivery, { set: { delivery: guarantee } }, registry), delivery.horizon);
  const { sums } = kernel.folds.chartReading(kernel.world, kernel.worldView);
  expect(sums?.find(({ key }) => key === sum.key)).toMatchObject(sum);
});

test.each([
  ['synchronous', 91],
  ['asynchronous', 39],
])('%s: the throughput of a finished transfer counts up to its last delivery, at %d ms', (manner, time) => {
  const { kernel } = run(applySettings(waitOrSend, { set: { manner } }, registry), waitOrSend.horizon);
  const { sums } = kernel.folds.chartReading(kernel.world, kernel.worldView);
  expect(sums?.find(({ key }) => key === 'patterns.sum.throughput')?.args?.['time']).toBeCloseTo(time, 0);
});

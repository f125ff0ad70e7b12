import { expect, test } from 'vitest';
import { MILLISECOND, SECOND } from '../../../core/model/time.ts';
import { builtinScenarios } from '../../registry.ts';
import { at, run, violations } from '../../../dev/testing/run.ts';
import { noLedger, record } from './ledger.ts';

test('of two copies that leave together, the one whose connection is reset is the one that is lost', () => {
  const scenario = builtinScenarios.find(({ id }) => id === 'broker-slow-subscriber')!;
  const done = run(scenario, 2 * SECOND, [
    at(180 * MILLISECOND, { kind: 'crash', node: 'phone', disk: 'synced' }),
    at(400 * MILLISECOND, { kind: 'restart', node: 'phone' }),
  ]);
  expect(done.kernel.folds.metricValues(done.kernel.world)['messagesLost']).toBeGreaterThan(0);
  expect(violations(done)).toEqual([]);
});

test('a sender that stops does not take along what its receiver has had', () => {
  const { events } = run(
    builtinScenarios.find(({ id }) => id === 'broker-zeromq-pipeline')!,
    5 * SECOND,
  );
  expect(events.reduce((ledger, event) => record(ledger, event), noLedger).lost).toBe(7);
});

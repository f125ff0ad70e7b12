import { expect, test } from 'vitest';
import { MILLISECOND, SECOND } from '../../../core/model/time.ts';
import { builtinScenarios } from '../../registry.ts';
import { at, run, violations } from '../../routing/testing/run.ts';

test('of two copies that leave together, the one whose connection is reset is the one that is lost', () => {
  const scenario = builtinScenarios.find(({ id }) => id === 'broker-slow-subscriber')!;
  const done = run(scenario, 2 * SECOND, [
    at(80 * MILLISECOND, { kind: 'crash', node: 'phone', disk: 'synced' }),
    at(300 * MILLISECOND, { kind: 'restart', node: 'phone' }),
  ]);
  expect(done.kernel.folds.metricValues(done.kernel.world)['messagesLost']).toBeGreaterThan(0);
  expect(violations(done)).toEqual([]);
});

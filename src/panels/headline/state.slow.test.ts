import { expect, test } from 'vitest';
import { builtinScenarios } from '../../../workers/protocols/registry.ts';
import { run } from '../../../workers/protocols/routing/testing/run.ts';
import { translate } from '../../base/i18n/text.ts';
import { stateTitle } from './state.ts';

function titleAt(id: string, time: number): string {
  const { kernel } = run(
    builtinScenarios.find((scenario) => scenario.id === id)!,
    time,
  );
  return stateTitle(kernel.folds.report(kernel.world)!, kernel.folds.subject, translate);
}

test('routers without probes are neither healthy nor idle, and those with probes have a state', () => {
  expect(titleAt('routing-count-to-infinity', 1e9)).toBe('No user traffic');
  expect(titleAt('routing-abilene', 20e9)).toBe('Healthy');
});

// How many events the worker computes before it answers. The counts are the same on every machine.
import { expect, onTestFinished, test, vi } from 'vitest';
import { findKeySteps } from './key-steps.ts';
import { loadStepsRequest } from './request.ts';
import { startSuggested } from './suggested.ts';
import { Kernel } from '../../core/kernel/kernel.ts';
import { finish } from '../../dev/testing/small.ts';
import { catalog, registry } from '../../protocols/registry.ts';

test('the key steps of broker-rebalance take at most 35,000 events', async () => {
  const scenario = (await catalog.scenario('broker-rebalance'))!;
  const step = vi.spyOn(Kernel.prototype, 'step');
  onTestFinished(() => step.mockRestore());
  const tapes = finish(startSuggested({ scenario, registry }, {}));
  const { steps } = finish(findKeySteps(await loadStepsRequest(scenario, tapes, catalog)));
  expect(steps.length).toBeGreaterThan(2);
  expect(step.mock.calls.length).toBeLessThan(35_000);
});

test('the key steps of a fault do not wait for the rest of the tape', async () => {
  const scenario = (await catalog.scenario('balance-round-robin'))!;
  const tapes = finish(startSuggested({ scenario, registry }, { at: 2e9, do: [{ kind: 'crash', node: 'S2' }] }));
  finish(findKeySteps(await loadStepsRequest(scenario, tapes, catalog)));
  expect(tapes[0]!.time).toBeLessThanOrEqual(2e9);
});

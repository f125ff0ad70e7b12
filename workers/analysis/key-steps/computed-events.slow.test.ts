// How many events the worker computes before it answers. The counts are the same on every machine.
import { expect, onTestFinished, test, vi } from 'vitest';
import { findKeySteps } from './key-steps.ts';
import { loadStepsRequest } from './request.ts';
import { startSuggested } from './suggested.ts';
import { Kernel } from '../../core/kernel/kernel.ts';
import { recordChunk } from '../../core/tape/event-chunk.ts';
import { finish } from '../../dev/testing/small.ts';
import { catalog, registry } from '../../protocols/registry.ts';

test('the key steps of a fault do not wait for the rest of the tape', async () => {
  const scenario = (await catalog.scenario('balance-round-robin'))!;
  const tapes = finish(startSuggested({ scenario, registry }, { at: 2e9, do: [{ kind: 'crash', node: 'S2' }] }));
  finish(findKeySteps(await loadStepsRequest(scenario, tapes, catalog)));
  expect(tapes[0]!.time).toBeLessThanOrEqual(2e9);
});

test('named steps and chunks do not repeat the checks of the tape', async () => {
  const scenario = (await catalog.scenario('broker-partitions'))!;
  const tapes = finish(startSuggested({ scenario, registry }, {}));
  finish(tapes[0]!.locate(scenario.opening.time - 1));
  const request = await loadStepsRequest(scenario, tapes, catalog);
  const step = vi.spyOn(Kernel.prototype, 'step');
  onTestFinished(() => step.mockRestore());
  finish(findKeySteps(request));
  finish(recordChunk(tapes[0]!, { run: '', branch: 0, first: 0, length: 10, watch: null }));
  const checks = step.mock.contexts.map((kernel) => kernel instanceof Kernel && kernel.folds.checks.invariants.length);
  expect(new Set(checks)).toEqual(new Set([0]));
});

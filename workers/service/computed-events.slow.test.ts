// How many events the worker computes for the page's requests.
import { expect, onTestFinished, test, vi } from 'vitest';
import { Kernel } from '../core/kernel/kernel.ts';
import { catalog } from '../protocols/registry.ts';
import type { OpenRequest, RunInfo } from './contract.ts';
import { Jobs, Urgency } from './jobs.ts';
import { createSimulator } from './simulator.ts';

const CHUNK = 1024;

/** Counts only one scenario's events: the simulators of earlier files may still compute in this thread. */
function startCounting(id: string) {
  const simulator = createSimulator(catalog);
  const step = vi.spyOn(Kernel.prototype, 'step');
  onTestFinished(() => step.mockRestore());
  async function open(request: OpenRequest): Promise<RunInfo> {
    const opened = await simulator.open(request);
    if (!opened.ok) throw new Error(opened.problem.key);
    onTestFinished(() => simulator.close(opened.value.run));
    return opened.value;
  }
  const count = () => (step.mock.contexts as Kernel[]).filter(({ setup }) => setup.scenario.id === id).length;
  return { simulator, open, count };
}

/** While the code of key steps and answers loads, less urgent jobs would compute ahead for an unknown time. */
function holdWhileCodeLoads(): void {
  const loading = new Set<number>([Urgency.keySteps, Urgency.comparison]);
  const queue = Reflect.get(Jobs.prototype, 'run');
  const spy = vi.spyOn(Jobs.prototype, 'run').mockImplementation(function (this: Jobs, urgency, work) {
    loading.delete(urgency);
    const isHeld = () => urgency > Urgency.keySteps && loading.size > 0;
    return queue.call(this, urgency, { next: () => (isHeld() ? { value: undefined } : work.next()) });
  });
  onTestFinished(() => spy.mockRestore());
}

test('broker-rebalance lists its steps within 20,000 events, and answers within 1.5 times its runs', async () => {
  const { simulator, open, count } = startCounting('broker-rebalance');
  holdWhileCodeLoads();
  const { opening, horizon } = (await catalog.scenario('broker-rebalance'))!;
  const start = count();
  const a = await open({ scenario: 'broker-rebalance' });
  const b = await open({ scenario: 'broker-rebalance', set: opening.beside! });
  async function show({ run }: RunInfo): Promise<void> {
    const event = await simulator.locate(run, 0, opening.time);
    await simulator.chunk({ run, branch: 0, first: event - (event % CHUNK), length: CHUNK, watch: null }, 'current');
    await simulator.measure(run, 0, event);
  }
  const answer = simulator.answer(b.run, 0, { kind: 'beside', run: a.run, branch: 0 });
  const [found] = await Promise.all([simulator.keySteps(a.run, 0, { run: b.run, branch: 0 }), show(a), show(b)]);
  expect(found!.steps.length).toBeGreaterThan(2);
  expect.soft(count() - start).toBeLessThan(20_000);
  expect(await answer).toMatchObject({ value: { isSuggested: true } });
  const events = (await simulator.locate(a.run, 0, horizon)) + (await simulator.locate(b.run, 0, horizon));
  expect((count() - start - 2 * CHUNK) / events).toBeLessThan(1.5);
});

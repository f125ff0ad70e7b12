// Work that a person waits for says how far it has come, and can be stopped.
import { expect, test } from 'vitest';
import type { Result, Progress, Simulator, Task } from './contract.ts';
import { SECOND } from '../core/model/time.ts';
import { createSimulator } from './simulator.ts';
import { ringEntry, ringScenario } from '../dev/testing/ring.ts';
import { catalogOf } from '../dev/testing/catalog.ts';

const scenario = { ...ringScenario(5), horizon: 2 * SECOND };

function valueOf<Value>(result: Result<Value>): Value {
  if (!result.ok) throw new Error(result.problem.key);
  return result.value;
}

async function opened(): Promise<{ simulator: Simulator; run: string }> {
  const simulator = createSimulator(catalogOf([ringEntry], [scenario]));
  return { simulator, run: valueOf(await simulator.open({ scenario: scenario.id })).run };
}

async function firstProgress(simulator: Simulator, task: Task): Promise<Progress> {
  for (;;) {
    const progress = await simulator.progress(task);
    if (progress) return progress;
    await new Promise((resolve) => setImmediate(resolve));
  }
}

test('a far chunk reports its progress until it is called off', async () => {
  const { simulator, run } = await opened();
  const chunk = simulator.chunk({ run, branch: 0, first: 1e12, length: 10, watch: null }, 'current');
  const { event = 0, fraction } = await firstProgress(simulator, 'run');
  expect(fraction).toBe((event + 1) / 1e12);
  await simulator.interrupt(run);
  expect(await chunk).toBeNull();
  expect(await simulator.progress('run')).toBeNull();
  await simulator.close(run);
});

test('a branch that is stopped before its fork has its intervention, and says that it is early', async () => {
  const { simulator, run } = await opened();
  const at = { time: 1e6 * SECOND, done: 0, order: 0 };
  const made = simulator.branch(run, 0, { kind: 'add', at, do: { kind: 'crash', node: 'n1' } });
  await firstProgress(simulator, 'run');
  await simulator.stop('run');
  expect(valueOf(await made)).toMatchObject({ early: true, forkTime: at.time, interventions: [{ at }] });
  await simulator.close(run);
});

test('a recording whose digest is stopped lacks only the digest, and the next digest is right', async () => {
  const { simulator, run } = await opened();
  const endless = simulator.export(run, 0, 1e12);
  await firstProgress(simulator, 'digest');
  await simulator.stop('digest');
  const { digest, ...rest } = await endless;
  expect(digest).toBeUndefined();
  expect(rest).toMatchObject({ scenario, playhead: 1e12 });
  const fresh = await opened();
  expect(await simulator.digest(run, 0, 20_000)).toBe(await fresh.simulator.digest(fresh.run, 0, 20_000));
});

test('closing a run calls off its digest', async () => {
  const { simulator, run } = await opened();
  const digest = simulator.digest(run, 0, 1e12);
  await simulator.close(run);
  expect(await digest).toBeNull();
});

import { expect, onTestFinished, test } from 'vitest';
import { catalog } from '../../../workers/protocols/registry.ts';
import { createSimulator } from '../../../workers/service/simulator.ts';
import { createSession } from '../../run/session/create-session.ts';
import { runningClock } from '../../run/testing/fake-clock.ts';
import { FakeWorker } from '../../run/testing/fake-worker.ts';
import { connectToWorker } from '../../run/worker/client.ts';
import { ownActions } from './RunLabel.tsx';

async function open() {
  const client = connectToWorker(() => new FakeWorker(createSimulator(catalog)));
  const options = { clock: runningClock(), reducedMotion: () => true, paused: true };
  const opened = await createSession(client, { kind: 'scenario', request: { scenario: 'raft-election' } }, options);
  if (!opened.ok) throw new Error(opened.problem.key);
  onTestFinished(() => opened.value.close());
  return opened.value;
}

test("a run's own actions are computed again only when a run changes its branch", async () => {
  const [a, b] = [await open(), await open()];
  const crash = { kind: 'add', at: { time: 1, done: 0, order: 0 }, do: { kind: 'crash', node: 'S1' } } as const;
  await a.edit(crash);
  const own = ownActions(a, b);
  expect(own).toEqual([crash.do]);
  expect(ownActions(a, b)).toBe(own);
  await b.edit(crash);
  expect(ownActions(a, b)).toEqual([]);
});

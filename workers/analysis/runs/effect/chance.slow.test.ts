import { expect, test } from 'vitest';
import { SECOND } from '../../../core/model/time.ts';
import { readShort } from '../../../io/scenarios/short/yaml.ts';
import { registry } from '../../../protocols/registry.ts';
import { runUntil, startKernel } from '../../weak-spots/period.ts';
import { WorkRecorder } from '../recorder.ts';
import { findEffect } from './effect.ts';

function record(api: string, seed: number) {
  const text = `parts: { users: { is: clients, rate: 50/s, calls: api }, api: { is: service, ${api} } }`;
  const kernel = startKernel({ scenario: { ...readShort(text, registry).scenario, seed }, registry }, []);
  const recorder = new WorkRecorder(kernel, { from: 3 * SECOND, to: Infinity });
  runUntil(kernel, 10 * SECOND);
  return recorder.read(10 * SECOND);
}

test.each([
  ['one worker, 50% busy', 2, 'workers: 1, work: 10ms'],
  ['four workers, 50% busy', 2, 'workers: 4, work: 40ms'],
  ['one worker, 80% busy', 16, 'workers: 1, work: 16ms'],
  ['four workers, 80% busy', 16, 'workers: 4, work: 64ms'],
])('with %s, at most %i in 100 pairs of seeds seem to differ in delay', (_name, most, api) => {
  const runs = Array.from({ length: 60 }, (_, at) => record(api, at + 1));
  const effects = runs.flatMap((run, at) => runs.slice(0, at).map((other) => findEffect(run, other)));
  const slower = effects.filter(({ findings }) => findings.some(({ kind }) => kind === 'slower'));
  expect((100 * slower.length) / effects.length).toBeLessThanOrEqual(most);
});

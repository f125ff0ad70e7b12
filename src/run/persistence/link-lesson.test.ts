import { expect, test } from 'vitest';
import { catalog } from '../../../workers/protocols/registry.ts';
import type { RecordingExtras } from '../../../workers/service/contract.ts';
import { createSimulator } from '../../../workers/service/simulator.ts';
import { mayHoldLesson } from './link-lesson.ts';

async function linkWith(extras: RecordingExtras): Promise<string> {
  const simulator = createSimulator(catalog);
  const opened = await simulator.open({ scenario: 'routing-two-ways' });
  if (!opened.ok) throw new Error(opened.problem.key);
  return (await simulator.share(opened.value.run, 0, -1, extras))!;
}

test('only a link without a lesson is known to have no progress', async () => {
  expect(await mayHoldLesson(await linkWith({ comment: 'A lesson for us all.' }))).toBe(false);
  expect(await mayHoldLesson(await linkWith({ lesson: 'which-way' }))).toBe(true);
  expect(await mayHoldLesson(await linkWith({ lesson: { title: 'Own', steps: [] } }))).toBe(true);
  expect(await mayHoldLesson('#/routing-two-ways?r=eJw!')).toBe(true);
});

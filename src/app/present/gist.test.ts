import { expect, test } from 'vitest';
import type { Topic } from '../../../workers/core/model/presentation/answer.ts';
import { chooseGists, type Gist } from './gist.ts';

const answer = (topics: readonly Topic[], figures: Record<string, readonly [number, number]>): Gist => ({
  sentences: topics.map((about) => ({ key: 'answer.any', args: {}, about })),
  figures: Object.entries(figures).map(([name, [without, now]]) => ({ name, without, with: now })),
});

const told = (answers: readonly Gist[], isOfSlider: boolean): string[][] =>
  chooseGists(answers, isOfSlider).map(({ sentences, figures }) => [
    ...sentences.map(({ about }) => about),
    ...figures.map(({ name }) => name),
  ]);

test('an action is told by its result and a figure, and a slider by the two figures that changed notably', () => {
  const figures = { doneInTime: [50, 20], late: [100, 101], failed: [0, 8], delayMeanMs: [5, 9] } as const;
  const general = answer(['result', 'condition', 'work'], figures);
  expect(told([general], false)).toEqual([['result', 'failed']]);
  expect(told([general], true)).toEqual([['failed', 'delayMeanMs']]);
});

test('a failed check is never left out, nor that a result is the same without the change', () => {
  expect(told([answer(['check'], { failed: [0, 8] })], true)).toEqual([['check', 'failed']]);
  const same = answer(['unchanged', 'unchanged', 'work'], { failed: [3, 3] });
  expect(told([same], false)).toEqual([['unchanged', 'unchanged']]);
});

test('a run beside another that fails a check either way is told by that alone', () => {
  const { sentences, figures } = answer(['unchanged', 'unchanged', 'unchanged'], {});
  const fails = { sentences: sentences.with(0, { ...sentences[0]!, args: { violation: 'stale' } }), figures };
  expect(told([fails, answer([], { late: [0, 4] })], true)).toEqual([['unchanged'], ['late']]);
});

test('two runs are told by the same figure', () => {
  const [a, b] = [answer([], { failed: [0, 8], late: [1, 9] }), answer([], { late: [0, 4] })];
  expect(told([a, b], true)).toEqual([['late'], ['late']]);
});

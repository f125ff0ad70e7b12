import { expect, test } from 'vitest';
import { allowing, indexFor, movedTo, newStep, rewritten, solvedWith } from './draft.ts';

const at = (time: number) => ({ time, done: 0, order: 0 });

test('a new step goes after the last step that is not later', () => {
  const steps = [10, 20, 20, 30].map((time) => newStep('note', at(time), at(time)));
  expect([5, 20, 40].map((time) => indexFor(steps, at(time)))).toEqual([0, 3, 4]);
});

test('a question that is moved past its answer takes the answer along', () => {
  const question = newStep('question', at(10), at(15));
  const reveals = [12, 40].map((time) => movedTo(question, at(time)).question?.reveal);
  expect(reveals).toEqual([{ at: at(15) }, { at: at(45) }]);
});

test('editing a text in one language keeps the other', () => {
  expect(rewritten({ en: 'one', zh: '一' }, 'zh', '二')).toEqual({ en: 'one', zh: '二' });
});

test('the solution of a task holds only settings that are allowed and filled in', () => {
  const [count, work] = ['api.count', 'api.work'].map((name) => ({ kind: 'setting', name }) as const);
  const task = solvedWith(solvedWith({ goal: [], allow: [count!, work!] }, 'api.count', 5), 'api.work', 0);
  expect(task.solution).toEqual({ 'api.count': 5, 'api.work': 0 });
  const narrower = allowing(task, [count!]);
  expect(narrower.solution).toEqual({ 'api.count': 5 });
  expect(solvedWith(narrower, 'api.count', undefined)).toStrictEqual({ goal: [], allow: [count] });
  expect(allowing(task, [])).toStrictEqual({ goal: [] });
});

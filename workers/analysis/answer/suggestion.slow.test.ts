// Every built-in scenario answers its question.
import { expect, test } from 'vitest';
import { splitAnswer } from '../../core/model/presentation/answer.ts';
import { textInLanguage, type LessonText } from '../../core/model/presentation/lesson.ts';
import { changesRun } from '../../core/model/presentation/suggestion.ts';
import { finish } from '../../dev/testing/small.ts';
import { builtinScenarios, registry } from '../../protocols/registry.ts';
import { answerSuggestion } from './suggestion.ts';

const cases = builtinScenarios.map((scenario) => [scenario.id, scenario] as const);
const wordsIn = (text: string): number => text.split(/\s+/).length;
const slotsIn = (text: string): string[] => [...new Set(splitAnswer(text).filter((_piece, at) => at % 2 === 1))].sort();
const isInChinese = (text: LessonText): boolean => /\p{Script=Han}/u.test(textInLanguage('zh', text));

test.each(cases)('%s: question and answer are short, and in both languages', (_id, scenario) => {
  const { text, suggestion = {} } = scenario;
  const { answer = '', figures = [], label, set, bugs } = suggestion;
  expect(suggestion.compares ? scenario.opening.beside !== undefined : changesRun(suggestion)).toBe(true);
  expect([text.en.try.at(-1), text.zh.try.at(-1)]).toEqual(['?', '？']);
  expect(wordsIn(text.en.try)).toBeLessThanOrEqual(22);
  expect(wordsIn(textInLanguage('en', answer))).toBeLessThanOrEqual(30);
  expect(isInChinese(answer)).toBe(true);
  expect(slotsIn(textInLanguage('zh', answer))).toEqual(slotsIn(textInLanguage('en', answer)));
  const labels = figures.flatMap((figure) => figure.label ?? []);
  expect(labels.length).toBeGreaterThan(0);
  expect(labels.length).toBeLessThanOrEqual(3);
  expect(labels.filter((each) => wordsIn(textInLanguage('en', each)) > 4 || !isInChinese(each))).toEqual([]);
  // A label that is made of a setting would show the setting's key.
  const needsLabel = (set ?? bugs) !== undefined;
  expect(!needsLabel || isInChinese(label ?? '')).toBe(true);
});

test.each(cases)('%s: the written answer holds, and only because of the action', (_id, scenario) => {
  const { results, written, figures } = finish(answerSuggestion({ scenario, registry }));
  expect(results.filter(({ met }) => !met)).toEqual([]);
  expect(results.some(({ without }) => !without.met)).toBe(true);
  expect(written).not.toBeNull();
  expect(figures.some((figure) => figure.without !== figure.with)).toBe(true);
});

const atPlayhead = cases.filter(([, { suggestion }]) => suggestion?.do && suggestion.at === undefined);

test.each(atPlayhead)('%s: the answer also holds if the button is pressed late', (_id, scenario) => {
  const late = Math.round(0.7 * scenario.horizon);
  expect(finish(answerSuggestion({ scenario, registry }, late)).written).not.toBeNull();
});

// Every sentence in both languages, with the same slots.
import { expect, test } from 'vitest';
import { texts as englishOfScenarios } from './scenario-warnings/text.en.ts';
import { texts as chineseOfScenarios } from './scenario-warnings/text.zh.ts';
import { texts as englishOfFiles } from './file-errors/text.en.ts';
import { texts as chineseOfFiles } from './file-errors/text.zh.ts';
import { texts as englishOfShortForm } from './short-errors/text.en.ts';
import { texts as chineseOfShortForm } from './short-errors/text.zh.ts';
import { texts as generalEnglish } from './text.en.ts';
import { texts as generalChinese } from './text.zh.ts';

const english = { ...generalEnglish, ...englishOfFiles, ...englishOfShortForm, ...englishOfScenarios };
const chinese = { ...generalChinese, ...chineseOfFiles, ...chineseOfShortForm, ...chineseOfScenarios };

const slots = (sentence: string): string[] =>
  [...sentence.matchAll(/\{(\w+)\}/g)].map((match) => match[1] ?? '').sort();
const keys = Object.keys(english) as (keyof typeof english)[];

test('both languages have the same sentences', () => {
  expect(Object.keys(chinese).sort()).toEqual([...keys].sort());
});

test.each(keys)('%s is written in both, with the same slots', (key) => {
  expect(slots(chinese[key])).toEqual(slots(english[key]));
  expect(chinese[key]).toMatch(/\p{Script=Han}/u);
  expect(chinese[key]).not.toMatch(/[\p{Script=Han}][a-zA-Z0-9<{]|[a-zA-Z0-9>}][\p{Script=Han}]/u);
});

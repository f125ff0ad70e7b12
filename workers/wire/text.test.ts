import { expect, test } from 'vitest';
import { texts as english } from './text.en.ts';
import { texts as chinese } from './text.zh.ts';

const slots = (sentence: string): string[] =>
  [...sentence.matchAll(/\{(\w+)\}/g)].map((match) => match[1] ?? '').sort();

test.each(Object.keys(english) as (keyof typeof english)[])(
  '%s is written in both languages, with the same slots',
  (key) => {
    expect(slots(chinese[key])).toEqual(slots(english[key]));
  },
);

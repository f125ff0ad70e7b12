import { expect, test } from 'vitest';
import { compilePattern } from './pattern.ts';

const STATES = 256;
const texts = ['', 'a', 'b', 'ab', 'AAB', 'aaab', 'abab', 'ba', 'a b', 'a\nb', 'a/b', 'a{', '12.5', '(a)', 'a|b]'];

test.each([
  '',
  'a',
  '^a$',
  '^a*$',
  '^a+?b',
  '^a?b$',
  '^a{2}b',
  '^a{1,2}b$',
  '^a{2,}b$',
  '^a{0}b',
  '^(ab)+$',
  '^(?:a|b|)$',
  '^(?<x>a*)*b$',
  '^(a|ab)(b|ab)*$',
  'a.b',
  'a/b',
  'a{',
  '[^ab]',
  '[\\]|]',
  '[(]a\\)',
  '^\\d+\\.\\d$',
  '\\bb',
  '\\Bb',
  '\\x61\\u0062',
  'a\\sb',
  '^$|^b',
  '^(?!ab).*b',
  '^(?=a).b',
  '^(?!a|b)|^b',
  '^(?!^(?!a))',
])('/%s/ matches what the engine matches', (source) => {
  const pattern = compilePattern(source, STATES, 'is');
  expect(typeof pattern === 'string' ? pattern : texts.filter((text) => pattern.test(text))).toEqual(
    texts.filter((text) => new RegExp(source, 'is').test(text)),
  );
});

// With backtracking, none of these would ever end.
test.each(['(a+)+b', '(a|a)*b', '(.*){20}b', '((a*)*)*b'])('/%s/ ends on a long text', (source) => {
  const pattern = compilePattern(source, STATES, 'is');
  expect(typeof pattern === 'string' ? pattern : pattern.test('a'.repeat(1500))).toBe(false);
});

test.each([
  ['(', 'unsupported'],
  ['(a)\\1', 'unsupported'],
  ['(?=a)', 'unsupported'],
  ['(?<!a)b', 'unsupported'],
  ['(a{99}){99}', 'too-large'],
  ['((){99999}){99999}', 'too-large'],
  ['(a{0}){99999999999}', 'too-large'],
])('/%s/ is refused as %s', (source, refusal) => expect(compilePattern(source, STATES, 'is')).toBe(refusal));

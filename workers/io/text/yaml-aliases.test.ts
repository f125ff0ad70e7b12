import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { readAdjacency } from '../graphs/adjacency.ts';
import { parseYaml, parseYamlDocuments } from '../scenarios/short/yaml.ts';

const listOf = (count: number, item: (at: number) => string): string =>
  Array.from({ length: count }, (_, at) => item(at)).join(', ');

/** Each level holds the level before ten times. */
function bomb(levels: number, wrap = (aliases: string) => `[${aliases}]`): string {
  const level = (at: number): string => `a${at + 1}: &a${at + 1} ${wrap(listOf(10, () => `*a${at}`))}`;
  return `{ a0: &a0 { x: y }, ${listOf(levels, level)} }`;
}

test.each([
  [
    'shared blocks',
    `{ a: &a { x: 1 }, b: &b { <<: *a, y: *a }, ${listOf(300, (at) => `s${at}: { <<: [*b], x: 2 }`)} }`,
  ],
  ['an anchor that is set twice', 'a: &outer [&x 1, *x]\nb: &x 2\nc: [*outer, *x]'],
  ['an alias right after its block', '- &a\n  x: |\n    text\n- *a\n- &empty\n- *empty'],
])('a file with %s has the value that the library gives without a limit', (_what, text) => {
  const value = parse(text, { merge: true, maxAliasCount: -1 });
  expect(parseYaml(text).value).toEqual(value);
  expect(parseYamlDocuments(text)).toEqual([value]);
});

test.each([
  ['lists', bomb(30)],
  ['merge keys', bomb(30, (aliases) => `{ <<: [${aliases}] }`)],
  ['a long text', `{ a: &a ${'x'.repeat(100_000)}, b: [${listOf(50, () => '*a')}] }`],
])('every reader refuses aliases that multiply %s', (_what, text) => {
  expect(() => parseYaml(text)).toThrow(/^Line 1, column \d+: The aliases up to this one/);
  expect(() => parseYamlDocuments(text)).toThrow('The aliases up to this one');
  expect(() => readAdjacency(text, '')).toThrow('The aliases up to this one');
});

test('the documents of a file share one limit', () => {
  const document = `---\n${bomb(4)}\n`;
  expect(parseYamlDocuments(document)).toHaveLength(1);
  expect(() => parseYamlDocuments(document.repeat(100))).toThrow('The aliases up to this one');
});

import fc from 'fast-check';
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { isObject, type Json, type JsonObject } from '../../../core/util/json.ts';
import { pick, YamlFile, type Draw, type Line, type Path } from '../../testing/yaml-files.ts';
import { writeShort } from './yaml.ts';

const read = (text: string): JsonObject => parse(text.replace('\ufeff', ''), { merge: true, maxAliasCount: -1 });
const isWithin = (path: Path, outer: Path): boolean => outer.every((key, at) => path[at] === key);
const entriesOf = (value: Json): [string | number, Json][] =>
  Array.isArray(value) ? [...value.entries()] : Object.entries(isObject(value) ? value : {});

type Edit = {
  readonly value: Json;
  readonly kind: 'set' | 'add' | 'remove' | 'rename';
  readonly path: Path;
  /** The new key of each entry beside the edited one. */
  readonly keys: ReadonlyMap<string | number, string | number>;
};

function drawValue(draw: Draw, word: string): Json {
  const long = { is: word, steps: Array.from({ length: 9 }, (_, at) => ({ call: word, retries: at })) };
  return pick<Json>(draw, [word, `${word}, b: #c`, `${word}\nb`, [word, '1', null], { [word]: {} }, long]);
}

function drawEdit(draw: Draw, value: Json, word: string, path: Path = []): Edit {
  const entries = entriesOf(value);
  const isList = Array.isArray(value);
  const build = (pairs: typeof entries): Json => (isList ? pairs.map(([, item]) => item) : Object.fromEntries(pairs));
  const at = draw(entries.length);
  const [key, inner] = entries[at]!;
  if (entriesOf(inner).length > 0 && draw(4) > 0) {
    const edit = drawEdit(draw, inner, word, [...path, key]);
    return { ...edit, value: build(entries.with(at, [key, edit.value])) };
  }
  const kind = pick(draw, ['set', 'add', entries.length > 1 ? 'remove' : 'set', isList ? 'add' : 'rename'] as const);
  const after = {
    set: entries.with(at, [key, drawValue(draw, word)]),
    add: entries.toSpliced(at + draw(2), 0, [word, drawValue(draw, word)]),
    remove: entries.toSpliced(at, 1),
    rename: entries.with(at, [word, inner]),
  }[kind];
  const keys: Edit['keys'] = isList
    ? new Map(after.map(([old], now) => [old, now]))
    : new Map(kind === 'rename' ? [[key, word]] : []);
  return { value: build(after), kind, path: [...path, kind === 'add' ? word : key], keys };
}

function follow<Placed extends { readonly path: Path }>(placed: Placed, { path, keys }: Edit): Placed {
  const depth = path.length - 1;
  const key = isWithin(placed.path, path.slice(0, depth)) ? keys.get(placed.path[depth] ?? '') : undefined;
  return key === undefined ? placed : { ...placed, path: placed.path.with(depth, key) };
}

function concerns({ kind, path }: Edit, line: Line, anchors: YamlFile['anchors']): boolean {
  const changed = anchors.filter((anchor) => isWithin(anchor.path, path) || isWithin(path, anchor.path));
  if (changed.some(({ name }) => line.text.includes(`*${name}`))) return true;
  if (line.holdsValue && isWithin(path, line.path)) return true;
  return isWithin(line.path, path) && (kind !== 'rename' || line.text.includes(`${path.at(-1)}:`));
}

function expectInOrder(lines: readonly Line[], written: readonly string[]): void {
  let next = 0;
  for (const { text, inFlow } of lines) {
    const bare = (line: string): string => (inFlow ? line.replace(/,(?= *(#|$))/, '').normalize('NFKC') : line);
    next = written.findIndex((line, at) => at >= next && bare(line) === bare(text)) + 1;
    if (next === 0) throw new Error(`“${text}” is not in\n${written.join('\n')}`);
  }
}

const draws = fc.gen().map(
  (generate): Draw =>
    (limit) =>
      generate(fc.nat, limit - 1),
);

test('after each of several edits, a file has the wanted value, and its other lines are the same bytes', () => {
  const endings = fc.constantFrom('\n', '\r\n');
  const property = fc.property(draws, endings, fc.constantFrom('', '\ufeff'), (draw, ending, mark) => {
    let { lines, anchors, value } = new YamlFile(draw);
    const body = lines.map((line) => line.text).join(ending);
    let text = mark + body + pick(draw, [ending, '']);
    expect(read(text)).toEqual(value);
    for (const word of ['one', 'two', 'three', 'four']) {
      const edit = drawEdit(draw, value, word);
      value = edit.value;
      lines = lines.filter((line) => !concerns(edit, line, anchors)).map((line) => follow(line, edit));
      anchors = anchors.map((anchor) => follow(anchor, edit));
      text = writeShort({ document: value as JsonObject, text });
      expect(read(text)).toEqual(value);
      expect(text.startsWith(mark)).toBe(true);
      expectInOrder(lines, text.slice(mark.length).split(ending));
    }
  });
  fc.assert(property, { numRuns: 100 });
});

test('an edited JSON file is JSON with the wanted value', () => {
  const property = fc.property(draws, fc.constantFrom('', '  ', '\t'), (draw, indent) => {
    const before = new YamlFile(draw).value;
    const document = drawEdit(draw, before, 'new').value as JsonObject;
    expect(JSON.parse(writeShort({ document, text: JSON.stringify(before, null, indent) }))).toEqual(document);
  });
  fc.assert(property, { numRuns: 50 });
});

test.each([
  ['an anchored value', 'a: &s { n: 1 } # a\nb: *s  # b\n', 'a: &s { n: 2 } # a\nb: { n: 1 }  # b\n'],
  ['a merged value', 'a: &s { n: 1 }\nb:\n  <<: *s\n', 'a: &s { n: 2 }\nb:\n  <<: *s\n  n: 1\n'],
  ['an inherited value', 'a: { <<: &s { n: 1 } }\nb: *s', 'a: { <<: &s { n: 1 }, n: 2 }\nb: *s'],
  ['quoted strings', `"a": 1\nb: 'x'\n`, `"c": 1\nb: 'y'\n`],
  ['a tagged value', 'a: !!str 1 # a\n', 'a:  2 # a\n'],
  ['an empty value', 'a: # a\nb: { c }\nd:\n', 'a: 1 # a\nb: { c: 2 }\nd: 3\n'],
  ['the first part', 'parts: {} # all\n', 'parts: # all\n  a: { is: cache }\n'],
  ['the last part', 'parts: # all\n  # a\n  a: cache\n\n# end\n', 'parts: {} # all\n\n# end\n'],
  ['a pair in a list', 'a: [call: db]  # a\n', 'a: [{ call: db, retries: 1 }]  # a\n'],
  ['the order of a list', 'a:\n# x\n- x # 1\n- y # 2\n', 'a:\n- y # 2\n# x\n- x # 1\n'],
  ['a block of text', 'a: |\n    x\n    y\n\nb:  1\n', 'a: |\n    x\n    z\n\nb:  1\n'],
  ['the key after a block of text', 'a: >\n  x\n  y\n# end\n', 'a: >\n  x\n  y\nb: 1\n# end\n'],
  ['the key after a block that keeps its empty lines', 'a: |+ # a\n  x\n\n', 'a: |+ # a\n  x\n\nb: 1\n'],
  ['the key before such a block', 'b: 1 # b\na: >+\n  x\n\n', 'b: 2 # b\na: >+\n  x\n\n'],
  ['the key after such a block without a newline', '# a\na: |+\n  x', '# a\na: |+\n  x\nb: 1'],
  ['such a block', '# a\na: |+\n  x\n\nb: 1\n', '# a\na: |+\n  y\n\nb: 1\n'],
  ['mixed line endings', 'a: 1\r\nb: 2\nc: 3', 'a: 1\r\nb: 5\nc: 3\r\nd: 4'],
  ['JSON', '{\n\t"a":  1.0\n}', '{\n\t"a":  1.0,\n\t"b": [\n\t\t"x"\n\t]\n}'],
])('an edit of %s changes no more than it must', (_what, text, edited) => {
  expect(writeShort({ document: read(edited), text })).toBe(edited);
});

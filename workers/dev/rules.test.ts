// The rules of the house, kept by a test: ARCHITECTURE.md, "Rules".
import { readdirSync } from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { describe, expect, test } from 'vitest';
import type { ProtocolEntry } from '../core/model/protocol.ts';
import { families, registry } from '../protocols/registry.ts';
import { bannedUses } from './testing/bans.ts';
import { brokenLayers, rules, crossingsOf, importsInCycles, upwardImports } from './testing/layering.ts';
import { filesUnder, generated, isTest, lineAt, root } from './testing/sources.ts';
import type { SourceFile } from './testing/sources.ts';

const code = [...filesUnder('workers', /\.tsx?$/), ...filesUnder('src', /\.tsx?$/)];
const everything = filesUnder('.', /(?<!\.(png|jpg|ico|woff2|pcapng|gz))$/);

describe('layers', () => {
  test('every import obeys the rules of its layer', () => {
    expect(code.length).toBeGreaterThan(10);
    expect(brokenLayers(code)).toEqual([]);
  });

  // One forbidden import for each rule, in the order of `rules`.
  test.each(
    [
      ['workers/core/model/a.ts', "import type { App } from '../../../src/app/app.ts'"],
      ['workers/io/scenarios/a.ts', "import { select } from 'd3'"],
      ['src/stage/a.ts', "export { run } from '../../workers/core/kernel/world.ts'"],
      ['workers/io/scenarios/a.ts', "import { readFileSync } from 'fs'"],
      ['workers/core/kernel/a.ts', "import { registry } from '../../protocols/registry.ts'"],
      ['workers/protocols/routing/a.ts', "import { readGraph } from '../../io/graphs/graphml.ts'"],
      ['workers/wire/a.ts', "import { registry } from '../protocols/registry.ts'"],
      ['workers/core/linearizability/linearizability.ts', "import { registry } from '../../protocols/registry.ts'"],
      ['workers/core/model/a.ts', "type World = import('../kernel/world.ts').World"],
      ['workers/service/simulator.ts', "const { expose } = await import('comlink')"],
      ['src/stage/a.ts', "import { useEffect } from 'react'"],
      ['workers/protocols/routing/oracle.test.ts', "import { shortestPaths } from './shortest-path.ts'"],
    ].map(([file, text], index) => [rules[index]?.says ?? 'a rule', file, text] as const),
  )('%s', (says, file, text) => {
    expect(brokenLayers([{ path: file ?? '', text: text ?? '' }]).join()).toContain(says);
  });

  test.each([
    ['src/run/session/a.ts', "import type { EventChunk } from '../../../workers/service/contract.ts'"],
    ['src/base/i18n/a.ts', "import { text } from '../../../workers/protocols/routing/link-state/text.zh.ts'"],
    ['src/run/session/a.ts', "import Simulator from '../../../workers/service/simulator.worker.ts?worker'"],
    ['workers/core/tape/digest.ts', "import { sha256 } from '@noble/hashes/sha2.js'"],
    ['workers/cli/a.ts', "import { readFileSync } from 'node:fs'"],
    ['workers/core/kernel/world.test.ts', "import { ring } from '../../protocols/ring/protocol.ts'"],
  ])('%s may say %s', (file, text) => {
    expect(brokenLayers([{ path: file, text }])).toEqual([]);
  });
});

describe('folders', () => {
  const crossings = crossingsOf(code);
  const crossingsIn = (files: { readonly [file: string]: string }): typeof crossings =>
    crossingsOf(Object.entries(files).map(([file, text]) => ({ path: file, text })));

  test('import from lower layers only', () => {
    expect(crossings.length).toBeGreaterThan(1000);
    expect(upwardImports(crossings)).toEqual([]);
  });

  test('form no cycle with their siblings, at any depth', () => {
    expect(importsInCycles(crossings)).toEqual([]);
  });

  test.each([
    ['src/base/ui/a.ts', "import type { B } from '../../app/shell/b.ts'", 1],
    ['src/panels/drawer/a.ts', "const b = import('../../dialogs/hunt/b.ts')", 1],
    ['workers/io/a.ts', "export { b } from '../analysis/b.ts'", 1],
    ['src/app/a.ts', "import { b } from '../no-layer/b.ts'", 1],
    ['src/app/a.ts', "import { b } from '../base/b.ts'", 0],
    ['src/base/a.test.ts', "import { b } from '../app/b.ts'", 0],
    ['src/base/testing/a.ts', "import { b } from '../../app/b.ts'", 0],
  ])('in %s, `%s` counts as %i upward', (file, text, count) => {
    expect(upwardImports(crossingsIn({ [file]: text }))).toHaveLength(count);
  });

  test('a cycle through three folders is found, and an import into the cycle is no part of it', () => {
    const cycle = crossingsIn({
      'src/run/a/deep/a.ts': "import '../../b/b.ts'",
      'src/run/b/b.ts': "import '../c/c.ts'",
      'src/run/c/c.ts': "import type { A } from '../a/other.ts'",
      'src/run/d/d.ts': "import '../a/other.ts'",
    });
    expect(importsInCycles(cycle)).toHaveLength(3);
  });
});

describe('the page', () => {
  const page = filesUnder('src', /\.tsx?$/).filter(({ path: file }) => !isTest(file) && !/\btext\.\w+\.ts$/.test(file));
  const outlines = registry.flatMap(({ presenter }) =>
    Object.values(presenter.nodes ?? {}).map(({ outline }): string => outline),
  );
  /** Names of families, protocols and what these declare. */
  const names = [...families.map(({ id }) => id), ...registry.flatMap(namesOf)].filter(
    // These are also the choice of the operating system's theme, an arrow between parts, an effect of the kernel, and a
    // state of any run's work.
    (name) => !outlines.includes(name) && !['system', 'calls', 'paused', 'idle'].includes(name),
  );
  /** Whatever is asked for by such a name: compared with it, or looked up under it. */
  const asked = /(?:[!=]==? |case |includes\(|numbers\[|metrics\[|get\()(['"`])([\w-]+)\1/g;
  const known = ({ path: file, text }: SourceFile): string[] =>
    [...new Set([...text.matchAll(asked)].map((match) => match[2]!))]
      .filter((word) => names.includes(word))
      .map((word) => `${file} asks for '${word}': let appearance.ts of the protocol declare what the page must know`);

  test('asks for nothing by the name that a protocol gives it', () => {
    expect(page.length).toBeGreaterThan(200);
    expect(page.flatMap(known)).toEqual([]);
  });

  test.each([
    "process === 'raft'",
    "glyph !== 'balancer'",
    "case 'leader':",
    "kinds.includes('RequestVote')",
    "invariant === 'linearizability'",
    "metrics['failedLatelyPercent']",
  ])('is told of `%s`', (text) => {
    expect(known({ path: 'src/a.ts', text })).toHaveLength(1);
  });
});

describe('the pure core', () => {
  const core = ['core', 'protocols', 'wire']
    .flatMap((folder) => filesUnder(`workers/${folder}`, /\.ts$/))
    // The catalog and its list load the families.
    .filter((file) => !isTest(file.path) && !/protocols\/(catalog|families|registry)\.ts$/.test(file.path));

  test('does nothing that another engine or another moment would do differently', () => {
    expect(core.length).toBeGreaterThan(5);
    // The order in which an algorithm's author writes keys is part of the algorithm, and ECMAScript 2020 fixes it.
    const isAuthorsOrder = (use: string): boolean => /^workers\/protocols\/algorithms\/.* uses Object\./.test(use);
    expect(core.flatMap(bannedUses).filter((use) => !isAuthorsOrder(use))).toEqual([]);
  });

  test.each([
    ['const t = Date.now()', 'self.now'],
    ['let at: Date', 'self.now'],
    ['const t = performance.now()', 'self.now'],
    ['Math.random()', 'self.random'],
    ['Math.log(2)', 'plain arithmetic'],
    ['const { pow } = Math', 'plain arithmetic'],
    ["Math['exp'](1)", 'plain arithmetic'],
    ['const m = Math', 'plain arithmetic'],
    ['const n = 2 ** 3', 'multiplication'],
    ['let n = 2; n **= 3', 'multiplication'],
    ['setTimeout(() => {}, 1)', 'self.setTimer'],
    ['async function f() {}', 'synchronous'],
    ['const f = async () => {}', 'synchronous'],
    ['const o = { async f() {} }', 'synchronous'],
    ['new Promise(() => {})', 'synchronous'],
    ["['b', 'a'].sort((x, y) => x.localeCompare(y))", 'code units'],
    ['new Intl.Collator()', 'code units'],
    ['for (const key in table) visit(key)', 'a defined order'],
    ['for (const key of Object.keys(table)) visit(key)', 'a defined order'],
    ['Object.entries(table).map(visit)', 'a defined order'],
    ["console.error('x')", 'self'],
    ["const m = import('./a.ts')", 'an import at the top'],
    ['const { Date: clock } = globalThis', 'the name itself'],
  ])('is told of `%s`', (text, instead) => {
    expect(bannedUses({ path: 'workers/core/kernel/a.ts', text }).join('\n')).toContain(instead);
  });

  test.each([
    'const x = Math.floor(Math.sqrt(2))',
    'const event = { Date: 1, process: 2 }; event.Date; event.process',
    'interface Event { process: string; crypto?: number }',
    "// Date.now() in a comment, and 'Math.random()' in a string: \nconst s = 'Math.random()'",
    'const keys = Object.keys(table).sort()',
    'const size = Object.keys(table).length',
  ])('may say `%s`', (text) => {
    expect(bannedUses({ path: 'workers/core/kernel/a.ts', text })).toEqual([]);
  });
});

/** What a protocol declares by a name. */
function namesOf({ protocol, presenter, invariants, metrics, bugs }: ProtocolEntry): readonly string[] {
  const named = [protocol, ...invariants, ...metrics, ...bugs].map(({ name }) => name);
  return [
    ...named,
    ...[presenter.nodes, presenter.roles, presenter.glyphs].flatMap((declared) => Object.keys(declared ?? {})),
  ];
}

/** Patterns are put together here, so that this file does not contain what it looks for. */
const words = (...parts: string[]): string => parts.join('');
const escaped = (text: string): string => text.replace(/[.*+?^${}()|[\]\\]/g, '\\$&');

const leftovers: readonly (readonly [string, RegExp])[] = [
  [
    'a path of this machine',
    new RegExp(
      [`${root}/`, `${os.homedir()}/`]
        .filter((folder) => folder.length > 2)
        .map((folder) => `(?<![\\w.])${escaped(folder)}`)
        .join('|'),
    ),
  ],
  ['a home folder of some machine', /(?<![\w.])\/(home|Users)\/[a-z][\w-]*\//],
  [
    'the host of a package registry',
    new RegExp(`registry\\.(${words('npm', 'js')}|yarnpkg)\\.|"resolved": *"https?:|^registry *=`, 'm'),
  ],
  ['a number of an issue, which says nothing to a reader', new RegExp(`\\b${words('iss', 'ue')} \\d+`, 'i')],
  ['a note to oneself', new RegExp(`\\b(${words('TO', 'DO')}|${words('FIX', 'ME')}|${words('XX', 'X')})\\b`)],
];
const codeLeftovers: readonly (readonly [string, RegExp])[] = [
  ['a silenced type error', new RegExp(words('@ts', '-(ignore|nocheck|expect-error)'))],
  ['a forced type', new RegExp(words('as unk', 'nown as\\b'))],
  ['a test that is left out or alone', new RegExp(words('\\b(test|it|describe)', '\\.(only|skip|todo|fixme)\\b'))],
  ['a wait for the clock', new RegExp(words('waitFor', 'Timeout'))],
];

function found(files: readonly SourceFile[], patterns: typeof leftovers): string[] {
  return files.flatMap((file) =>
    patterns.flatMap(([what, pattern]) => {
      const offset = file.text.search(pattern);
      return offset < 0 ? [] : [`${file.path}:${lineAt(file.text, offset)} holds ${what}`];
    }),
  );
}

describe('the repository', () => {
  const program = everything.filter((file) => /\.tsx?$/.test(file.path));

  test('holds at its top six folders, what the tools make, and nothing else', () => {
    const folders = readdirSync(root, { withFileTypes: true }).filter(
      (entry) => entry.isDirectory() && !generated.has(entry.name),
    );
    expect(
      folders
        .map((folder) => folder.name)
        .filter((name) => !name.startsWith('.'))
        .sort(),
    ).toEqual(['docs', 'e2e', 'examples', 'public', 'src', 'workers']);
  });

  test('exports nothing that nobody uses', () => {
    const wordsOf = new Map(program.map(({ path: file, text }) => [file, new Set(text.match(/\w+/g))]));
    const users = new Map<string, string[]>();
    const passedOn = new Set<string>();
    for (const { path: file, text } of program) {
      for (const [, how, name] of text.matchAll(/(import\(|export \* from |export type \* from |from )'(\.[^'?]+)/g)) {
        const target = path.posix.join(path.posix.dirname(file), name!);
        users.set(target, [...(users.get(target) ?? []), file]);
        if (how !== 'from ') passedOn.add(target);
      }
    }
    // A module that is loaded lazily or exported whole may be used by a file that does not import it.
    const usersOf = (file: string): string[] =>
      passedOn.has(file) ? [...wordsOf.keys()].filter((other) => other !== file) : (users.get(file) ?? []);
    const isUsed = ({ path: file, text }: SourceFile, name: string): boolean =>
      usersOf(file).some((user) => wordsOf.get(user)!.has(name)) || text.split(new RegExp(`\\b${name}\\b`)).length > 2;
    const exported = /^export (?:declare |abstract |async )*(?:const|function\*?|class|type|interface) (\w+)/gm;
    // The page, the sandbox, `npm run bench` and the package's users find these files by their names.
    const isEntry =
      /\/(appearance|stage-views|sliders|node-names|controls|pseudocode|scenarios|(eager-)?text\.\w+|(guest|bench)\/main)\.ts$|\.page\.tsx?$|^workers\/library\//;
    const dead = program
      .filter((file) => !isTest(file.path) && !isEntry.test(file.path))
      .flatMap((file) =>
        [...file.text.matchAll(exported)]
          .filter(([, name]) => !isUsed(file, name!))
          .map(([, name]) => `${file.path}: ${name}`),
      );
    expect(dead).toEqual([]);
  });

  test('names no document that it does not hold', () => {
    const known = new Set([...everything.map((file) => path.posix.basename(file.path)), 'licenses.md']);
    const named = everything.flatMap((file) =>
      [...file.text.matchAll(/(?<![\w/*.-])[\w-]+(\.zh-CN)?\.md\b/g)].map(([name]) => ({ file: file.path, name })),
    );
    expect(named.filter(({ name }) => !known.has(name)).map(({ file, name }) => `${file}: ${name}`)).toEqual([]);
  });

  test('speaks of the project alone', () => {
    expect(everything.map((file) => file.path)).toEqual(
      expect.arrayContaining(['.npmrc', '.ci/run', 'package-lock.json', 'README.md']),
    );
    expect(found(everything, leftovers)).toEqual([]);
    expect(found(program, codeLeftovers)).toEqual([]);
  });

  test.each([
    [`see ${root}/notes.txt`, 'a path of this machine'],
    [`see ${words('/home', '/somebody/')}notes`, 'a home folder of some machine'],
    [`"${words('resol', 'ved')}": "https://example.org/a.tgz"`, 'the host of a package registry'],
    [`// ${words('Iss', 'ue')} 4: names`, 'a number of an issue, which says nothing to a reader'],
    [`// ${words('TO', 'DO')} later`, 'a note to oneself'],
    [`// ${words('@ts-', 'ignore')}`, 'a silenced type error'],
    [`const x = y ${words('as unk', 'nown as')} Z`, 'a forced type'],
    [`${words('test', '.only')}('x')`, 'a test that is left out or alone'],
    [`page.${words('waitFor', 'Timeout')}(5)`, 'a wait for the clock'],
  ])('is told of `%s`', (text, what) => {
    expect(found([{ path: 'a.ts', text }], [...leftovers, ...codeLeftovers]).join()).toContain(what);
  });
});

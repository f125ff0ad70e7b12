// Which part of the house may know which. ARCHITECTURE.md says why.
import { isBuiltin } from 'node:module';
import path from 'node:path';
import { parseSync, Visitor } from 'oxc-parser';
import { isTest, lineAt, type SourceFile } from './sources.ts';

/** An import as it stands in a file: what it asks for, and what that is. */
interface Import {
  readonly specifier: string;
  /** A file of the repository by its path, or a package by its name. */
  readonly target: string;
  readonly kind: 'file' | 'package' | 'builtin';
  readonly offset: number;
}

interface Rule {
  readonly says: string;
  readonly applies: (file: string) => boolean;
  readonly allows: (imported: Import) => boolean;
}

const within =
  (...folders: string[]) =>
  (file: string): boolean =>
    folders.some((folder) => file === folder || file.startsWith(`${folder}/`));

const product =
  (applies: (file: string) => boolean) =>
  (file: string): boolean =>
    applies(file) && !isTest(file);

/** Packages that are plain arithmetic on their arguments. */
const purePackages = /^(@noble\/hashes|(diff|fflate|fzstd|lz4js|snappyjs)$)/;

/** A pure part imports these folders and pure packages, and nothing else. */
const pureWith =
  (...folders: string[]) =>
  ({ kind, target }: Import): boolean =>
    kind === 'file' ? within(...folders)(target) : kind === 'package' && purePackages.test(target);

const ofProtocolForPage = /^workers\/protocols\/.*\b(appearance|controls|scenarios|course|text\.\w+)\.ts$/;
const vocabulary = ['workers/core/model', 'workers/core/util'];
const forPage = within(
  'workers/service/contract.ts',
  'workers/io/scenarios/search.ts',
  'workers/io/members',
  'workers/analysis/availability/report',
  'workers/analysis/diagram',
  'workers/analysis/runs/effect',
  'workers/analysis/sweep/report',
  'workers/analysis/weak-spots/report',
  ...vocabulary,
);

export const rules: readonly Rule[] = [
  {
    says: 'workers/ knows nothing of the page: move what both need to workers/core/model',
    applies: within('workers'),
    allows: ({ kind, target }) => kind !== 'file' || within('workers', 'package.json')(target),
  },
  {
    says: 'workers/ draws nothing and remembers nothing for the page: no React, D3 or store there',
    applies: within('workers'),
    allows: ({ target }) => !/^(react|react-dom|zustand|d3(-.*)?)(\/|$)/.test(target),
  },
  {
    says: 'src/ knows of workers/ only contract.ts, model/, io/members/, the search, the report of a sweep, of weak spots or of availability, and a protocol’s appearance.ts, controls.ts, text.*.ts, scenarios.ts, and the course: ask the worker for the rest',
    applies: product(within('src')),
    allows: ({ kind, target, specifier }) =>
      kind !== 'file' ||
      !within('workers')(target) ||
      forPage(target) ||
      ofProtocolForPage.test(target) ||
      // The worker's address, not its code.
      /simulator\.worker\.ts\?worker/.test(specifier),
  },
  {
    says: 'only tests, the command line and tools know Node',
    applies: product((file) => within('src', 'workers')(file) && !within('workers/cli', 'workers/dev')(file)),
    allows: ({ kind }) => kind !== 'builtin',
  },
  {
    says: 'core/ knows only itself: hand it protocols as values',
    applies: product(within('workers/core')),
    allows: pureWith('workers/core'),
  },
  {
    says: 'protocols/ know only the model, wire/, the linearizability checker and each other: everything else comes through `self`',
    applies: product(within('workers/protocols')),
    allows: pureWith('workers/protocols', ...vocabulary, 'workers/wire', 'workers/core/linearizability'),
  },
  {
    says: 'wire/ describes messages, and knows only the model: who sends them is not its business',
    applies: product(within('workers/wire')),
    allows: pureWith('workers/wire', ...vocabulary),
  },
  {
    says: 'the linearizability checker knows only the model: protocols use it',
    applies: product(within('workers/core/linearizability')),
    allows: pureWith(...vocabulary, 'workers/core/linearizability'),
  },
  {
    says: 'model/ is the vocabulary, and knows nothing but itself and util/',
    applies: product(within(...vocabulary)),
    allows: pureWith(...vocabulary),
  },
  {
    says: 'only simulator.worker.ts speaks Comlink in workers/: everything else runs in Node as well',
    applies: product((file) => within('workers')(file) && file !== 'workers/service/simulator.worker.ts'),
    allows: ({ target }) => target !== 'comlink',
  },
  {
    says: 'the stage is drawn by D3 alone: React stays in its thin binding (*.tsx)',
    applies: product((file) => within('src/stage')(file) && file.endsWith('.ts')),
    allows: ({ target }) => !/^(react|react-dom)(\/|$)/.test(target),
  },
  {
    says: 'an oracle that shares code with what it judges judges nothing',
    applies: (file) => /\boracle[^/]*\.ts$/.test(file),
    allows: ({ kind, target }) =>
      kind !== 'file' || !within('workers/protocols', 'workers/core/kernel', 'workers/core/tape')(target),
  },
];

/** Every import and re-export of a file, types included: a type is knowledge too. */
export function importsOf(file: SourceFile): Import[] {
  const found: Import[] = [];
  const add = (specifier: unknown, offset: number): void => {
    if (typeof specifier !== 'string') return;
    const isFile = specifier.startsWith('.');
    found.push({
      specifier,
      offset,
      target: isFile ? path.posix.join(path.posix.dirname(file.path), specifier.replace(/\?.*$/, '')) : specifier,
      kind: isFile ? 'file' : isBuiltin(specifier) ? 'builtin' : 'package',
    });
  };
  const parsed = parseSync(file.path, file.text);
  const { errors, module } = parsed;
  if (errors[0] !== undefined) throw new Error(`${file.path}: ${errors[0].message}`);
  for (const { moduleRequest, start } of module.staticImports) add(moduleRequest.value, start);
  for (const { entries, start } of module.staticExports) add(entries[0]?.moduleRequest?.value, start);
  // The tree of the whole file takes far longer than the list above, and few files need it.
  if (/\bimport\s*\(/.test(file.text)) {
    new Visitor({
      ImportExpression: (node) => add('value' in node.source ? node.source.value : undefined, node.start),
      TSImportType: (node) => add(node.source.value, node.start),
    }).visit(parsed.program);
  }
  return found;
}

/** Each import that breaks a rule, as a line that names the place and the rule. */
export function brokenLayers(files: readonly SourceFile[]): string[] {
  return files.flatMap((file) => {
    const applying = rules.filter((rule) => rule.applies(file.path));
    if (applying.length === 0) return [];
    return importsOf(file).flatMap((imported) =>
      applying
        .filter((rule) => !rule.allows(imported))
        .map(
          (rule) => `${file.path}:${lineAt(file.text, imported.offset)} imports ${imported.specifier}: ${rule.says}`,
        ),
    );
  });
}

/** The layers of each program, from the lowest. */
const layers: { readonly [folder: string]: readonly string[] } = {
  src: ['base', 'run', 'stage', 'panels', 'dialogs', 'app'],
  workers: ['core', 'wire', 'protocols', 'io', 'analysis', 'service', 'library', 'cli', 'dev'],
};

/** An import from one folder into a sibling, both named by their paths. */
interface Crossing {
  readonly from: string;
  readonly to: string;
  /** The file, the line and what it imports. */
  readonly place: string;
}

/** The sibling folders in which two files lie; null where one of the files lies directly in the common folder. */
function siblingFolders(one: string, other: string): readonly [string, string] | null {
  const first = path.posix.dirname(one).split('/');
  const second = path.posix.dirname(other).split('/');
  const depth = first.findIndex((name, index) => name !== second[index]);
  if (depth < 0 || depth >= second.length) return null;
  return [first.slice(0, depth + 1).join('/'), second.slice(0, depth + 1).join('/')];
}

/** The one import against the order of the layers: `netsplit bench` loads the benchmarks when it is called. */
const isBenchCommand = (file: string, target: string): boolean =>
  file === 'workers/cli/commands/bench.ts' && target === 'workers/dev/bench/main.ts';

/** The imports between sibling folders at any depth. Tests may import from anywhere, and are left out. */
export function crossingsOf(files: readonly SourceFile[]): Crossing[] {
  return files
    .filter((file) => !isTest(file.path))
    .flatMap((file) =>
      importsOf(file).flatMap(({ kind, target, specifier, offset }) => {
        const folders = kind === 'file' ? siblingFolders(file.path, target) : null;
        if (!folders || isBenchCommand(file.path, target)) return [];
        const [from, to] = folders;
        return [{ from, to, place: `${file.path}:${lineAt(file.text, offset)} imports ${specifier}` }];
      }),
    );
}

/** Each import into a higher layer, and each one from or into a folder that is no layer. */
export function upwardImports(crossings: readonly Crossing[]): string[] {
  return crossings.flatMap(({ from, to, place }) => {
    const order = layers[path.posix.dirname(from)];
    if (!order) return [];
    const own = order.indexOf(path.posix.basename(from));
    const imported = order.indexOf(path.posix.basename(to));
    return imported >= 0 && imported < own ? [] : [`${place}: imports go downward only (${order.join(' < ')})`];
  });
}

/** Each import that is part of a cycle between sibling folders. */
export function importsInCycles(crossings: readonly Crossing[]): string[] {
  const imported = new Map<string, Set<string>>();
  for (const { from, to } of crossings) imported.set(from, (imported.get(from) ?? new Set<string>()).add(to));
  const reachableFrom = (start: string): ReadonlySet<string> => {
    const reached = new Set([start]);
    for (const folder of reached) for (const next of imported.get(folder) ?? []) reached.add(next);
    return reached;
  };
  return crossings
    .filter(({ from, to }) => reachableFrom(to).has(from))
    .map(({ from, to, place }) => `${place}: ${to} depends on ${from} in turn`);
}

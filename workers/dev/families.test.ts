// Families are loaded one by one, so none may depend on the insides of another.
import { expect, test } from 'vitest';
import { importsOf } from './testing/layering.ts';
import { filesUnder, isTest, type SourceFile } from './testing/sources.ts';

const PROTOCOLS = 'workers/protocols';
const sources = filesUnder(PROTOCOLS, /\.ts$/).filter(({ path }) => !isTest(path));

/** The folder directly below `protocols/`: a family, or `shared`. Undefined for any other file. */
const folderOf = (path: string): string | undefined => /^workers\/protocols\/([^/]+)\//.exec(path)?.[1];
/** Parts are what scenarios are put together from. */
const isScenario = (path: string): boolean =>
  /^workers\/protocols\/(?!shared\/)[^/]+\/(scenarios|parts)(\/|\.ts$)/.test(path);
const isPublic = (path: string): boolean => path === `${PROTOCOLS}/${folderOf(path)}/public.ts`;
/** A system's balancer is that of `balance`. The page loads its appearance and texts apart from its handlers. */
const buildsOn = (path: string, target: string): boolean =>
  path.startsWith(`${PROTOCOLS}/systems/service/`) &&
  /\/balancing\/(public|balancer|balance\/appearance|(balance\/)?text\.\w+)\.ts$/.test(target);

/** The imports of a file that reach into another family, except those of a scenario from a `public.ts`. */
function forbiddenImports(file: SourceFile): string[] {
  const own = folderOf(file.path);
  if (own === undefined) return [];
  const allowedFolders = [undefined, 'shared', own];
  return importsOf(file)
    .filter(({ target }) => !allowedFolders.includes(folderOf(target)) && !buildsOn(file.path, target))
    .filter(({ target }) => !(isScenario(file.path) && isPublic(target)))
    .map(({ specifier }) => `${file.path} imports ${specifier}: move it to shared/, or use the family's public.ts`);
}

/** A file of `protocols/` and all files there that it imports, directly or through others. */
function dependenciesOf(start: SourceFile): string[] {
  const reached = new Set([start]);
  for (const file of reached) {
    const targets = importsOf(file).map(({ target }) => target);
    for (const source of sources) if (targets.includes(source.path)) reached.add(source);
  }
  return [...reached].map(({ path }) => path);
}

test('a family imports from another only in its scenarios, and only public.ts', () => {
  expect(sources.length).toBeGreaterThan(100);
  expect(sources.flatMap(forbiddenImports)).toEqual([]);
});

test('no public.ts brings handlers with it', () => {
  const publicFiles = sources.filter(({ path }) => isPublic(path));
  const isDeclaration = (path: string): boolean =>
    /\/(settings|workload|policy|keys|field-table|balance\/programs)\.ts$/.test(path);
  const others = publicFiles
    .flatMap(dependenciesOf)
    .filter((path) => !(isPublic(path) || isScenario(path) || isDeclaration(path) || folderOf(path) === 'shared'));
  expect(publicFiles).not.toEqual([]);
  expect(others).toEqual([]);
});

test.each([
  ['brokers/mqtt/protocol.ts', '../../consensus/raft/size.ts', 1],
  ['brokers/mqtt/protocol.ts', '../../consensus/public.ts', 1],
  ['brokers/scenarios/build.ts', '../../consensus/scenarios/build.ts', 1],
  ['shared/scenarios/builder.ts', '../../consensus/public.ts', 1],
  ['systems/service/balancer.ts', '../../balancing/balance/state.ts', 1],
  ['systems/service/balancer.ts', '../../balancing/balancer.ts', 0],
  ['brokers/scenarios/build.ts', '../../consensus/public.ts', 0],
  ['brokers/mqtt/protocol.ts', '../../shared/layers/socket.ts', 0],
  ['brokers/mqtt/protocol.ts', '../workload.ts', 0],
])('%s importing %s breaks the rule %i times', (path, specifier, count) => {
  const file = { path: `${PROTOCOLS}/${path}`, text: `import type { A } from '${specifier}';` };
  expect(forbiddenImports(file)).toHaveLength(count);
});

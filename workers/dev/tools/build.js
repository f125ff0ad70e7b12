// What is made from the sources, and made again only when they changed: the page, and files that plain Node runs.
import { execFileSync } from 'node:child_process';
import { existsSync, readdirSync, rmSync } from 'node:fs';
import { builtinModules } from 'node:module';
import path from 'node:path';
import { gzippedFiles } from './gzipped.js';
import { output, root, stampOf, writeWhole } from './sources.js';

/**
 * What can be bundled for Node: the entry, and whether the packages go into the file too (the published command line
 * stands alone; benchmarks compare with packages as they are).
 */
const bundles = {
  netsplit: { entry: 'workers/cli/main.ts', standsAlone: true },
  pin: { entry: 'workers/dev/pins/update.ts', standsAlone: true },
  conformance: { entry: 'workers/dev/conformance/main.ts', standsAlone: false },
  'browser-tests': { entry: 'workers/dev/testing/for-browser-tests.ts', standsAlone: false },
  bench: { entry: 'workers/dev/bench/main.ts', standsAlone: false },
};

/** The entries of the package's library. They are built with the command line, so that both share their chunks. */
export const libraryEntries = ['index', 'protocols', 'wire'];

/**
 * Joins a module's imports, less those of an earlier group, into one chunk for each layer. Node takes half a
 * millisecond for each file, but parsing them as one would take several megabytes more. Only the chunk `cli` needs
 * Node: the library may load the others in a browser too.
 * @param {string} name
 * @param {string} file
 * @returns {import('vite').Rolldown.CodeSplittingGroup}
 */
function joinImports(name, file) {
  const first = path.join(root, file).replaceAll(path.sep, '/');
  const imported = new Set([first]);
  return {
    includeDependenciesRecursively: false,
    name(id, graph) {
      if (imported.size === 1) {
        for (const known of imported) graph.getModuleInfo(known)?.importedIds.forEach((next) => imported.add(next));
      }
      if (id === first || !imported.has(id)) return null;
      if (/\/commander\/|node:/.test(id)) return `${name}-cli`;
      const [folder, layer] = path.relative(root, id).split(path.sep);
      return `${name}-${folder === 'workers' ? layer : 'packages'}`;
    },
  };
}

/**
 * The path of an up-to-date bundle.
 * @param {keyof typeof bundles} name
 */
export async function bundled(name) {
  const { entry, standsAlone } = bundles[name];
  const file = path.join(output, `${name}.js`);
  const stamp = stampOf(name, 'node');
  if (existsSync(file) && stamp.isCurrent()) return file;

  const { build, esmExternalRequirePlugin } = await import('vite');
  const isPublished = name === 'netsplit';
  const library = isPublished ? libraryEntries.map((each) => [`library/${each}`, `workers/library/${each}.ts`]) : [];
  const result = await build({
    root,
    configFile: false,
    publicDir: false,
    logLevel: 'error',
    // The chunks that the library loads must not import from Node, as `require` and fflate's entry for Node would.
    plugins: [gzippedFiles(), isPublished && esmExternalRequirePlugin({ external: [/^node:/, ...builtinModules] })],
    resolve: { alias: { fflate: 'fflate/browser' } },
    ssr: { noExternal: standsAlone ? true : [] },
    build: {
      ssr: true,
      target: 'node20',
      minify: isPublished,
      write: false,
      license: { fileName: `${name}.licenses.md` },
      rollupOptions: {
        platform: isPublished ? 'neutral' : 'node',
        input: Object.fromEntries([[name, entry], ...library]),
        output: {
          // Parsing all of the command line would take several times as long as starting Node.
          codeSplitting: isPublished && {
            groups: [joinImports('start', entry), joinImports('run', 'workers/cli/commands/run/run.ts')],
          },
          comments: false,
          // With one character beyond Latin-1, V8 keeps a chunk's whole source at two bytes a character.
          minify: isPublished && { codegen: { asciiOnly: true } },
          entryFileNames: '[name].js',
          chunkFileNames: `${name}.[name].[hash].js`,
        },
      },
    },
  });
  if (!('output' in result)) throw new Error(`${entry} was not bundled`);
  // The entries come last, so that whoever starts one meanwhile finds its chunks.
  for (const part of result.output.toReversed()) {
    writeWhole(path.join(output, part.fileName), part.type === 'chunk' ? part.code : String(part.source));
  }
  const current = new Set(result.output.map(({ fileName }) => fileName));
  const stale = readdirSync(output).filter((old) => new RegExp(`^${name}\\..*js(on)?$`).test(old) && !current.has(old));
  for (const old of stale) rmSync(path.join(output, old), { force: true });
  if (isPublished) prebuildList(file);
  stamp.write();
  return file;
}

/**
 * Leaves the list of scenarios beside the command line, for `workers/cli/commands/list.ts`.
 * @param {string} program
 */
function prebuildList(program) {
  const list = execFileSync(process.execPath, [program, 'list', '--json'], { encoding: 'utf8' });
  writeWhole(path.join(output, 'netsplit.list.json'), list);
}

/** Builds the page where `dist/` is not that of the sources. */
export async function builtPage() {
  if (existsSync(path.join(root, 'dist/index.html')) && stampOf('page', 'page').isCurrent()) return;
  console.error('Building the page …');
  // Whatever the environment is set to (a test runner sets it to `test`), React and the rest are built for use.
  process.env.NODE_ENV = 'production';
  const { build } = await import('vite');
  await build({ root, logLevel: 'error' });
}

if (process.argv[1] === import.meta.filename) {
  await builtPage();
  await bundled('netsplit');
}

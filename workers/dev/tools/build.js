// What is made from the sources, and made again only when they changed: the page, and files that plain Node runs.
import { execFileSync } from 'node:child_process';
import { existsSync, readdirSync, rmSync } from 'node:fs';
import path from 'node:path';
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

/**
 * What every command needs is one chunk: Node takes a millisecond for each file.
 * @type {import('vite').Rolldown.CodeSplittingGroup}
 */
const START = { name: 'start', tags: ['$initial'], test: (id) => !id.endsWith('main.ts') };

/**
 * The path of an up-to-date bundle.
 * @param {keyof typeof bundles} name
 */
export async function bundled(name) {
  const { entry, standsAlone } = bundles[name];
  const file = path.join(output, `${name}.js`);
  const stamp = stampOf(name, 'node');
  if (existsSync(file) && stamp.isCurrent()) return file;

  const { build } = await import('vite');
  const result = await build({
    root,
    configFile: false,
    publicDir: false,
    logLevel: 'error',
    ssr: { noExternal: standsAlone ? true : [] },
    build: {
      ssr: entry,
      target: 'node20',
      // Only the command line is published.
      minify: name === 'netsplit',
      write: false,
      license: { fileName: `${name}.licenses.md` },
      rollupOptions: {
        output: {
          // Parsing all of the command line would take several times as long as starting Node.
          codeSplitting: name === 'netsplit' && { groups: [START] },
          comments: false,
          entryFileNames: `${name}.js`,
          chunkFileNames: `${name}.[name].[hash].js`,
        },
      },
    },
  });
  if (!('output' in result)) throw new Error(`${entry} was not bundled`);
  // The entry comes last, so that whoever starts it meanwhile finds its chunks.
  for (const part of result.output.toReversed()) {
    writeWhole(path.join(output, part.fileName), part.type === 'chunk' ? part.code : String(part.source));
  }
  const current = new Set(result.output.map(({ fileName }) => fileName));
  const stale = readdirSync(output).filter((old) => new RegExp(`^${name}\\..*js(on)?$`).test(old) && !current.has(old));
  for (const old of stale) rmSync(path.join(output, old), { force: true });
  if (name === 'netsplit') prebuildList(file);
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

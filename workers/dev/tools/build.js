// What is made from the sources, and made again only when they changed: the page, and files that plain Node runs.
import { existsSync } from 'node:fs';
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
  bench: { entry: 'workers/dev/bench/main.ts', standsAlone: false },
};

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
      minify: false,
      write: false,
      license: { fileName: 'licenses.md' },
      rollupOptions: { output: { codeSplitting: false } },
    },
  });
  if (!('output' in result)) throw new Error(`${entry} was not bundled`);
  const [chunk, licenses] = result.output;
  if (licenses?.type === 'asset') writeWhole(path.join(output, `${name}.licenses.md`), String(licenses.source));
  writeWhole(file, chunk.code);
  stamp.write();
  return file;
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

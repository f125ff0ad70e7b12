// The library of the package, in build/library: modules for Node and browsers alike, and their declarations.
import { spawnSync } from 'node:child_process';
import { cpSync, readFileSync, rmSync } from 'node:fs';
import path from 'node:path';
import { output, root } from './sources.js';

const entries = ['index', 'protocols', 'wire'];
const folder = path.join(output, 'library');

/** The compiler declares every file that the entries use; the package needs those that their declarations name. */
function writeDeclarations() {
  const all = path.join(output, 'declarations');
  const compiler = path.join(root, 'node_modules/typescript/bin/tsc');
  const options = [
    '--noEmit',
    'false',
    '--declaration',
    '--emitDeclarationOnly',
    '--noCheck',
    '--incremental',
    'false',
  ];
  const places = ['--tsBuildInfoFile', 'null', '--rootDir', root, '--outDir', all];
  // The compiler cannot write out the types of some schemas, and says so. A needed file that is missing fails below.
  spawnSync(process.execPath, [compiler, '-p', 'tsconfig.workers.json', ...options, ...places], {
    cwd: root,
    stdio: 'ignore',
  });
  const needed = new Set(entries.map((name) => `workers/library/${name}.d.ts`));
  for (const file of needed) {
    cpSync(path.join(all, file), path.join(folder, 'types', file));
    for (const [, name = ''] of readFileSync(path.join(all, file), 'utf8').matchAll(
      /(?:from |import\()['"](\.[^'"]+)\.ts['"]/g,
    )) {
      needed.add(path.posix.join(path.posix.dirname(file), `${name}.d.ts`));
    }
  }
  rmSync(all, { recursive: true });
}

export async function builtLibrary() {
  const { build } = await import('vite');
  await build({
    root,
    configFile: false,
    publicDir: false,
    logLevel: 'error',
    build: {
      outDir: folder,
      target: 'es2023',
      minify: false,
      license: { fileName: 'licenses.md' },
      lib: { entry: Object.fromEntries(entries.map((name) => [name, `workers/library/${name}.ts`])), formats: ['es'] },
      rolldownOptions: { output: { comments: false, minify: { compress: true, mangle: { toplevel: false } } } },
    },
  });
  writeDeclarations();
}

if (process.argv[1] === import.meta.filename) await builtLibrary();

// The type declarations of the package's library, in build/library/types. Its modules are built with the command line.
import { spawnSync } from 'node:child_process';
import { cpSync, readFileSync, rmSync } from 'node:fs';
import path from 'node:path';
import { libraryEntries } from './build.js';
import { output, root } from './sources.js';

const folder = path.join(output, 'library/types');

/** The compiler declares every file that the entries use; the package needs those that their declarations name. */
export function writeDeclarations() {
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
  rmSync(folder, { recursive: true, force: true });
  const needed = new Set(libraryEntries.map((name) => `workers/library/${name}.d.ts`));
  for (const file of needed) {
    cpSync(path.join(all, file), path.join(folder, file));
    for (const [, name = ''] of readFileSync(path.join(all, file), 'utf8').matchAll(
      /(?:from |import\()['"](\.[^'"]+)\.ts['"]/g,
    )) {
      needed.add(path.posix.join(path.posix.dirname(file), `${name}.d.ts`));
    }
  }
  rmSync(all, { recursive: true });
}

if (process.argv[1] === import.meta.filename) writeDeclarations();

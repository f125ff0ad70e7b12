// The service worker of the built page, which knows the files of its build.
import { createHash } from 'node:crypto';
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { root } from './sources.js';

const worker = 'service-worker.js';

/** Nothing on the page asks for these. */
const unused = /^(schema\/|licenses\.md$)/;

/**
 * Part of every build of the page (vite.config.ts).
 * @returns {import('vite').Plugin}
 */
export function keptOffline() {
  return {
    name: 'netsplit:offline',
    apply: 'build',
    buildStart() {
      this.emitFile({ type: 'chunk', id: path.join(root, 'workers/service/offline.worker.ts'), fileName: worker });
    },
    writeBundle({ dir }) {
      if (dir === undefined) throw new Error('The page is built into a folder');
      const file = path.join(dir, worker);
      writeFileSync(
        file,
        readFileSync(file, 'utf8').replace('NETSPLIT_BUILD', () => JSON.stringify(filesOf(dir))),
      );
    },
  };
}

/**
 * The page itself comes last, by the address of its folder: where it is kept, everything that it needs is.
 * @param {string} folder
 */
function filesOf(folder) {
  const names = readdirSync(folder, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map((entry) => path.relative(folder, path.join(entry.parentPath, entry.name)).replaceAll(path.sep, '/'))
    .filter((name) => name !== worker && !unused.test(name))
    .sort();
  const hash = createHash('sha256');
  for (const name of names) hash.update(`${name}\n`).update(readFileSync(path.join(folder, name)));
  return { version: hash.digest('hex').slice(0, 16), files: [...names.filter((name) => name !== 'index.html'), ''] };
}

// From which sources something was built: what is current is not built again.
import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, readdirSync, readFileSync, renameSync, statSync, writeFileSync } from 'node:fs';
import path from 'node:path';

export const root = path.join(import.meta.dirname, '../../..');
export const output = path.join(root, 'build');

/** What goes into files that Node runs, and into the page. */
const sources = {
  node: ['workers', 'package.json', 'package-lock.json'],
  page: [
    'workers',
    'package.json',
    'package-lock.json',
    'src',
    'public',
    'docs',
    'index.html',
    'tsconfig.base.json',
    'vite.config.ts',
  ],
};

/**
 * A digest of files and folders. Contents, not times: a checkout of another branch changes times at will.
 * @param {string[]} names
 */
function digestOf(names) {
  const hash = createHash('sha256');
  for (const name of names) {
    const full = path.join(root, name);
    const files = statSync(full).isFile()
      ? [full]
      : readdirSync(full, { recursive: true, withFileTypes: true })
          .filter((entry) => entry.isFile() && !/\.test\.tsx?$/.test(entry.name))
          .map((entry) => path.join(entry.parentPath, entry.name))
          .sort();
    for (const file of files) hash.update(`${path.relative(root, file)}\n`).update(readFileSync(file));
  }
  return hash.digest('hex');
}

/**
 * Whoever runs the same command at this moment sees the old file or the new one, never half of one.
 * @param {string} file
 * @param {string} text
 */
export function writeWhole(file, text) {
  mkdirSync(path.dirname(file), { recursive: true });
  const draft = `${file}.${process.pid}`;
  writeFileSync(draft, text);
  renameSync(draft, file);
}

/**
 * The note `build/NAME.sha256`, which says from which sources NAME was built.
 * @param {string} name
 * @param {keyof typeof sources} kind
 */
export function stampOf(name, kind) {
  const file = path.join(output, `${name}.sha256`);
  const digest = digestOf(sources[kind]);
  return {
    isCurrent: () => existsSync(file) && readFileSync(file, 'utf8') === digest,
    write: () => writeWhole(file, digest),
  };
}

/**
 * Part of every build of the page (vite.config.ts), so that one made by hand counts too.
 * @returns {import('vite').Plugin}
 */
export function notePageSources() {
  /** @type {ReturnType<typeof stampOf> | undefined} */
  let stamp;
  return {
    name: 'netsplit:sources',
    apply: 'build',
    buildStart() {
      stamp = stampOf('page', 'page');
    },
    writeBundle() {
      stamp?.write();
    },
  };
}

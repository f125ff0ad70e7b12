// The page asks for its worker, the worker for a scenario, the scenario for its protocols: each step costs a round trip.
// `prefetch.js` knows the files of each built-in scenario, and has the browser's cache filled with all of them at once.
// It also notes how many sliders the scenario has, so that their row has its room before their script comes.
import path from 'node:path';
import { runnerImport } from 'vite';
import { root } from './sources.js';

/**
 * @typedef {{ fileName: string, moduleIds: string[], imports: string[] }} Chunk
 * @typedef {{ page: readonly string[], worker: readonly string[] }} Modules
 * @typedef {{ withoutAddress: string, modules: ReadonlyMap<string, Modules>, sliders: readonly number[] }} FirstPicture
 */

/**
 * Parts of every build of the page (vite.config.ts): `collect` for the worker's build, `emit` for the page's.
 * @returns {{ collect: import('vite').Plugin, emit: import('vite').Plugin }}
 */
export function prefetching() {
  /** @type {Chunk[]} */
  let ofWorker = [];
  /** @type {FirstPicture} */
  let first;
  return {
    collect: {
      name: 'netsplit:chunks-of-worker',
      generateBundle(_options, bundle) {
        ofWorker = Object.values(bundle).filter((output) => output.type === 'chunk');
      },
    },
    emit: {
      name: 'netsplit:prefetch',
      apply: 'build',
      // Deferred, it waits for the style sheet, which the first words need, and not for the page's script.
      transformIndexHtml: () => [
        { tag: 'script', attrs: { defer: true, src: './prefetch.js' }, injectTo: 'head-prepend' },
      ],
      async configResolved() {
        /** @type {{ module: { default: FirstPicture } }} */
        const { module } = await runnerImport(path.join(root, 'src/app/first-picture.ts'), { root });
        first = module.default;
      },
      generateBundle(_options, bundle) {
        const ofPage = Object.values(bundle).filter((output) => output.type === 'chunk');
        this.emitFile({ type: 'asset', fileName: 'prefetch.js', source: scriptFor(first, ofPage, ofWorker) });
      },
    },
  };
}

/**
 * The files of these modules, with all that they import.
 * @param {readonly Chunk[]} chunks
 * @param {readonly string[]} modules paths from the root of the repository
 */
function filesOf(chunks, modules) {
  const ids = new Set(modules.map((name) => path.join(root, name).replaceAll(path.sep, '/')));
  const files = new Set(
    chunks.filter(({ moduleIds }) => moduleIds.some((id) => ids.has(id))).map(({ fileName }) => fileName),
  );
  for (const file of files) {
    for (const imported of chunks.find(({ fileName }) => fileName === file)?.imports ?? []) files.add(imported);
  }
  return [...files];
}

/**
 * The distance of each index from the one before. Most are 1, so gzip packs them better than the indices.
 * @param {readonly number[]} indices
 */
function gapsBetween(indices) {
  return indices.toSorted((a, b) => a - b).map((index, at, sorted) => index - (sorted[at - 1] ?? 0));
}

/**
 * @param {FirstPicture} first
 * @param {readonly Chunk[]} ofPage
 * @param {readonly Chunk[]} ofWorker
 */
function scriptFor(first, ofPage, ofWorker) {
  const named = filesOf(ofPage, ['/src/app/main.tsx']);
  const needed = [...first.modules].map(([id, { page, worker }]) => ({
    id,
    files: [...filesOf(ofWorker, worker), ...filesOf(ofPage, page)].filter((file) => !named.includes(file)),
  }));
  const files = [...new Set(needed.flatMap((scenario) => scenario.files))];
  const gaps = Object.fromEntries(
    needed.map((scenario) => [scenario.id, gapsBetween(scenario.files.map((file) => files.indexOf(file)))]),
  );
  return `{
const { names, gaps } = ${JSON.stringify({ names: files.map((file) => path.basename(file, '.js')), gaps })};
const id = location.hash.length < 2 ? ${JSON.stringify(first.withoutAddress)} : location.hash.slice(2).split('?')[0];
document.documentElement.dataset.sliders = "${first.sliders.join('')}"[Object.keys(gaps).indexOf(id)] ?? 0;
if (Object.hasOwn(gaps, id) && !navigator.serviceWorker?.controller) {
  let at = 0;
  for (const gap of gaps[id]) fetch('assets/' + names[(at += gap)] + '.js').then((response) => response.blob()).catch(() => {});
}
}
`;
}

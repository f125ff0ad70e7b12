/** Several files, or a folder, as one configuration. The page and the command line both read them through this. */
import * as v from 'valibot';
import { FILES_MAX } from '../core/util/folders.ts';
import { isCompose, isKubernetes, isKustomization } from './configs/detect.ts';
import type { Imported } from './configs/imported.ts';
import { nameOf, type ReadFile } from './configs/paths.ts';
import { bytesFrom, type FileBytes } from './file-bytes.ts';
import { BYTES_MAX } from './text/decode.ts';
import { decodeText } from './text/encoding.ts';
import { fileError } from './text/file-error.ts';
import { InputError } from './text/input-error.ts';
import { parseJson } from './text/json-text.ts';
import { validated } from './text/validate.ts';

export type Files = {
  /** The folder whose files these are. Without it, they were given one by one, and in this order. */
  readonly folder?: string | undefined;
  readonly paths: readonly string[];
  readonly read: ReadFile;
};

/** The files that `docker compose` takes in a folder, in the order of its search. */
const COMPOSE_NAMES = ['compose.yaml', 'compose.yml', 'docker-compose.yml', 'docker-compose.yaml'];
const OVERRIDE_NAMES = [
  'compose.override.yml',
  'compose.override.yaml',
  'docker-compose.override.yml',
  'docker-compose.override.yaml',
];

function findComposeFiles({ folder, paths }: Files, found: readonly string[]): readonly string[] {
  if (folder === undefined) return found;
  const [base, override] = [COMPOSE_NAMES, OVERRIDE_NAMES].map((names) => names.find((name) => paths.includes(name)));
  if (base) return override ? [base, override] : [base];
  if (found.length > 1) throw fileError('config.which-compose', { names: found.slice(0, 10) });
  return found;
}

/** An empty file, or one that is no text, is skipped like any other that holds no configuration. */
function readIfText(read: ReadFile, path: string): string {
  try {
    return read(path) ?? '';
  } catch (error) {
    if (error instanceof InputError) return '';
    throw error;
  }
}

export type Configuration = { readonly system: string; readonly name: string; readonly imported: Imported };

/**
 * The Kubernetes manifests among the files, or else the Compose files. The others are named as skipped.
 * @throws InputError where there is neither
 */
export async function importFiles(files: Files): Promise<Configuration> {
  const { folder, read } = files;
  if (files.paths.length > FILES_MAX) throw fileError('config.many-files', { maximum: FILES_MAX });
  const paths = folder === undefined ? files.paths : files.paths.toSorted();
  const texts = new Map(paths.flatMap((path) => (/\.ya?ml$/i.test(path) ? [[path, readIfText(read, path)]] : [])));
  const listAll = (test: (text: string, path: string) => boolean) =>
    [...texts].flatMap(([path, text]) => (test(text, path) ? path : []));
  if (listAll(isKustomization).length > 0) throw fileError('config.kustomize');
  const manifests = listAll(isKubernetes);
  const used = new Set(manifests);
  const describe = (system: string, taken: readonly string[], imported: Imported): Configuration => ({
    system,
    name: folder ?? taken.slice(0, 3).map(nameOf).join(' + ') + (taken.length > 3 ? ' + …' : ''),
    imported: {
      ...imported,
      skipped: paths.flatMap((path) => (used.has(path) ? [] : folder === undefined ? nameOf(path) : path)),
    },
  });
  if (manifests.length > 0) {
    const { importKubernetes } = await import('./configs/kubernetes/manifests.ts');
    return describe(
      'Kubernetes',
      manifests,
      importKubernetes(manifests.map((path) => texts.get(path)).join('\n---\n')),
    );
  }
  const found = findComposeFiles(files, listAll(isCompose));
  if (found.length === 0) throw fileError('config.none');
  const { importCompose, listReferred } = await import('./configs/compose.ts');
  // A file that another includes is given only so that it can be found.
  const referred = found.length > 1 ? found.flatMap((path) => listReferred(path, read)) : [];
  const roots = found.filter((path) => !referred.includes(path));
  const taken = roots.length > 0 ? roots : found.slice(0, 1);
  const readUsed: ReadFile = (path) => {
    used.add(path);
    return read(path);
  };
  return describe('Compose', taken, importCompose(taken, readUsed));
}

/** An empty `.env` is no error. @throws InputError */
export function textOfFile(file: FileBytes): string {
  if (file.length > BYTES_MAX) throw new InputError('file.too-large', { bytes: file.length, maximum: BYTES_MAX });
  const bytes = file.subarray(0, file.length);
  return bytes.every((byte) => byte <= 0x20) ? '' : decodeText(bytes);
}

/** The page hands several files to the worker as one: a line with their paths and sizes, and then their bytes. */
const listingSchema = v.object({
  netsplitFiles: v.array(v.tuple([v.string(), v.pipe(v.number(), v.safeInteger(), v.minValue(0))])),
  folder: v.optional(v.string()),
});

const LISTING_BYTES_MAX = 2_000_000;

/** The files that `src/base/util/join-files.ts` has joined; null for any other file. @throws InputError */
export function splitFiles(head: string, file: FileBytes): Files | null {
  if (!head.startsWith('{"netsplitFiles":')) return null;
  const start = file.subarray(0, Math.min(file.length, LISTING_BYTES_MAX));
  let offset = start.indexOf(0x0a) + 1;
  const { netsplitFiles, folder } = validated(listingSchema, parseJson(decodeText(start.subarray(0, offset))), 'files');
  const files = new Map<string, FileBytes>();
  for (const [path, length] of netsplitFiles) {
    files.set(path, { ...bytesFrom(file, offset), length });
    offset += length;
  }
  return {
    folder,
    paths: [...files.keys()],
    read: (path) => (files.has(path) ? textOfFile(files.get(path)!) : undefined),
  };
}

import { closeSync, existsSync, openSync, readFileSync, readSync, realpathSync, statSync } from 'node:fs';
import path from 'node:path';
import { finish } from '../../core/util/finish.ts';
import { isCodeFile } from '../../io/scenarios/short/detect.ts';
import type { CaptureOptions, Recording } from '../../service/contract.ts';
import { SAVED_BYTES_MAX } from '../../io/text/decode.ts';
import { decodeText } from '../../io/text/encoding.ts';
import {
  asRecording,
  asScenario,
  loadFile,
  loadFiles,
  readingTraffic,
  type LoadOptions,
  type Opened,
} from '../../io/file.ts';
import type { CaptureReader } from '../../io/recordings/attached.ts';
import { BLOCK_BYTES, BlockCache, joinBytes, type FileBytes } from '../../io/file-bytes.ts';
import { holdsTraces } from '../../io/traces/large-file.ts';
import { isGzip, unpacked } from '../../io/text/gzip.ts';
import { InputError, shown } from '../../io/text/input-error.ts';
import { nearest } from '../../io/text/nearest.ts';
import { recordedScenario } from '../../io/recordings/recording.ts';
import { LINK_LENGTH_MAX, readLink } from '../../io/recordings/share.ts';
import { parseDuration } from '../../core/model/time.ts';
import type { Scenario } from '../../core/model/scenario.ts';
import { listFiles, readBelow } from './folder.ts';
import { CommandError, type Terminal } from './terminal.ts';
import type { Catalog } from '../../protocols/catalog.ts';
import { ownRegistryFor, registryFor } from '../../io/scenarios/needs.ts';
import type { Runnable } from '../../analysis/runs/run.ts';

const fileProblems: { readonly [code: string]: string } = {
  ENOENT: 'there is no such file',
  EISDIR: 'this is a folder; a file is expected',
  EACCES: 'this file may not be read or written',
  ENOTDIR: 'a part of this path is no folder',
  ENOSPC: 'the disk is full',
  EROFS: 'this disk is read-only',
  ELOOP: 'the symbolic links of this path form a loop',
  ENAMETOOLONG: 'this name is too long',
};

/** The system's name for an error, such as `ENOENT`; empty for other errors. */
export function codeOf(error: unknown): string {
  return error instanceof Error && 'code' in error ? String(error.code) : '';
}

/** Turns a file system error into a readable message. */
function fileError(file: string, error: unknown): CommandError {
  const code = codeOf(error);
  return new CommandError('{file}: {problem}', {
    file,
    problem: fileProblems[code] ?? `the system says ${code || String(error)}`,
  });
}

/** An error with the name of the file in which it arose. */
export function inFileError(file: string, error: unknown): unknown {
  // A mistake in an algorithm names its file and line.
  if (error instanceof InputError && 'place' in error.args && error.key.startsWith('code.')) return error;
  if (error instanceof InputError || error instanceof CommandError) {
    const [problem = '', ...details] = error instanceof InputError ? error.lines : [error.message, ...error.details];
    return new CommandError('{file}: {problem}', { file, problem }, details);
  }
  return error instanceof Error && 'syscall' in error ? fileError(file, error) : error;
}

/** Prefixes any error with the file's name. @throws CommandError */
export function inFile<Value>(file: string, read: () => Value): Value {
  try {
    return read();
  } catch (error) {
    throw inFileError(file, error);
  }
}

/** Reads a file, and prefixes any error with its name. */
export function readFile<Value>(file: string, read: (name: string, bytes: Uint8Array) => Value): Value {
  return inFile(file, () => {
    const { size } = statSync(file);
    // The format's reader may have a lower limit.
    if (size > SAVED_BYTES_MAX) throw new InputError('file.too-large', { bytes: size, maximum: SAVED_BYTES_MAX });
    return read(file, unpacked(readFileSync(file)));
  });
}

export const readSource = (file: string): string => readFile(file, (_name, bytes) => decodeText(bytes));

/** Opens the file for each read, so that callers need not close it. */
function readRange(file: string, start: number, end: number): Uint8Array {
  const [descriptor, bytes] = [openSync(file, 'r'), new Uint8Array(end - start)];
  try {
    if (readSync(descriptor, bytes, 0, bytes.length, start) < bytes.length) throw new InputError('file.changed');
    return bytes;
  } finally {
    closeSync(descriptor);
  }
}

/** A pipe has no size, and is read at once. */
function bytesOfFile(file: string): FileBytes {
  const { size } = statSync(file);
  if (size <= BLOCK_BYTES) return readFileSync(file);
  return new BlockCache(size, (start, end) => readRange(file, start, end));
}

/** Several files of traces as one, in the order that its reader needs. @throws CommandError */
function joinTraces(first: FileBytes, more: readonly string[]): FileBytes {
  const read = (file: string): FileBytes => {
    const bytes = bytesOfFile(file);
    if (holdsTraces(bytes)) return bytes;
    throw new CommandError('this holds no traces, and only traces are read together with traces');
  };
  const parts = [first, ...more.map((file) => inFile(file, () => read(file)))];
  return joinBytes([...parts.filter((part) => !isGzip(part)), ...parts.filter(isGzip)]);
}

/** Options for reading a capture or traces, and the terminal for reporting progress and the files read. */
export type InputOptions = {
  readonly capture?: CaptureOptions;
  readonly mask?: boolean | undefined;
  /** Reads a drawing as a system. */
  readonly simulate?: true | undefined;
  readonly terminal?: Terminal;
  /** Further files of traces, of Compose or of Kubernetes. */
  readonly more?: readonly string[] | undefined;
};

function readWithProgress(terminal: Terminal | undefined): CaptureReader {
  return async (name, bytes, options) => {
    const show = (done: number) => terminal?.progress?.(`reading: ${Math.floor(100 * done)}%`);
    try {
      return finish(readingTraffic(name, bytes, options), show);
    } finally {
      terminal?.progress?.('');
    }
  };
}

async function loadWith<Value>(
  file: string,
  catalog: Catalog,
  take: (opened: Opened) => Value,
  options: LoadOptions,
  more: readonly string[] = [],
): Promise<Value> {
  const files = [file, ...more];
  const isFolder = files.map((each) => inFile(each, () => statSync(each).isDirectory())).includes(true);
  const bytes = isFolder ? null : inFile(file, () => bytesOfFile(file));
  const isOne = bytes && (more.length === 0 || inFile(file, () => holdsTraces(bytes)));
  if (!isOne && Object.keys(options.capture ?? {}).length > 0) throw new InputError('capture.options');
  const loading = isOne
    ? loadFile(file, more.length > 0 ? joinTraces(bytes, more) : bytes, catalog, options)
    : loadFiles(
        inFile(file, () => listFiles(files)),
        catalog,
      );
  return loading.then(take).catch((error: unknown) => Promise.reject(inFileError(files.join(' + '), error)));
}

/**
 * Reads an untrusted file, and loads the protocols that it names. It imports no module and reads no other file.
 * @throws CommandError
 */
export async function load<Value>(file: string, catalog: Catalog, take: (opened: Opened) => Value): Promise<Value> {
  if (isCodeFile(file)) throw new CommandError('{file}: this is source code, and this command runs none', { file });
  return loadWith(file, catalog, take, {});
}

/**
 * Reads the file that the user gives as a command's scenario. A source file runs as a module.
 * @param readCode reads the source file that a scenario names
 * @throws CommandError
 */
export async function loadTrusted<Value>(
  file: string,
  catalog: Catalog,
  take: (opened: Opened) => Value,
  { capture, mask, simulate, terminal, more }: InputOptions = {},
  readCode = readSource,
): Promise<Value> {
  const readBeside = async (name: string): Promise<string> => {
    const named = path.resolve(path.dirname(file), name);
    const source = readCode(named);
    const real = realpathSync(named);
    if (!real.startsWith(path.join(realpathSync(path.dirname(file)), path.sep))) {
      terminal?.fail(
        `netsplit: ${file} takes in ${real} from outside its folder; what is shown or saved holds that file`,
      );
    }
    (await import('../../io/code/sources.ts')).declareOrigin(source, { file: path.basename(name) });
    return source;
  };
  if (isCodeFile(file)) (await import('./algorithm.ts')).trust(file, readSource(file));
  return loadWith(
    file,
    catalog,
    take,
    {
      readBeside,
      readIncluded: readBelow([path.dirname(file)]),
      capture,
      mask,
      simulate,
      readPackets: readWithProgress(terminal),
    },
    more,
  );
}

/** The files that a command reads: its scenario unless that is built in, `--with`, `--set NAME=@FILE`, `--merge`. */
export async function inputsOf(
  scenario: string | undefined,
  options: { readonly with?: string; readonly set?: readonly string[]; readonly merge?: readonly string[] },
  catalog: Catalog,
): Promise<readonly string[]> {
  const isBuiltin = scenario !== undefined && (await catalog.scenario(scenario)) !== undefined;
  const traces = (options.set ?? []).map((text) => /^[^=]*=@(.*)$/s.exec(text)?.[1]);
  const files = [isBuiltin ? undefined : scenario, options.with, ...traces, ...(options.merge ?? [])];
  return files.filter((file) => file !== undefined);
}

/**
 * A scenario by its id, or from a file.
 * @throws CommandError
 */
export async function findScenario(name: string, catalog: Catalog, reading: InputOptions = {}): Promise<Runnable> {
  const scenario =
    (await findBuiltin(name, catalog, reading)) ?? (await loadTrusted(name, catalog, asScenario, reading));
  return { scenario, registry: await registryFor(scenario, catalog) };
}

/** The share link that an argument is, or that the file of that name holds. */
function linkOf(name: string): string | undefined {
  if (!existsSync(name)) return name.includes('#/') ? name : undefined;
  const stats = statSync(name);
  // A pipe can be read only once. The page's address may precede the link.
  if (!stats.isFile() || stats.size > 2 * LINK_LENGTH_MAX) return undefined;
  const text = readFile(name, (_file, bytes) => new TextDecoder().decode(bytes).trim());
  return /^(?:\w+:\/\/\S*)?#\/\S+$/.test(text) ? text : undefined;
}

/** A recording from a file, or from the text of a share link: a whole address, or its part from `#` on. */
export async function findRecording(name: string, catalog: Catalog): Promise<Recording> {
  const link = linkOf(name);
  return link === undefined ? load(name, catalog, asRecording) : readLink(link, catalog);
}

/** The input of `run`: a scenario with its own protocols, or a recording with its current branch as the scenario. */
export async function findRun(
  name: string,
  catalog: Catalog,
  reading: InputOptions = {},
): Promise<Runnable & { readonly recording?: Recording }> {
  const take = (opened: Opened) => (opened.kind === 'recording' ? opened.recording : asScenario(opened));
  // A built-in scenario takes precedence over a file of the same name.
  const link = existsSync(name) && (await catalog.scenario(name)) ? undefined : linkOf(name);
  if (link) refuseOptions(reading);
  const found = link
    ? await readLink(link, catalog)
    : ((await findBuiltin(name, catalog, reading)) ?? (await loadTrusted(name, catalog, take, reading)));
  if (!('netsplit' in found)) return { scenario: found, registry: await ownRegistryFor(found, catalog) };
  const registry = await registryFor(found, catalog);
  return { scenario: recordedScenario(found, registry), registry, recording: found };
}

/** Rejects the options for files when the input is not a file. @throws InputError */
function refuseOptions({ capture = {}, more = [] }: InputOptions): void {
  if (more.length > 0) throw new CommandError('too many arguments: only files are read several at once');
  if (Object.keys(capture).length > 0) throw new InputError('capture.options');
}

/**
 * @returns undefined for the name of a file
 * @throws CommandError for a name that is neither an id nor a file
 */
async function findBuiltin(name: string, catalog: Catalog, reading: InputOptions): Promise<Scenario | undefined> {
  const builtin = await catalog.scenario(name);
  if (builtin) refuseOptions(reading);
  if (builtin || existsSync(name) || /[/\\]|\.(json|ya?ml|m?[jt]s)$/i.test(name)) return builtin;
  const ids = (await catalog.scenarios()).map(({ id }) => id);
  const meant = nearest(name, ids);
  throw new CommandError('{name} is neither a built-in scenario (`netsplit list` names them) nor a file{meant}', {
    name: shown(name),
    meant: meant === null ? '' : `; did you mean ${meant}?`,
  });
}

/** @throws CommandError */
export function wholeNumber(option: string, text: string, maximum = Number.MAX_SAFE_INTEGER): number {
  const value = /^\d+$/.test(text) ? Number(text) : Number.NaN;
  if (value <= maximum) return value;
  throw new CommandError('{option} is {text}; a whole number from 0 to {maximum} is expected', {
    option,
    text: shown(text),
    maximum,
  });
}

/** @throws CommandError */
export function duration(option: string, text: string): number {
  const value = parseDuration(text);
  if (value !== null) return value;
  if (parseDuration(text, Infinity) !== null) throw new InputError('settings.too-long', { name: option });
  throw new CommandError('{option} is {text}; a duration such as 10s, 500ms or 2min is expected', {
    option,
    text: shown(text),
  });
}

/** The files that commands write. Each is written under a temporary name and renamed, so the update is atomic. */
import { randomUUID } from 'node:crypto';
import * as fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { codeOf, inFile } from './input.ts';
import { piecesOf } from './lines.ts';
import { CommandError } from './terminal.ts';

/** The targets of `/dev/stdout` and similar links, on Linux and on macOS. */
const DESCRIPTOR = /^\/(?:dev|proc\/\d+)\/fd\/(\d+)$/;

/** The path that a write reaches through all symbolic links. Unlike `realpath`, this follows a dangling link too. */
function destinationOf(file: string): string {
  const folder = fs.realpathSync.native(path.dirname(file));
  const found = path.join(folder, path.basename(file));
  if (DESCRIPTOR.test(found) || !fs.lstatSync(found, { throwIfNoEntry: false })?.isSymbolicLink()) return found;
  const target = fs.readlinkSync(found);
  // Not `path.join`, which would shorten `link/..` without a look at the link.
  return destinationOf(path.isAbsolute(target) ? target : folder + path.sep + target);
}

function statsOf(file: string): fs.BigIntStats | undefined {
  return fs.statSync(file, { bigint: true, throwIfNoEntry: false });
}

const inodeOf = ({ dev, ino }: fs.BigIntStats): string => `${dev}:${ino}`;

/** The same text for every name of one file, whether or not the file exists yet. */
function identityOf(file: string): string {
  const stats = statsOf(file);
  if (stats) return inodeOf(stats);
  const destination = destinationOf(file);
  // The usual file systems of macOS and Windows ignore case.
  return process.platform === 'linux' ? destination : destination.toLowerCase();
}

/** Creates an empty file beside the destination, or among the system's temporary files if that folder is read-only. */
function createDraft(destination: string, exists: boolean): { readonly draft: string; readonly descriptor: number } {
  const createIn = (folder: string) => {
    const draft = path.join(folder, `.netsplit-${randomUUID()}.tmp`);
    return { draft, descriptor: fs.openSync(draft, 'wx', exists ? 0o600 : 0o666) };
  };
  try {
    return createIn(path.dirname(destination));
  } catch (error) {
    if (exists && ['EACCES', 'EPERM', 'EROFS'].includes(codeOf(error))) return createIn(os.tmpdir());
    throw error;
  }
}

/** Unlike `copyFile`, this sets no permissions, which only the owner of a file may do. */
function copyInto(destination: string, draft: string): void {
  const descriptor = fs.openSync(destination, 'w');
  try {
    for (const piece of piecesOf(draft)) fs.writeFileSync(descriptor, piece);
  } finally {
    fs.closeSync(descriptor);
  }
}

/** Where the bytes of an output go. */
type Sink = { readonly descriptor: number; commit(): void; close(): void };

function replacing(destination: string): Sink {
  const earlier = fs.statSync(destination, { throwIfNoEntry: false });
  const { draft, descriptor } = createDraft(destination, earlier !== undefined);
  let isOpen = true;
  const closeDraft = (): void => {
    if (isOpen) fs.closeSync(descriptor);
    isOpen = false;
  };
  return {
    descriptor,
    commit() {
      if (earlier) fs.fchmodSync(descriptor, earlier.mode);
      fs.fsyncSync(descriptor);
      closeDraft();
      try {
        fs.renameSync(draft, destination);
      } catch (error) {
        // A file in a read-only folder, or one that is mounted into a container, can be written but not replaced.
        if (!['EXDEV', 'EBUSY', 'EACCES', 'EPERM'].includes(codeOf(error))) throw error;
        copyInto(destination, draft);
      }
    },
    close() {
      closeDraft();
      fs.rmSync(draft, { force: true });
    },
  };
}

function sinkOf(file: string): Sink {
  if (statsOf(file)?.isFile() === false) {
    // A device or a pipe cannot be replaced.
    const descriptor = fs.openSync(file, 'w');
    return { descriptor, commit: () => undefined, close: () => fs.closeSync(descriptor) };
  }
  const destination = destinationOf(file);
  const inherited = DESCRIPTOR.exec(destination);
  // The shell has opened this file. Opened a second time, the file would be truncated and written over.
  if (inherited) return { descriptor: Number(inherited[1]), commit: () => undefined, close: () => undefined };
  return replacing(destination);
}

/** Finds out whether a file can be written, and leaves the file as it is. */
function checkWritable(file: string): void {
  const stats = statsOf(file);
  if (stats?.isDirectory() || file.endsWith('/')) throw new CommandError('this is a folder; a file is expected');
  if (!stats && DESCRIPTOR.test(destinationOf(file))) throw new CommandError('this descriptor is not open');
  if (stats) fs.accessSync(file, fs.constants.W_OK);
  // Opening a pipe would block until it has a reader, and closing it would give that reader EOF.
  if (!stats || stats.isFile()) sinkOf(file).close();
}

/** Whether standard output is redirected to this file, so that replacing the file would lose the printed output. */
function isRedirectedTo(file: string): boolean {
  const printed = fs.fstatSync(1, { bigint: true });
  return printed.isFile() && inodeOf(printed) === identityOf(file) && !DESCRIPTOR.test(destinationOf(file));
}

/**
 * Refuses, before any work, an output that cannot be written, or that is an input or another output.
 * @param outputs files by the options that name them
 * @throws CommandError
 */
export function checkOutputs(
  outputs: { readonly [option: string]: string | undefined },
  inputs: readonly string[],
): void {
  const existing = inputs.filter((file) => fs.existsSync(file));
  const taken = new Map(existing.map((file) => [identityOf(file), `the input ${file}`]));
  for (const [option, file] of Object.entries(outputs)) {
    if (file === undefined) continue;
    if (file === '') throw new CommandError('{option} is empty; the name of a file is expected', { option });
    inFile(file, () => checkWritable(file));
    // `/dev/null` and a terminal have no content to lose.
    if (statsOf(file)?.isCharacterDevice()) continue;
    const other = taken.get(identityOf(file)) ?? (isRedirectedTo(file) ? 'standard output' : undefined);
    if (other !== undefined) {
      throw new CommandError('{option} {file} is the same file as {other}; name another file', { option, file, other });
    }
    taken.set(identityOf(file), `${option} ${file}`);
  }
}

/** The size of the write buffer in bytes. */
const GATHERED = 65_536;

/** A file that is written piece by piece. Every method throws a CommandError that names the file. */
export class OutputFile {
  readonly #file: string;
  readonly #sink: Sink;
  #pending: Uint8Array[] = [];
  #bytes = 0;

  constructor(file: string) {
    this.#file = file;
    this.#sink = inFile(file, () => sinkOf(file));
  }

  write(bytes: Uint8Array): void {
    this.#pending.push(bytes);
    this.#bytes += bytes.length;
    if (this.#bytes > GATHERED) this.flush();
  }

  flush(): void {
    inFile(this.#file, () => {
      try {
        fs.writeFileSync(this.#sink.descriptor, Buffer.concat(this.#pending));
      } catch (error) {
        // The reader of a pipe may stop early (`| head`); the exit status is still that of the run.
        if (codeOf(error) !== 'EPIPE') throw error;
      }
    });
    this.#pending = [];
    this.#bytes = 0;
  }

  /** Renames the temporary file to its destination. */
  commit(): void {
    this.flush();
    inFile(this.#file, () => this.#sink.commit());
  }

  /** Discards uncommitted output. */
  close(): void {
    inFile(this.#file, () => this.#sink.close());
  }
}

/** @throws CommandError that names the file */
export function writeFile(file: string, bytes: Uint8Array): void {
  const output = new OutputFile(file);
  try {
    output.write(bytes);
    output.commit();
  } finally {
    output.close();
  }
}

export const emptyFileText = (file: string, why: string): string => `netsplit: ${file} is empty: ${why}.`;

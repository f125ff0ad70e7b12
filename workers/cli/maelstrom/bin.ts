/** Classifies `--bin`: code for the sandbox, or a program that only a real process can run. */
import { closeSync, openSync, readFileSync, readSync, statSync } from 'node:fs';
import path from 'node:path';
import { addressOf, isWebAssembly } from '../../io/maelstrom/nodes/go/address.ts';
import { fileError } from '../../io/text/file-error.ts';
import { CommandError } from '../system/terminal.ts';
import { gather } from './gather.ts';
import type { Command } from './process.ts';

/** The first bytes of a program, which may be large. @throws InputError */
function headOf(file: string): Buffer {
  try {
    if (!statSync(file).isFile()) throw new Error('no file');
    const head = Buffer.alloc(256);
    const descriptor = openSync(file, 'r');
    const read = readSync(descriptor, head);
    closeSync(descriptor);
    return head.subarray(0, read);
  } catch {
    throw fileError('node.no-bin', { file });
  }
}

/** By its `#!` line, or without one by its ending. Deno and Bun have interfaces of their own, which the sandbox lacks. */
function isForNode(file: string): boolean {
  const [interpreter] = /^#!.*/.exec(headOf(file).toString()) ?? [];
  return interpreter ? /\b(node|nodejs|tsx)\b/.test(interpreter) : /\.[cm]?[jt]s$/.test(file);
}

/**
 * The program and its arguments as the `code` of a scenario, or null if only a real process can run it.
 * @throws InputError
 */
export function codeOfBin(file: string, args: readonly string[] = []): string | null {
  if (isWebAssembly(headOf(file))) return addressOf(readFileSync(file), args);
  return isForNode(file) ? gather(file, args) : null;
}

/** How a real process of the program is started. @throws CommandError, InputError */
export function commandOfBin(file: string, args: readonly string[]): Command {
  const head = headOf(file);
  if (isWebAssembly(head)) throw new CommandError('--real needs a native program, and {file} is WebAssembly', { file });
  const isPlainScript = isForNode(file) && !head.toString().startsWith('#!');
  // An absolute path, so that no program of that name is looked for in PATH.
  const program = path.resolve(file);
  return isPlainScript ? { file: process.execPath, args: [program, ...args] } : { file: program, args };
}

/** Larger programs are not searched for Go's mark. */
const SEARCHED_MAX = 200_000_000;

/** Whether Go has built a native program, which could then run in virtual time too. */
export function isNativeGo(file: string): boolean {
  return statSync(file).size <= SEARCHED_MAX && readFileSync(file).includes('\xff Go buildinf:', 0, 'latin1');
}

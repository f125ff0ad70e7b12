/** What `--bin` names: code for the sandbox, or a program that only a real process can run. */
import { closeSync, openSync, readFileSync, readSync, statSync } from 'node:fs';
import { addressOf, isWebAssembly } from '../../io/maelstrom/nodes/go/address.ts';
import { InputError } from '../../io/text/input-error.ts';
import { gather } from './gather.ts';

/** The first bytes of a program, which may be large. @throws InputError */
export function headOf(file: string, length = 256): Buffer {
  try {
    if (!statSync(file).isFile()) throw new Error('no file');
    const head = Buffer.alloc(length);
    const descriptor = openSync(file, 'r');
    const read = readSync(descriptor, head);
    closeSync(descriptor);
    return head.subarray(0, read);
  } catch {
    throw new InputError('node.no-bin', { file });
  }
}

/** By its `#!` line, or without one by its ending. Deno and Bun have interfaces of their own, which the sandbox lacks. */
export function isForNode(file: string): boolean {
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

import { createHash } from 'node:crypto';
import { Digest } from '../../../core/tape/digest.ts';
import { PAUSE_EVENTS } from '../../../core/tape/tape.ts';
import type { Kernel } from '../../../core/kernel/kernel.ts';
import { slices, type End, type Visit } from '../../../analysis/run-to-end.ts';
import { isInterrupted } from '../../system/interrupt.ts';
import { JsonLines } from '../../system/json-bytes.ts';
import type { Terminal } from '../../system/terminal.ts';

/**
 * Runs a kernel to its end, with progress on the terminal.
 * @param visit sees every event
 * @throws InputError when the run stopped itself
 */
export function run(kernel: Kernel, end: End, terminal: Terminal, visit?: Visit): void {
  for (const text of slices(kernel, end, visit)) terminal.progress?.(text);
}

/**
 * As `run`, but ends early when the signal is aborted.
 * @returns whether the run came to its end
 */
export async function runUntilInterrupted(
  kernel: Kernel,
  end: End,
  terminal: Terminal,
  signal: AbortSignal | undefined,
  visit: Visit,
): Promise<boolean> {
  for (const text of slices(kernel, end, visit)) {
    terminal.progress?.(text);
    if (await isInterrupted(signal)) return false;
  }
  return true;
}

/** The same digest as the page's, several times as fast: events are written as bytes, and hashed by Node. */
export function nativeDigest(): Digest {
  const lines = new JsonLines();
  return new Digest([], {
    add: (value) => lines.add(value),
    hash: (previous) => createHash('sha256').update(previous).update(lines.bytes).digest('hex'),
    clear: () => lines.clear(),
  });
}

/** @returns a function to call at each pause of long work, which shows roughly how many events it has computed */
export function showPauses(terminal: Terminal, doing: string, rows?: readonly string[]): () => void {
  let pauses = 0;
  return () => terminal.progress?.(`${doing}: ${++pauses * PAUSE_EVENTS} events`, rows);
}

/** Handles Ctrl+C for commands that must report or clean up before they exit. */
import { constants } from 'node:os';
import { setImmediate } from 'node:timers/promises';

const SIGNALS = ['SIGINT', 'SIGTERM', 'SIGHUP'] as const;

/** npm forwards Ctrl+C to a process that already got it from the terminal: within this time (ms) it is a duplicate. */
const ECHO = 500;

/** Takes over Ctrl+C and `kill`; a second one ends the process. The reason of the abort is the exit status. */
export function catchInterrupt(): AbortSignal {
  const controller = new AbortController();
  for (const name of SIGNALS) {
    process.on(name, function interrupted() {
      controller.abort(128 + constants.signals[name]);
      setTimeout(() => process.off(name, interrupted), ECHO).unref();
    });
  }
  return controller.signal;
}

/** Lets Node deliver signals, which it cannot in the middle of synchronous work. */
export async function isInterrupted(signal: AbortSignal | undefined): Promise<boolean> {
  await setImmediate();
  return signal?.aborted === true;
}

/** The result of the work, or undefined as soon as the command is interrupted. */
export async function unlessInterrupted<Value>(
  signal: AbortSignal | undefined,
  work: () => Promise<Value>,
): Promise<Value | undefined> {
  if (signal?.aborted) return undefined;
  return new Promise((resolve, reject) => {
    signal?.addEventListener('abort', () => resolve(undefined));
    work().then(resolve, reject);
  });
}

/** The exit status of a command that was interrupted before it found anything: that of shells, 130 after Ctrl+C. */
export function interruptedStatus(signal: AbortSignal | undefined): number {
  return signal?.aborted ? Number(signal.reason) : 128 + constants.signals.SIGINT;
}

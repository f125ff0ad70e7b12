/** Dynamic imports that can fail: the network is down, or the server has a newer build with other file names. */
import { createStore } from 'zustand/vanilla';
import { trackWork } from './pending-work.ts';

/** A module that could not be loaded. */
export class ImportError extends Error {
  override readonly name = 'ImportError';
  /** The server answers, so it may hold a newer build. Then only reloading the page helps. */
  readonly answers: boolean;

  constructor(cause: unknown, answers: boolean) {
    super(cause instanceof Error ? cause.message : String(cause), { cause });
    this.answers = answers;
  }
}

/** Failed attempts by address. Browsers remember a failed address for good, so each attempt needs a new one. */
const tries = new Map<string, number>();

/**
 * Imports a module, with one more attempt under a new address.
 * @throws ImportError
 */
export function lazyImport<Module>(load: () => Promise<Module>): Promise<Module> {
  return trackWork('modules', importOrTryAnew(load));
}

async function importOrTryAnew<Module>(load: () => Promise<Module>): Promise<Module> {
  try {
    return await load();
  } catch (error) {
    const address = /https?:\S+/.exec(String(error))?.[0];
    if (address === undefined) throw new ImportError(error, await serverAnswers());
    const tried = tries.get(address) ?? 0;
    try {
      return await import(/* @vite-ignore */ `${address}?${tried}`);
    } catch {
      tries.set(address, tried + 1);
      throw new ImportError(error, await serverAnswers());
    }
  }
}

async function serverAnswers(): Promise<boolean> {
  try {
    return (await fetch(location.pathname, { method: 'HEAD', cache: 'no-store' })).ok;
  } catch {
    return false;
  }
}

/** An import that has failed, and the function that tries the import again. */
export type FailedImport = { readonly part: ImportError; readonly again: () => void };

export const failedImports = createStore<readonly FailedImport[]>(() => []);

/** For a module that is no component: a failure is shown in a notice, and the promise waits for a successful retry. */
export async function importWithRetry<Module>(load: () => Promise<Module>): Promise<Module> {
  for (;;) {
    try {
      return await lazyImport(load);
    } catch (error) {
      if (!(error instanceof ImportError)) throw error;
      await new Promise<void>((again) => failedImports.setState((before) => [...before, { part: error, again }], true));
    }
  }
}

/** Tries all failed imports again. */
export function retryFailedImports(): void {
  const before = failedImports.getState();
  failedImports.setState([], true);
  for (const { again } of before) again();
}

/**
 * Parts of the page that are loaded when they are first wanted. They may not be had: the network is down, or the server
 * has another build by now, with other file names.
 */
import { createStore } from 'zustand/vanilla';

/** A part that could not be had. */
export class MissingPart extends Error {
  override readonly name = 'MissingPart';
  /** The server answers: its files may be those of another build, and then only the whole page can be had. */
  readonly answers: boolean;

  constructor(cause: unknown, answers: boolean) {
    super(cause instanceof Error ? cause.message : String(cause), { cause });
    this.answers = answers;
  }
}

/** How often the module at an address was asked for in vain: browsers remember for good that one could not be had. */
const tries = new Map<string, number>();

/** @throws MissingPart; whoever asks again asks by another address */
export async function lazyImport<Module>(load: () => Promise<Module>): Promise<Module> {
  try {
    return await load();
  } catch (error) {
    const address = /https?:\S+/.exec(String(error))?.[0];
    if (address === undefined) throw new MissingPart(error, await serverAnswers());
    const tried = tries.get(address) ?? 0;
    try {
      return await import(/* @vite-ignore */ `${address}?${tried}`);
    } catch {
      tries.set(address, tried + 1);
      throw new MissingPart(error, await serverAnswers());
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

/** Somebody waits for a part that has no place of its own in the page. */
export type Awaited = { readonly part: MissingPart; readonly again: () => void };

export const awaited = createStore<readonly Awaited[]>(() => []);

/**
 * For a part that has no place of its own: what is missing is said on the page, and the answer waits until it has been
 * had.
 */
export async function importWithRetry<Module>(load: () => Promise<Module>): Promise<Module> {
  for (;;) {
    try {
      return await lazyImport(load);
    } catch (error) {
      if (!(error instanceof MissingPart)) throw error;
      await new Promise<void>((again) => awaited.setState((before) => [...before, { part: error, again }], true));
    }
  }
}

/** Tries again to get everything that somebody waits for. */
export function tryAgain(): void {
  const before = awaited.getState();
  awaited.setState([], true);
  for (const { again } of before) again();
}

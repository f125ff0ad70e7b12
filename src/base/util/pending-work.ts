/** Counts the work that the page has begun and not finished, for `data-idle` and `data-computing`. */
import { createStore } from 'zustand/vanilla';

type Counts = {
  /** Modules that are being loaded. */
  readonly modules: number;
  /** Pending replies of the worker, including the short delays before a request. */
  readonly answers: number;
  /** Tapes that are still computed ahead of the playhead, or to compare two runs. */
  readonly tapes: number;
};

export const pendingWork = createStore<Counts>(() => ({ modules: 0, answers: 0, tapes: 0 }));

export function countWork(kind: keyof Counts, by: 1 | -1): void {
  pendingWork.setState((counts) => ({ [kind]: counts[kind] + by }));
}

/** Counts a promise until it is settled. */
export function trackWork<Value>(kind: keyof Counts, work: Promise<Value>): Promise<Value> {
  countWork(kind, 1);
  return work.finally(() => countWork(kind, -1));
}

/** A `setTimeout` that counts as pending work. @returns a function that cancels it */
export function delayWork(work: () => void, delay: number): () => void {
  let isPending = true;
  const cancel = (): void => {
    clearTimeout(timer);
    if (isPending) countWork('answers', -1);
    isPending = false;
  };
  const timer = setTimeout(() => {
    cancel();
    work();
  }, delay);
  countWork('answers', 1);
  return cancel;
}

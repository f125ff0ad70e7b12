/** Counts the work that the page has begun and not finished, for `data-idle`. */
import { createStore } from 'zustand/vanilla';

/** `modules` that are being loaded; `answers` of the worker, and the short delays before a question is asked. */
type Counts = { readonly modules: number; readonly answers: number };

export const pendingWork = createStore<Counts>(() => ({ modules: 0, answers: 0 }));

function count(kind: keyof Counts, by: 1 | -1): void {
  pendingWork.setState((counts) => ({ [kind]: counts[kind] + by }));
}

/** Counts a promise until it is settled. */
export function trackWork<Value>(kind: keyof Counts, work: Promise<Value>): Promise<Value> {
  count(kind, 1);
  return work.finally(() => count(kind, -1));
}

/** A `setTimeout` that counts as pending work. @returns cancels it */
export function delayWork(work: () => void, delay: number): () => void {
  let isPending = true;
  const cancel = (): void => {
    clearTimeout(timer);
    if (isPending) count('answers', -1);
    isPending = false;
  };
  const timer = setTimeout(() => {
    cancel();
    work();
  }, delay);
  count('answers', 1);
  return cancel;
}

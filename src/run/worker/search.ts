/** A search on the pool of workers ends once: by itself, at a refusal or an error, or because it is stopped. */
import type { Problem, Result } from '../../../workers/service/contract.ts';
import { isCodeStopped } from './client.ts';
import { startWorkerPool, type WorkerPool } from './pool.ts';

export type Search = {
  readonly pool: WorkerPool;
  /** The value of a worker's answer. A refusal ends the search with its problem. */
  readonly take: <Value>(result: Result<Value>) => Value;
  readonly stop: () => void;
  /** @returns whether the work ran to its end */
  readonly run: (work: (search: Search) => Promise<unknown>) => Promise<boolean>;
};

/** Starts a pool of workers for one search. An unexpected error ends it with the problem `errorKey`. */
export function createSearch(errorKey: string, onEnd: (problem: Problem | null) => void, jobsMax?: number): Search {
  const pool = startWorkerPool(jobsMax);
  let isOver = false;
  const end = (problem: Problem | null): void => {
    if (isOver) return;
    isOver = true;
    pool.close();
    onEnd(problem);
  };
  const search: Search = {
    pool,
    take(result) {
      if (!result.ok) end(result.problem);
      if (!result.ok || isOver) throw new Error('The search is over');
      return result.value;
    },
    stop: () => end(null),
    async run(work) {
      try {
        await work(search);
        end(null);
        return true;
      } catch (error) {
        end({ key: isCodeStopped(error) ? 'code.stopped' : errorKey, args: {} });
        return false;
      }
    },
  };
  return search;
}

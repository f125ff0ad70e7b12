import type { Simulator } from '../../../workers/service/contract.ts';
import { connectToWorker } from './client.ts';
import { startWorker } from './start-worker.ts';

/** Each worker holds a copy of the protocols. */
const WORKERS_MAX = 16;

export type WorkerPool = {
  /** Gives each job to the next free worker. @returns the results in the order of the jobs */
  map<Job, Result>(jobs: readonly Job[], run: (simulator: Simulator, job: Job) => Promise<Result>): Promise<Result[]>;
  readonly first: Simulator;
  close(): void;
};

/** Starts a worker per core, besides the page's own. @param most the maximum number of concurrent jobs */
export function startWorkerPool(most = WORKERS_MAX): WorkerPool {
  const size = Math.min(navigator.hardwareConcurrency || 1, WORKERS_MAX, most);
  const clients = Array.from({ length: size }, () => connectToWorker(() => startWorker('sweep')));
  return {
    async map<Job, Result>(jobs: readonly Job[], run: (simulator: Simulator, job: Job) => Promise<Result>) {
      const results: Result[] = [];
      const waiting = jobs.entries();
      await Promise.all(
        clients.map(async ({ simulator }) => {
          for (const [at, job] of waiting) results[at] = await run(simulator, job);
        }),
      );
      return results;
    },
    first: clients[0]!.simulator,
    close: () => clients.forEach((client) => client.close()),
  };
}

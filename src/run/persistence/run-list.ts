/** Access to the recent runs: loads the storage code on first use, and runs the operations in order. */
import type { Simulator } from '../../../workers/service/contract.ts';
import { lazyImport } from '../../base/util/lazy-import.ts';
import type * as RecentRuns from './recent-runs.ts';
import type { RecentRun } from './types.ts';
import type { KeptRun } from '../state/source.ts';

let last: Promise<unknown> = Promise.resolve();

/** Queues an operation on the recent runs behind all earlier ones, so that a read sees the preceding writes. */
export function withRecent<Value>(work: (recent: typeof RecentRuns) => Promise<Value>): Promise<Value> {
  const done = last.then(async () => work(await lazyImport(() => import('./recent-runs.ts'))));
  last = done.catch(() => {});
  return done;
}

/** The stored runs, the newest first; empty if the browser refuses storage. */
export async function recentRuns(simulator: Simulator): Promise<readonly RecentRun[]> {
  try {
    return await withRecent((recent) => recent.recentRuns(simulator));
  } catch {
    return [];
  }
}

/** Completes a stored run by loading its large scenarios, which are stored separately; null if one is missing. */
export async function completedRun(run: KeptRun): Promise<KeptRun | null> {
  return run.scenarioKeys ? withRecent((recent) => recent.withStoredScenarios(run)).catch(() => null) : run;
}

import { useEffect } from 'react';
import { useStore } from 'zustand';
import type { BranchId, RunId } from '../../../workers/service/contract.ts';
import type { Session } from './types.ts';

/** The interval at which the query is repeated while the run is being computed (ms). */
const INTERVAL = 1000;

/**
 * Keeps a query on the current branch up to date. Calls `ask` at once, whenever the worker has computed more events (at
 * most once a second), and as soon as the branch is complete.
 * @param ask must be memoised; resolves to a callback that applies the answer, which is skipped if the answer is stale
 */
export function useWhileComputed({ store }: Session, ask: (run: RunId, branch: BranchId) => Promise<() => void>): void {
  const run = useStore(store, (state) => state.info.run);
  const branch = useStore(store, (state) => state.branch);
  const isComplete = useStore(store, ({ index }) => index !== null && !index.computing);
  useEffect(() => {
    let wanted = true;
    let known: number | undefined;
    let timer: ReturnType<typeof setTimeout> | undefined;
    const update = async (): Promise<void> => {
      const index = store.getState().index;
      const events = index?.branch === branch ? index.events : -1;
      if (events !== known) {
        // If the worker has died, the session tells the user, so the error is ignored here.
        const take = await ask(run, branch).catch(() => null);
        if (!wanted) return;
        known = events;
        take?.();
      }
      timer = setTimeout(() => void update(), INTERVAL);
    };
    void update();
    return () => {
      wanted = false;
      clearTimeout(timer);
    };
  }, [store, run, branch, ask, isComplete]);
}

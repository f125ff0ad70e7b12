import { useStore } from 'zustand';
import type { RunOnPage } from '../../run/state/runs.ts';
import type { SessionState } from '../../run/state/types.ts';

/** A value from the state of each run on the page. There are at most two, so the number of hooks is fixed. */
export function useInEachRun<Value>(runs: readonly RunOnPage[], select: (state: SessionState) => Value): Value[] {
  const values = [useStore(runs[0]!.session.store, select), useStore(runs.at(-1)!.session.store, select)];
  return values.slice(0, runs.length);
}

import { createContext, use, useMemo } from 'react';
import type { Session } from './types.ts';

/** A shown run, and its label in a side-by-side comparison; `letter` is null for a single run. */
export type RunOnPage = { readonly session: Session; readonly letter: 'A' | 'B' | null };

/** The two runs of a side-by-side comparison; empty while a single run is shown. */
export const RunsContext = createContext<readonly RunOnPage[]>([]);

/** All runs on the page, in their order: this one alone, or the two that are compared. */
export function useRuns(session: Session): readonly RunOnPage[] {
  const runs = use(RunsContext);
  // The list is memoised, because a new one at every render would rerun the effects that depend on it.
  return useMemo(() => (runs.length > 0 ? runs : [{ session, letter: null }]), [runs, session]);
}

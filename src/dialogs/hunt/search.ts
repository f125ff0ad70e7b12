/** Shared by the searches for violations: the pool of workers, and a way to open the counterexample. */
import { use, useEffect, useRef, useState } from 'react';
import type { Counterexample, Problem } from '../../../workers/service/contract.ts';
import { OpenRequestContext } from '../open/OpenFile.tsx';
import type { WorkerPool } from '../../run/worker/pool.ts';
import { createSearch, type Search } from '../../run/worker/search.ts';

type Searching = { readonly phase: string; readonly problem: Problem | null };

type SearchControl<State> = {
  readonly state: State | null;
  readonly start: (first: State, search: (pool: WorkerPool, tell: (state: State) => void) => Promise<void>) => void;
  readonly stop: () => void;
  /** Stops the search, and forgets its result. */
  readonly clear: () => void;
};

/** A search on the pool of workers, which is stopped when the component unmounts. */
export function useSearch<State extends Searching>(): SearchControl<State> {
  const [state, setState] = useState<State | null>(null);
  const current = useRef<Search>(null);
  const stop = (): void => current.current?.stop();
  useEffect(() => stop, []);
  const onEnd = (problem: Problem | null): void => {
    current.current = null;
    setState((before) => before && { ...before, phase: 'over', ...(problem && { problem }) });
  };
  return {
    state,
    start(first, work) {
      stop();
      const search = createSearch('hunt.failed', onEnd);
      current.current = search;
      setState(first);
      void search.run(async ({ pool }) => work(pool, (now) => current.current === search && setState(now)));
    },
    stop,
    clear() {
      stop();
      setState(null);
    },
  };
}

/** Opens a counterexample, by a share link if it fits into one, so that the URL can be shared at once. */
export function useOpener(close: () => void): (found: Counterexample | null) => void {
  const openRequest = use(OpenRequestContext);
  return (found) => {
    if (!found) return;
    close();
    if (found.link !== null) location.hash = found.link;
    else {
      void openRequest({
        name: `${found.recording.scenario.id}.recording.json`,
        bytes: new TextEncoder().encode(JSON.stringify(found.recording)),
      });
    }
  };
}

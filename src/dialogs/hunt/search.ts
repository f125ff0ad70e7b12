/** Shared by the searches for violations: a dedicated worker, and a way to open the counterexample. */
import { use, useEffect, useRef, useState } from 'react';
import type { Counterexample, Problem, Simulator } from '../../../workers/service/contract.ts';
import { OpenRequestContext } from '../open/OpenFile.tsx';
import { connectToWorker, isCodeStopped } from '../../run/worker/client.ts';
import { startWorker } from '../../run/worker/start-worker.ts';

type Searching = { readonly phase: string; readonly problem: Problem | null };

type SearchControl<State> = {
  readonly state: State | null;
  readonly start: (first: State, search: (simulator: Simulator, tell: (state: State) => void) => Promise<void>) => void;
  readonly stop: () => void;
};

/** A search in a dedicated worker, which is terminated when the component unmounts. */
export function useSearch<State extends Searching>(): SearchControl<State> {
  const [state, setState] = useState<State | null>(null);
  const end = useRef<() => void>(() => {});
  useEffect(() => () => end.current(), []);
  return {
    state,
    start(first, search) {
      end.current();
      const client = connectToWorker(() => startWorker('search'));
      let over = false;
      end.current = () => {
        if (over) return;
        over = true;
        client.close();
      };
      setState(first);
      const tell = (now: State): void => {
        if (!over) setState(now);
      };
      search(client.simulator, tell).then(
        () => end.current(),
        (error: unknown) => {
          const problem = { key: isCodeStopped(error) ? 'code.stopped' : 'open.failed', args: {} };
          setState((before) => before && { ...before, phase: 'over', problem });
        },
      );
    },
    stop() {
      end.current();
      setState((before) => before && { ...before, phase: 'over' });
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

/** Parses a whole number; null for any other text. */
export function parseWholeNumber(text: string): number | null {
  return /^\d{1,15}$/.test(text.trim()) ? Number(text) : null;
}

import { useEffect, useState } from 'react';
import { useStore } from 'zustand';
import type { Session } from './types.ts';

/**
 * Calls the async function `ask`, and returns its latest result; undefined while waiting. A failure is shown to the
 * user, and the call is repeated after a restart of the worker.
 * @param ask must be memoised with `useCallback`: it is called again whenever its identity changes
 */
export function useAsync<Value>({ store }: Session, ask: () => Promise<Value>, waits = false): Value | undefined {
  const [answer, setAnswer] = useState<{ readonly ask: typeof ask; readonly value: Value }>();
  const isStopped = useStore(store, (state) => state.stoppedAt !== null);
  useEffect(() => {
    if (isStopped || waits) return undefined;
    let left = false;
    ask().then(
      (value) => left || setAnswer({ ask, value }),
      (error: unknown) => {
        const reason = error instanceof Error ? error.message : String(error);
        if (!left) store.setState({ problem: { key: 'app.no-answer', args: { reason } } });
      },
    );
    return () => {
      left = true;
    };
  }, [store, ask, isStopped, waits]);
  return answer?.ask === ask ? answer.value : undefined;
}

/** Like `useAsync`, for long work about the current branch: while a slider is held, it waits for the last value. */
export function useAsyncAtRest<Value>(session: Session, ask: () => Promise<Value>): Value | undefined {
  const isSliding = useStore(session.store, (state) => state.isSliding === true);
  return useAsync(session, ask, isSliding);
}

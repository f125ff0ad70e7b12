import { useEffect, useState } from 'react';
import { useStore } from 'zustand';
import type { Session } from './types.ts';

/**
 * Calls the async function `ask`, and returns its latest result; undefined while waiting. A failure is shown as the
 * run's problem, and the call is repeated after a restart of the worker.
 * @param ask is called again whenever it is another function, so it comes from `useCallback`
 */
export function useAnswer<Value>({ store }: Session, ask: () => Promise<Value>): Value | undefined {
  const [answer, setAnswer] = useState<{ readonly ask: typeof ask; readonly value: Value }>();
  const isStopped = useStore(store, (state) => state.stoppedAt !== null);
  useEffect(() => {
    if (isStopped) return undefined;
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
  }, [store, ask, isStopped]);
  return answer?.ask === ask ? answer.value : undefined;
}

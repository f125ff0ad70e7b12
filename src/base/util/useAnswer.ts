import { useEffect, useState } from 'react';

/**
 * The answer to the latest question; undefined until then, and after a failure: a dead worker is told of elsewhere.
 * @param ask is called again whenever it is another function, so it comes from `useCallback`
 */
export function useAnswer<Value>(ask: () => Promise<Value>): Value | undefined {
  const [answer, setAnswer] = useState<{ readonly ask: typeof ask; readonly value: Value }>();
  useEffect(() => {
    let left = false;
    ask().then(
      (value) => left || setAnswer({ ask, value }),
      () => {},
    );
    return () => {
      left = true;
    };
  }, [ask]);
  return answer?.ask === ask ? answer.value : undefined;
}

import { use, useCallback, useSyncExternalStore } from 'react';
import { CompareContext } from './compare-context.ts';
import type { OpenSession } from './session.ts';

/** The side-by-side runs that the user's latest action has changed. */
export function useActedIn(): readonly OpenSession[] {
  const { pair } = use(CompareContext);
  const subscribe = useCallback(
    (changed: () => void) => {
      const stops = pair ? [pair, ...pair.runs].map(({ store }) => store.subscribe(changed)) : [];
      return () => stops.forEach((stop) => stop());
    },
    [pair],
  );
  const list = () => pair?.actedIn() ?? [];
  // The list is new each time, so React compares the sessions' numbers instead.
  useSyncExternalStore(subscribe, () => String(list().map(({ number }) => number)));
  return list();
}

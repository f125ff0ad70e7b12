import { useEffect, type ReactNode } from 'react';
import { useStore } from 'zustand';
import type { Pair } from '../../run/session/pair.ts';
import { RunLabel } from '../settings/RunLabel.tsx';

/** Buttons that choose which of two runs is on the stage. A key step of one run also switches to that run. */
export function RunSwitch({ pair }: { readonly pair: Pair }): ReactNode {
  const focused = useStore(pair.store, (state) => state.focused);
  useEffect(() => {
    const stops = pair.runs.map((run) =>
      run.store.subscribe(({ litStep }, before) => litStep?.run && litStep !== before.litStep && pair.focus(run)),
    );
    return () => stops.forEach((stop) => stop());
  }, [pair]);
  return (
    <div className={focused === pair.runs[0] ? 'runswitch first' : 'runswitch second'}>
      {pair.runs.map((run) => (
        <button key={run.number} type="button" aria-pressed={run === focused} onClick={() => pair.focus(run)}>
          <RunLabel session={run} />
        </button>
      ))}
    </div>
  );
}

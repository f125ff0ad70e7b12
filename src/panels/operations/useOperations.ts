import { useCallback, useState } from 'react';
import { useStore } from 'zustand';
import type { BranchId, OperationHistory, RunId } from '../../../workers/service/contract.ts';
import type { Session } from '../../run/state/types.ts';
import { useWhileComputed } from '../../run/state/useWhileComputed.ts';

/** The clients' operations in the computed part of the current branch; null while loading. */
export function useOperations(session: Session): OperationHistory | null {
  const { simulator, store } = session;
  const current = useStore(store, (state) => state.branch);
  const [loaded, setLoaded] = useState<{ readonly branch: number; readonly history: OperationHistory } | null>(null);
  const ask = useCallback(
    async (run: RunId, branch: BranchId) => {
      const history = await simulator.operations(run, branch);
      return () => setLoaded({ branch, history });
    },
    [simulator],
  );
  useWhileComputed(session, ask);
  return loaded?.branch === current ? loaded.history : null;
}

import { useMemo } from 'react';
import { useStore } from 'zustand';
import type { RunBranch } from '../../../workers/service/contract.ts';
import type { Session } from './types.ts';

/** The run and branch that a session shows. The object stays the same until one of them changes. */
export function useRunBranch({ store }: Session): RunBranch {
  const run = useStore(store, ({ info }) => info.run);
  const branch = useStore(store, (state) => state.branch);
  return useMemo(() => ({ run, branch }), [run, branch]);
}

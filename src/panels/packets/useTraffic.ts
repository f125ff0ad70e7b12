import { useCallback, useEffect, useState } from 'react';
import type { BranchId, PacketList, Problem, RunId } from '../../../workers/service/contract.ts';
import { delayWork } from '../../base/util/pending-work.ts';
import type { Session } from '../../run/state/types.ts';
import { useWhileComputed } from '../../run/state/useWhileComputed.ts';
import { fieldsOf } from './columns.ts';

type Loaded = { readonly list: PacketList | null; readonly problem: Problem | null };

/** Debounce time of the filter, since each query scans all packets (ms). */
const PAUSE = 150;

function useWhenPaused(typed: string): string {
  const [settled, setSettled] = useState(typed);
  useEffect(() => delayWork(() => setSettled(typed), PAUSE), [typed]);
  return settled;
}

/** The packets that match a filter, from row `first` on. An invalid filter keeps the last list. */
export function useTraffic(session: Session, typed: string, first: number, columns: readonly string[]): Loaded {
  const { simulator, store } = session;
  const filter = useWhenPaused(typed);
  const fields = fieldsOf(columns).join(' ');
  const [loaded, setLoaded] = useState<Loaded>({ list: null, problem: null });
  const ask = useCallback(
    async (run: RunId, branch: BranchId) => {
      const result = await simulator.packets(run, branch, filter, first, fields === '' ? [] : fields.split(' '));
      return () => {
        if (!result.ok) return setLoaded((before) => ({ ...before, problem: result.problem }));
        setLoaded({ list: result.value, problem: null });
        const { filter: now } = store.getState();
        if (now?.text === filter) {
          store.setState({ filter: { text: filter, packets: result.value.packets && new Set(result.value.packets) } });
        }
      };
    },
    [simulator, store, filter, first, fields],
  );
  useWhileComputed(session, ask);
  return filter === typed ? loaded : { ...loaded, problem: null };
}

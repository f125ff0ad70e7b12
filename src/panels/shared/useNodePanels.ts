import { useEffect, useState } from 'react';
import type { NodePanel } from '../../../workers/core/model/presentation/chart.ts';
import type { NodeId } from '../../../workers/core/model/topology.ts';
import type { Measures } from '../../../workers/service/contract.ts';
import { measuresOf } from '../../run/state/measures.ts';
import type { Session } from '../../run/state/types.ts';

/** Each node costs a request to the worker. */
const ASKED_MAX = 20;

async function readPanels(session: Session, { branch, event, panels = [] }: Measures, nodes?: readonly NodeId[]) {
  const { simulator, store, player } = session;
  const all = player.frame()?.nodes ?? [];
  const found: NodePanel[] = [];
  for (const node of nodes ?? all.slice(0, ASKED_MAX).map(({ spec }) => spec.id)) {
    for (const { process } of all.find(({ spec }) => spec.id === node)?.processes.toReversed() ?? []) {
      // oxlint-disable-next-line no-await-in-loop -- each request takes over the world that the last one has left
      const inspected = await simulator.inspect(store.getState().info.run, branch, event, node, process);
      found.push(...(inspected?.panels ?? []).map((panel) => ({ node, panel })));
    }
    found.push(...panels.filter((each) => each.node === node));
  }
  return found;
}

/** The inspector's panels of some nodes, or of all. They follow the playhead at the pace of the metrics. */
export function useNodePanels(session: Session, nodes?: readonly NodeId[]): readonly NodePanel[] {
  const [panels, setPanels] = useState<readonly NodePanel[]>([]);
  useEffect(() => {
    const { subscribe, current } = measuresOf(session);
    let [isBusy, isFollowing] = [false, true];
    const update = async (): Promise<void> => {
      const measures = current();
      if (isBusy || !measures) return;
      isBusy = true;
      // If the worker has died, the session tells the user, so the error is ignored here.
      const read = await readPanels(session, measures, nodes).catch(() => []);
      isBusy = false;
      if (!isFollowing) return;
      setPanels(read);
      if (current() !== measures) await update();
    };
    const stop = subscribe(() => void update());
    void update();
    return () => {
      isFollowing = false;
      stop();
    };
  }, [session, nodes]);
  return panels;
}

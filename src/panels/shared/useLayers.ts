import { useStore } from 'zustand';
import { layersOf } from '../../../workers/core/model/presentation/layers.ts';
import { useRuns } from '../../run/state/runs.ts';
import type { Session } from '../../run/state/types.ts';

export type Layers = {
  /** The layers, the highest first. */
  readonly all: readonly string[];
  readonly shown: readonly string[];
  /** Shows or hides a layer in all runs on the page. In each run one layer stays. */
  readonly toggle: (layer: string) => void;
};

/** The layers of a run, and which of them are shown. */
export function useLayers(session: Session): Layers {
  const runs = useRuns(session);
  const all = layersOf(useStore(session.store, ({ info }) => info.scenario));
  const hidden = useStore(session.store, (state) => state.hidden) ?? [];
  const toggle = (layer: string): void => {
    for (const run of runs) setShown(run.session, layer, hidden.includes(layer));
  };
  return { all, shown: all.filter((layer) => !hidden.includes(layer)), toggle };
}

function setShown({ store }: Session, layer: string, isShown: boolean): void {
  const { info, hidden: before = [] } = store.getState();
  const all = layersOf(info.scenario);
  const hidden = all.filter((each) => (each === layer ? !isShown : before.includes(each)));
  if (hidden.length < all.length) store.setState({ hidden });
}

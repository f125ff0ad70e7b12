import { useStore } from 'zustand';
import type { Session } from '../run/state/types.ts';

/** Whether somebody draws here: on a sheet of his own, or with the tool that adds to any network. */
export function useIsSheet({ store }: Session): boolean {
  return useStore(store, ({ info, tool }) => info.scenario.runs !== undefined || tool === 'add');
}

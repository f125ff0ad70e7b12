import type { State } from './state.ts';

/** A router's state in each of its areas. Only an area border router has more than one. */
export function areaStatesOf(state: State): readonly State[] {
  return state.beyond ? [state, ...state.beyond] : [state];
}

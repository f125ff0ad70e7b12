import type { Session, SessionState } from '../../run/state/types.ts';
import { nextBranch } from '../../run/state/branches.ts';
import { standsAtOpening } from '../../run/state/opening.ts';
import { forgetFirstRoute } from '../../run/persistence/route.ts';

function wantsDetails({ selection, drawer, tool, asked, lesson }: SessionState): boolean {
  return selection !== null || drawer !== 'closed' || tool === 'add' || Boolean(asked ?? lesson);
}

/** Whether the user has just chosen a request to follow. The playhead's jump to it does not count as stepping. */
function followsUnit({ following, branches }: SessionState): boolean {
  return Boolean(following?.unit) && following?.since === nextBranch(branches);
}

/**
 * The first screen starts in calm mode, with few controls. The others appear for good when the user selects, steps or
 * opens the drawer, but not after a cut or a key step. In any scenario, the first step reveals the details.
 * @returns a function that stops watching
 */
export function showDetailsOnDemand({ store, player }: Session): () => void {
  let paused: { readonly branch: number | undefined; readonly event: number } | null = null;
  const check = (): void => {
    const state = store.getState();
    if (!state.calm) forgetFirstRoute();
    if (!state.calm && !state.asksOnly) return;
    const before = paused;
    paused =
      state.playing || state.isPassing || !player.frame()
        ? null
        : { branch: player.chunk()?.branch, event: player.playhead.event };
    const hasStepped = before !== null && before.branch === paused?.branch && before.event !== paused?.event;
    const arrives = before?.event === -1 && standsAtOpening({ store, player });
    if (hasStepped && !arrives && !followsUnit(state)) store.setState({ calm: false, asksOnly: false });
    else if (state.calm && wantsDetails(state)) store.setState({ calm: false });
  };
  const stops = [store.subscribe(check), player.onFrame(check)];
  check();
  return () => stops.forEach((stop) => stop());
}

import type { Violation } from '../../../workers/core/model/invariant.ts';
import { isStacked } from './drawer-pages.ts';
import type { Session } from '../../run/state/types.ts';

/**
 * Asks why the step in the caption happened, which events of hidden layers may have followed; or goes to where
 * something went wrong or was lost, and asks why that is so. Where protocols stand on each other, the way to the cause
 * is drawn through them, too, unless the space–time diagram is open and shows it.
 */
export function askWhy(session: Session, violation: Violation | null = null): void {
  const { player, store } = session;
  const now = player.playhead.event;
  const event = (violation ?? player.loadedStep(now + 1, -1)?.event)?.event ?? now;
  if (event < 0) return;
  player.pause();
  if (violation) player.seekEvent(event);
  const turnsDrawer = isStacked(session) && store.getState().drawer !== 'spacetime';
  store.setState({
    selection: null,
    asked: { event, ...(violation && { violation }) },
    ...(turnsDrawer && { drawer: 'layers' }),
  });
}

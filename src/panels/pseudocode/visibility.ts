import { useStore } from 'zustand';
import { usePreference } from '../../base/preferences/preferences.ts';
import { appearanceOf } from '../../base/protocols/appearance.ts';
import { useMedia } from '../../base/ui/useMedia.ts';
import type { Session } from '../../run/state/types.ts';
import { mappable } from '../../stage/layout/mappable.ts';

/** The media query for windows in which the panel leaves enough of the stage. Two runs need the height too. */
export function roomFor({ store }: Session): string {
  return `(min-width: 1200px)${store.getState().info.scenario.opening.beside ? ' and (min-height: 760px)' : ''}`;
}

/** The protocol that a run is about, if that protocol has pseudocode. */
export function algorithmOf({ store }: Session): string | null {
  const { processes } = store.getState().info.scenario;
  const subject = processes.findLast(({ protocol }) => !appearanceOf(protocol)?.workload)?.protocol;
  return subject !== undefined && appearanceOf(subject)?.pseudocode ? subject : null;
}

/** Without a preference, the first step opens the pseudocode, except beside a drawing or a lesson. Beside a map only a key step does. */
export function isPseudocodeOpen(session: Session, chosen: boolean | null, hasRoom: boolean): boolean {
  if (algorithmOf(session) === null) return false;
  const { info, lesson, asksOnly, hasKeyStepped = false, showsKeyStep, keyStep, keySteps } = session.store.getState();
  // The answer needs the whole column, and in a low window so do the key steps.
  if (showsKeyStep && keyStep === keySteps?.steps.length) return chosen ?? false;
  const opensByKeyStep = hasKeyStepped && matchMedia('(min-height: 800px)').matches;
  const opensByStep = !asksOnly && mappable(info.scenario.topology.nodes) === null;
  return chosen ?? (hasRoom && !lesson && !info.scenario.runs && (opensByKeyStep || opensByStep));
}

export function useIsPseudocodeOpen(session: Session): boolean {
  const chosen = usePreference('pseudocode');
  const hasRoom = useMedia(roomFor(session));
  return useStore(session.store, () => isPseudocodeOpen(session, chosen, hasRoom));
}

import { preferences, setPreference } from '../../base/preferences/preferences.ts';
import { PHONE } from '../../base/ui/useMedia.ts';
import type { Session } from '../../run/state/types.ts';
import { algorithmOf, isPseudocodeOpen, roomFor } from './visibility.ts';

/** A selection and an answer to "Why?" cover the pseudocode, so both are closed. */
export function showPseudocode(session: Session): void {
  session.select(null);
  session.store.setState({ asked: null });
  if (matchMedia(PHONE).matches) session.store.setState({ drawer: 'pseudocode' });
  else setPreference('pseudocode', true);
}

export function togglePseudocode(session: Session): void {
  if (algorithmOf(session) === null) return;
  const { selection, asked } = session.store.getState();
  const isOpen = isPseudocodeOpen(session, preferences.getState().pseudocode, matchMedia(roomFor(session)).matches);
  if (isOpen && !selection && !asked && !matchMedia(PHONE).matches) setPreference('pseudocode', false);
  else showPseudocode(session);
}

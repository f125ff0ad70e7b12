import { type ReactNode } from 'react';
import { useStore } from 'zustand';
import { lazyComponent } from '../../base/ui/lazy-component.tsx';
import { PHONE, useMedia } from '../../base/ui/useMedia.ts';
import type { Session } from '../../run/state/types.ts';
import { showsDetails } from '../../run/state/details.ts';

/** The drawer's panels load lazily, since the first screen is shown before anybody opens the drawer. */
const panels = () => import('./DrawerPanels.tsx');
const empty = (): ReactNode => <div className="drawer" />;
const DesktopDrawer = lazyComponent(panels, 'DesktopDrawer', empty);
const PhonePanel = lazyComponent(panels, 'PhonePanel', empty);
/** Loads the stage's tables on first use (key T). */
export const StageTable = lazyComponent(() => import('./StageTables.tsx'), 'StageTables');

/**
 * The drawer below the caption: events, packets, branches, checks, metrics. On a phone it is always there, below
 * the answer and with the inspector as a tab, except in calm mode.
 */
export function Drawer({ session }: { readonly session: Session }): ReactNode {
  const phone = useMedia(PHONE);
  const isOpen = useStore(session.store, showsDetails);
  const calm = useStore(session.store, (state) => state.calm);
  if ((calm || !phone) && !isOpen) return null;
  return phone ? <PhonePanel session={session} /> : <DesktopDrawer session={session} />;
}

import { type ReactNode } from 'react';
import { useStore } from 'zustand';
import { useText } from '../../base/i18n/text.ts';
import { Icon } from '../../base/ui/icons.tsx';
import { lazyComponent } from '../../base/ui/lazy-component.tsx';
import { PHONE, useMedia } from '../../base/ui/useMedia.ts';
import type { Session } from '../../run/state/types.ts';
import { firstPage } from '../shared/drawer-pages.ts';

/** The drawer's panels load lazily, since the first screen is shown before anybody opens the drawer. */
const panels = () => import('./DrawerPanels.tsx');
const empty = (): ReactNode => <div className="drawer" />;
const DesktopDrawer = lazyComponent(panels, 'DesktopDrawer', empty);
const PhonePanel = lazyComponent(panels, 'PhonePanel', empty);
/** Loads the stage's tables on first use (key T). */
export const StageTable = lazyComponent(() => import('./StageTables.tsx'), 'StageTables');

/**
 * The drawer below the caption: events, packets, branches, checks, metrics. On a phone it is always open, with the
 * inspector as a tab, except in calm mode.
 */
export function Drawer({ session }: { readonly session: Session }): ReactNode {
  const phone = useMedia(PHONE);
  const open = useStore(session.store, (state) => state.drawer);
  const calm = useStore(session.store, (state) => state.calm);
  if ((calm || !phone) && open === 'closed') return null;
  return phone ? <PhonePanel session={session} /> : <DesktopDrawer session={session} />;
}

/** The button at the lower right of the stage that opens the drawer at its first page. */
export function DrawerOpener({ session }: { readonly session: Session }): ReactNode {
  const text = useText();
  const closed = useStore(session.store, (state) => state.drawer === 'closed');
  const calm = useStore(session.store, (state) => state.calm);
  if (!closed) return null;
  const page = firstPage(session);
  const name = text(calm ? 'drawer.details' : page === 'charts' ? 'drawer.name.metrics' : 'drawer.name.timeline');
  return (
    <button
      type="button"
      className={calm ? 'opener' : 'opener only-desk'}
      title={`${name} (S)`}
      onClick={() => session.store.setState({ drawer: page })}
    >
      {name}
      <Icon name="up" size={14} />
    </button>
  );
}

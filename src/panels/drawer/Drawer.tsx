import { type ReactNode } from 'react';
import { useStore } from 'zustand';
import { useText } from '../../base/i18n/text.ts';
import { Icon } from '../../base/ui/icons.tsx';
import { lazyComponent } from '../../base/ui/lazy-component.tsx';
import { PHONE, useMedia } from '../../base/ui/useMedia.ts';
import type { Session } from '../../run/state/types.ts';
import { firstPage } from '../shared/drawer-pages.ts';

// The first screen is shown before anybody opens the drawer.
/** Drawings in it are made once, so their words have to be there. */
const panels = () => import('./DrawerPanels.tsx');
const empty = (): ReactNode => <div className="drawer" />;
const DesktopDrawer = lazyComponent(panels, (module) => module.DesktopDrawer, empty);
const PhonePanel = lazyComponent(panels, (module) => module.PhonePanel, empty);

/**
 * Lists below the caption: events, packets, branches, checks, numbers. On a phone always there, with the inspector as a
 * tab, unless the screen is calm.
 */
export function Drawer({ session }: { readonly session: Session }): ReactNode {
  const phone = useMedia(PHONE);
  const open = useStore(session.store, (state) => state.drawer);
  const calm = useStore(session.store, (state) => state.calm);
  if ((calm || !phone) && open === 'closed') return null;
  return phone ? <PhonePanel session={session} /> : <DesktopDrawer session={session} />;
}

/** Opens the drawer at its first page; it stands on the stage, at the lower right. */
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

import { useCallback, useSyncExternalStore } from 'react';
import { PHONE, useMedia } from '../../base/ui/useMedia.ts';
import type { Session } from '../../run/state/types.ts';
import { searchIn } from '../../stage/scene/node-status.ts';
import type { DrawerPageEntry } from '../shared/drawer-pages.ts';
import { useLayers } from '../shared/useLayers.ts';

const files = import.meta.glob<DrawerPageEntry>('/src/panels/**/*.page.{ts,tsx}', {
  eager: true,
  import: 'drawerPage',
});
const drawerPages = Object.values(files).toSorted((a, b) => a.order - b.order);

/** The drawer's pages that apply to this run. */
export function useOfferedPages(session: Session): readonly DrawerPageEntry[] {
  const { shown: shownLayers } = useLayers(session);
  const isPhone = useMedia(PHONE);
  const follow = useCallback((changed: () => void) => session.player.onFrame(changed), [session]);
  const isSearching = useSyncExternalStore(follow, () => {
    const frame = session.player.frame();
    return frame !== null && searchIn(frame) !== null;
  });
  const circumstances = { session, info: session.store.getState().info, isPhone, shownLayers, isSearching };
  return drawerPages.filter(({ isOffered }) => isOffered?.(circumstances) ?? true);
}

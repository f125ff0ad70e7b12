import { lazyPanel, type DrawerPageEntry } from '../shared/drawer-pages.ts';

export const drawerPage: DrawerPageEntry = {
  id: 'packets',
  order: 140,
  // Of recorded traffic only traces have charts, and they have no packets.
  isOffered: ({ info }) => !info.isCapture || !info.charts,
  Body: lazyPanel('Traffic', () => import('./Traffic.tsx')),
};

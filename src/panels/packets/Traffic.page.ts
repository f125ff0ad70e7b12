import { lazyPanel, type DrawerPageEntry } from '../shared/drawer-pages.ts';

export const drawerPage: DrawerPageEntry = {
  id: 'packets',
  order: 140,
  // Traces have requests, and no packets.
  isOffered: ({ info }) => !info.isCapture || info.subject?.unit === 'packets',
  Body: lazyPanel('Traffic', () => import('./Traffic.tsx')),
};

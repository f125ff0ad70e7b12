import { lazyPanel, type DrawerPageEntry } from '../shared/drawer-pages.ts';

export const drawerPage: DrawerPageEntry = {
  id: 'packets',
  order: 140,
  Body: lazyPanel('Traffic', () => import('./Traffic.tsx')),
};

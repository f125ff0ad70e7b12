import { isStacked, lazyPanel, type DrawerPageEntry } from '../shared/drawer-pages.ts';

export const drawerPage: DrawerPageEntry = {
  id: 'layers',
  tab: 'timeline',
  order: 80,
  Body: lazyPanel('Layers', () => import('./Layers.tsx')),
  isOffered: ({ session }) => isStacked(session),
};

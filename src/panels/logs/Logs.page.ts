import { lazyPanel, type DrawerPageEntry } from '../shared/drawer-pages.ts';

export const drawerPage: DrawerPageEntry = {
  id: 'logs',
  tab: 'timeline',
  order: 70,
  Body: lazyPanel('Logs', () => import('./Logs.tsx')),
  isOffered: ({ info, shownLayers }) => shownLayers.some((layer) => info.logs?.includes(layer)),
};

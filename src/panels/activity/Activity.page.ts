import { lazyPanel, type DrawerPageEntry } from '../shared/drawer-pages.ts';

export const drawerPage: DrawerPageEntry = {
  id: 'activity',
  tab: 'timeline',
  order: 40,
  Body: lazyPanel('Activity', () => import('./Activity.tsx')),
  showsBothRuns: true,
  isOffered: ({ info }) => info.activity === true,
};

import { lazyPanel, type DrawerPageEntry } from '../shared/drawer-pages.ts';

export const drawerPage: DrawerPageEntry = {
  id: 'search',
  tab: 'timeline',
  order: 30,
  Body: lazyPanel('SearchStrip', () => import('../../stage/overlays/search/SearchStrip.tsx')),
  // A larger screen shows the search on the stage.
  isOffered: ({ isPhone, isSearching }) => isPhone && isSearching,
};

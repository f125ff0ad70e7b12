import { hasStreams, lazyPanel, type DrawerPageEntry } from '../shared/drawer-pages.ts';

export const drawerPage: DrawerPageEntry = {
  id: 'streams',
  tab: 'timeline',
  order: 50,
  Body: lazyPanel('Streams', () => import('./Streams.tsx')),
  isOffered: ({ session }) => hasStreams(session),
};

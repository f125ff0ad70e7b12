import { lazyPanel, type DrawerPageEntry } from '../shared/drawer-pages.ts';
import { algorithmOf } from './visibility.ts';

export const drawerPage: DrawerPageEntry = {
  id: 'pseudocode',
  tab: 'events',
  order: 130,
  Body: lazyPanel('PseudocodePage', () => import('./Pseudocode.tsx')),
  isOffered: ({ session, isPhone }) => isPhone && algorithmOf(session) !== null,
};

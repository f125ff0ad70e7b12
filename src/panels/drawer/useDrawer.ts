import { useState } from 'react';
import { useStore } from 'zustand';
import { useText } from '../../base/i18n/text.ts';
import type { Tab } from '../../base/ui/Tabs.tsx';
import { useRuns } from '../../run/state/runs.ts';
import type { Session } from '../../run/state/types.ts';
import { firstPage } from '../shared/drawer-pages.ts';
import { drawerPages, useOfferedPages, type Page, type TabId } from './pages.ts';
import { listedBranches } from '../../run/state/branches.ts';

type DrawerState = {
  readonly tabs: readonly Tab<TabId>[];
  readonly tab: TabId;
  /** The pages of the open tab, and the one that is shown. */
  readonly views: readonly Tab<Page>[];
  readonly page: Page;
  /** Opens a tab at the page at which it was left. */
  readonly openTab: (tab: TabId) => void;
  readonly openPage: (page: Page) => void;
};

export function useDrawer(session: Session): DrawerState {
  const text = useText();
  const offered = useOfferedPages(session);
  const pagesOf = (tab: TabId): readonly Page[] => offered.filter((id) => drawerPages[id].tab === tab);
  const tabIds = [...new Set(offered.map((id) => drawerPages[id].tab))];
  const open = useStore(session.store, (state) => state.drawer);
  const broken = useStore(session.store, (state) => state.index?.violations.length ?? 0);
  const branches = useStore(session.store, (state) => listedBranches(state.branches, state.branch).length);
  const isCompared = useRuns(session).length > 1;
  const [leftAt, setLeftAt] = useState<{ readonly [Id in TabId]?: Page }>({});
  // On a phone the drawer is open even if it is `closed`. A stored page may be one that this version lacks.
  const page = offered.find((id) => id === open) ?? (offered.includes('search') ? 'search' : firstPage(session));
  const { tab } = drawerPages[page];
  const openPage = (drawer: Page): void => session.store.setState({ drawer });
  const nameOf = (id: Page): string => {
    if (id === 'metrics') return text('drawer.overview');
    return text(id === 'charts' && isCompared ? 'drawer.compare' : `drawer.${id}`);
  };
  return {
    tabs: tabIds.map((id) => ({ id, name: text(`drawer.${id}`), count: id === 'checks' ? broken : 0 })),
    tab,
    views: pagesOf(tab).map((id) => ({
      id,
      name: nameOf(id),
      count: id === 'branches' && branches > 1 ? branches : 0,
    })),
    page,
    openTab(next) {
      setLeftAt({ ...leftAt, [tab]: page });
      if (next !== tab) openPage(pagesOf(next).find((id) => id === leftAt[next]) ?? pagesOf(next)[0]!);
    },
    openPage,
  };
}

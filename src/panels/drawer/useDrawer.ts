import { useState } from 'react';
import { useStore } from 'zustand';
import { useText } from '../../base/i18n/text.ts';
import type { DrawerPage, DrawerPageId } from '../../base/preferences/preferences.ts';
import type { Tab } from '../../base/ui/Tabs.tsx';
import { useRuns } from '../../run/state/runs.ts';
import type { Session } from '../../run/state/types.ts';
import { firstPage, type DrawerPageEntry } from '../shared/drawer-pages.ts';
import { useOfferedPages } from './pages.ts';
import { listedBranches } from './listed-branches.ts';
import { withoutPreviews } from '../../run/state/previews.ts';

type DrawerState = {
  readonly tabs: readonly Tab<DrawerPageId>[];
  readonly tab: DrawerPageId;
  /** The pages of the open tab, and the one that is shown. */
  readonly views: readonly Tab<DrawerPageId>[];
  readonly page: DrawerPageEntry;
  /** Opens a tab at its last viewed page. */
  readonly openTab: (tab: DrawerPageId) => void;
  readonly openPage: (page: DrawerPageId) => void;
};

const tabOf = ({ id, tab = id }: DrawerPageEntry): DrawerPageId => tab;

export function useDrawer(session: Session): DrawerState {
  const text = useText();
  const offered = useOfferedPages(session);
  const pagesOf = (tab: DrawerPageId): readonly DrawerPageId[] =>
    offered.filter((each) => tabOf(each) === tab).map(({ id }) => id);
  const tabIds = [...new Set(offered.map(tabOf))];
  const open = useStore(session.store, (state) => state.drawer);
  // Count the violated checks, not the violations, since only the first violations of each check are kept.
  const broken = useStore(session.store, ({ index }) => new Set(index?.violations.map((each) => each.invariant)).size);
  const branches = useStore(session.store, (state) => listedBranches(withoutPreviews(state), state.branch).length);
  const isCompared = useRuns(session).length > 1;
  const [leftAt, setLeftAt] = useState<{ readonly [Id in DrawerPageId]?: DrawerPageId }>({});
  // On a phone the drawer is open even if it is `closed`. A stored page may be one that this version lacks.
  const find = (wanted: DrawerPage) => offered.find(({ id }) => id === wanted);
  const page = find(open) ?? find('search') ?? find(firstPage(session)) ?? offered[0]!;
  const tab = tabOf(page);
  const openPage = (drawer: DrawerPageId): void => session.store.setState({ drawer });
  const nameOf = (id: DrawerPageId): string => {
    if (id === 'metrics') return text('drawer.overview');
    return text(id === 'charts' && isCompared ? 'drawer.compare' : `drawer.name.${id}`);
  };
  return {
    tabs: tabIds.map((id) => ({ id, name: text(`drawer.name.${id}`), count: id === 'checks' ? broken : 0 })),
    tab,
    views: pagesOf(tab).map((id) => ({
      id,
      name: nameOf(id),
      count: id === 'branches' && branches > 1 ? branches : 0,
    })),
    page,
    openTab(next) {
      setLeftAt({ ...leftAt, [tab]: page.id });
      if (next !== tab) openPage(pagesOf(next).find((id) => id === leftAt[next]) ?? pagesOf(next)[0]!);
    },
    openPage,
  };
}

/** The pages of the drawer, and the tabs that hold them. */
import { useCallback, useSyncExternalStore, type ComponentType } from 'react';
import type { RunInfo } from '../../../workers/service/contract.ts';
import type { IdsUnder } from '../../base/i18n/keys.ts';
import { appearanceOf } from '../../base/protocols/appearance.ts';
import { lazyComponent } from '../../base/ui/lazy-component.tsx';
import { PHONE, useMedia } from '../../base/ui/useMedia.ts';
import type { Session } from '../../run/state/types.ts';
import { searchIn } from '../../stage/scene/node-status.ts';
import { Moments } from '../moments/Moments.tsx';
import { Operations } from '../operations/Operations.tsx';
import { algorithmOf } from '../pseudocode/visibility.ts';
import { hasStreams, isStacked } from '../shared/drawer-pages.ts';
import { Legend } from '../spacetime/Legend.tsx';
import { Spacetime } from '../spacetime/Spacetime.tsx';
import { Branches } from './Branches.tsx';
import { Checks } from './Checks.tsx';
import { Events } from './Events.tsx';
import { Metrics } from './Metrics.tsx';
import { useLayers } from '../shared/useLayers.ts';

/** What decides whether a run has a page. */
type Circumstances = {
  readonly session: Session;
  readonly info: RunInfo;
  readonly isPhone: boolean;
  readonly shownLayers: readonly string[];
  /** A node is searching for shortest paths at the playhead. */
  readonly isSearching: boolean;
};

type Panel = ComponentType<{ readonly session: Session }>;

type PageEntry = {
  readonly tab: IdsUnder<'drawer.'>;
  readonly Body: Panel;
  /** Shown in the row of tabs. */
  readonly Legend?: Panel;
  /** With two runs side by side, the page shows both. */
  readonly showsBothRuns?: true;
  /** Default: every run has the page. */
  readonly isOffered?: (circumstances: Circumstances) => boolean;
};

export const Charts = lazyComponent(
  () => import('../charts/Charts.tsx'),
  (module) => module.Charts,
);

const lazyPanel = <Name extends string>(
  name: Name,
  load: () => Promise<{ readonly [key in NoInfer<Name>]: Panel }>,
): Panel => lazyComponent(load, (module): Panel => module[name]);

const definePages = <Id extends string>(table: { readonly [id in Id]: PageEntry }): {
  readonly [id in Id]: PageEntry;
} => table;

/** Tabs and pages appear in this order, and are named by the texts `drawer.ID`. A tab opens at its first offered page. */
export const drawerPages = definePages({
  metrics: { tab: 'metrics', Body: Metrics, showsBothRuns: true },
  charts: {
    tab: 'metrics',
    Body: Charts,
    Legend: lazyPanel('ChartLegend', () => import('../charts/ChartLegend.tsx')),
    showsBothRuns: true,
  },
  search: {
    tab: 'timeline',
    Body: lazyPanel('SearchStrip', () => import('../../stage/overlays/search/SearchStrip.tsx')),
    // A larger screen shows the search on the stage.
    isOffered: ({ isPhone, isSearching }) => isPhone && isSearching,
  },
  activity: {
    tab: 'timeline',
    Body: lazyPanel('Activity', () => import('../activity/Activity.tsx')),
    showsBothRuns: true,
    isOffered: ({ info }) => info.activity === true,
  },
  streams: {
    tab: 'timeline',
    Body: lazyPanel('Streams', () => import('../streams/Streams.tsx')),
    isOffered: ({ session }) => hasStreams(session),
  },
  spacetime: { tab: 'timeline', Body: Spacetime, Legend },
  logs: {
    tab: 'timeline',
    Body: lazyPanel('Logs', () => import('../logs/Logs.tsx')),
    isOffered: ({ info, shownLayers }) => shownLayers.some((layer) => info.logs?.includes(layer)),
  },
  layers: {
    tab: 'timeline',
    Body: lazyPanel('Layers', () => import('../why/Layers.tsx')),
    isOffered: ({ session }) => isStacked(session),
  },
  operations: { tab: 'timeline', Body: Operations, isOffered: ({ session }) => hasClients(session) },
  moments: { tab: 'timeline', Body: Moments },
  branches: { tab: 'timeline', Body: Branches },
  events: { tab: 'events', Body: Events },
  pseudocode: {
    tab: 'events',
    Body: lazyPanel('PseudocodePage', () => import('../pseudocode/Pseudocode.tsx')),
    isOffered: ({ session, isPhone }) => isPhone && algorithmOf(session) !== null,
  },
  packets: { tab: 'packets', Body: lazyPanel('Traffic', () => import('../packets/Traffic.tsx')) },
  checks: { tab: 'checks', Body: Checks },
});

export type Page = keyof typeof drawerPages;
export type TabId = PageEntry['tab'];

declare module '../../base/preferences/preferences.ts' {
  interface DrawerPages extends Readonly<Record<Page, true>> {}
}

/** Whether a protocol of the run has clients whose operations can be looked at. */
function hasClients(session: Session): boolean {
  const { processes } = session.store.getState().info.scenario;
  return processes.some(({ protocol }) => appearanceOf(protocol)?.notes?.['client.invoke'] !== undefined);
}

/** The pages that have something to show of this run. */
export function useOfferedPages(session: Session): readonly Page[] {
  const { shown: shownLayers } = useLayers(session);
  const isPhone = useMedia(PHONE);
  const follow = useCallback((changed: () => void) => session.player.onFrame(changed), [session]);
  const isSearching = useSyncExternalStore(follow, () => {
    const frame = session.player.frame();
    return frame !== null && searchIn(frame) !== null;
  });
  const circumstances = { session, info: session.store.getState().info, isPhone, shownLayers, isSearching };
  return (Object.keys(drawerPages) as Page[]).filter((page) => drawerPages[page].isOffered?.(circumstances) ?? true);
}

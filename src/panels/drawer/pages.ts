/** The pages of the drawer, and the five tabs that hold them. */
import { useCallback, useSyncExternalStore, type ComponentType } from 'react';
import { appearanceOf } from '../../base/protocols/appearance.ts';
import { lazyComponent } from '../../base/ui/lazy-component.tsx';
import { PHONE, useMedia } from '../../base/ui/useMedia.ts';
import type { Session, SessionState } from '../../run/state/types.ts';
import { searchIn } from '../../stage/scene/node-status.ts';
import { Moments } from '../moments/Moments.tsx';
import { Operations } from '../operations/Operations.tsx';
import { algorithmOf } from '../pseudocode/visibility.ts';
import { hasStreams, isStacked } from '../shared/drawer-pages.ts';
import { Spacetime } from '../spacetime/Spacetime.tsx';
import { Branches } from './Branches.tsx';
import { Checks } from './Checks.tsx';
import { Events } from './Events.tsx';
import { Metrics } from './Metrics.tsx';
import { useLayers } from '../shared/useLayers.ts';

export type Page = Exclude<SessionState['drawer'], 'closed'>;

export const tabIds = ['metrics', 'timeline', 'events', 'packets', 'checks'] as const;
export type TabId = (typeof tabIds)[number];

/** A tab opens at the first of its pages that the run has. */
const pagesOfTabs: { readonly [Id in TabId]: readonly Page[] } = {
  metrics: ['metrics', 'charts'],
  timeline: ['search', 'activity', 'streams', 'spacetime', 'logs', 'layers', 'operations', 'moments', 'branches'],
  events: ['events', 'pseudocode'],
  packets: ['packets'],
  checks: ['checks'],
};

export function tabOf(page: Page): TabId {
  return tabIds.find((tab) => pagesOfTabs[tab].includes(page))!;
}

export const Charts = lazyComponent(
  () => import('../charts/Charts.tsx'),
  (module) => module.Charts,
);

export const bodies: { readonly [Id in Page]: ComponentType<{ readonly session: Session }> } = {
  search: lazyComponent(
    () => import('../../stage/overlays/search/SearchStrip.tsx'),
    (module) => module.SearchStrip,
  ),
  activity: lazyComponent(
    () => import('../activity/Activity.tsx'),
    (module) => module.Activity,
  ),
  streams: lazyComponent(
    () => import('../streams/Streams.tsx'),
    (module) => module.Streams,
  ),
  layers: lazyComponent(
    () => import('../why/Layers.tsx'),
    (module) => module.Layers,
  ),
  logs: lazyComponent(
    () => import('../logs/Logs.tsx'),
    (module) => module.Logs,
  ),
  packets: lazyComponent(
    () => import('../packets/Traffic.tsx'),
    (module) => module.Traffic,
  ),
  pseudocode: lazyComponent(
    () => import('../pseudocode/Pseudocode.tsx'),
    (module) => module.PseudocodePage,
  ),
  charts: Charts,
  spacetime: Spacetime,
  moments: Moments,
  operations: Operations,
  events: Events,
  branches: Branches,
  checks: Checks,
  metrics: Metrics,
};

/** Whether a protocol of the run has clients whose operations can be looked at. */
function hasClients(session: Session): boolean {
  const { processes } = session.store.getState().info.scenario;
  return processes.some(({ protocol }) => appearanceOf(protocol)?.notes?.['client.invoke'] !== undefined);
}

/** @returns the pages of a tab that have something to show of this run, whatever happens in it */
export function usePages(session: Session): (tab: TabId) => readonly Page[] {
  const { shown } = useLayers(session);
  const phone = useMedia(PHONE);
  const follow = useCallback((changed: () => void) => session.player.onFrame(changed), [session]);
  const searches = useSyncExternalStore(follow, () => {
    const frame = session.player.frame();
    return frame !== null && searchIn(frame) !== null;
  });
  const { logs = [], activity = false } = session.store.getState().info;
  const absent: { readonly [Id in Page]?: boolean } = {
    // A larger screen shows the search on the stage.
    search: !phone || !searches,
    pseudocode: !phone || algorithmOf(session) === null,
    operations: !hasClients(session),
    activity: !activity,
    streams: !hasStreams(session),
    layers: !isStacked(session),
    logs: !shown.some((layer) => logs.includes(layer)),
  };
  return (tab) => pagesOfTabs[tab].filter((page) => absent[page] !== true);
}

import type { ComponentType } from 'react';
import type { RunInfo } from '../../../workers/service/contract.ts';
import type { IdsUnder } from '../../base/i18n/keys.ts';
import type { DrawerPageId } from '../../base/preferences/preferences.ts';
import { appearanceOf } from '../../base/protocols/appearance.ts';
import type { Session } from '../../run/state/types.ts';

// The text `drawer.name.ID` names a page or a tab, and makes its id known to the compiler.
declare module '../../base/preferences/preferences.ts' {
  interface DrawerPages extends Readonly<Record<IdsUnder<'drawer.name.'>, true>> {}
}

/** The facts that decide whether a drawer page applies to a run. */
type Circumstances = {
  readonly session: Session;
  readonly info: RunInfo;
  readonly isPhone: boolean;
  readonly shownLayers: readonly string[];
  /** A node is searching for shortest paths at the playhead. */
  readonly isSearching: boolean;
};

type Panel = ComponentType<{ readonly session: Session }>;

/** The type of the `drawerPage` export of a file `NAME.page.tsx` or `NAME.page.ts` under `src/panels/`. */
export type DrawerPageEntry = {
  readonly id: DrawerPageId;
  /** The tab in which the page is one of several views. Default: the page is a tab of its own. */
  readonly tab?: DrawerPageId;
  /** Tabs and views appear in ascending order. A tab opens at its first offered page. */
  readonly order: number;
  readonly Body: Panel;
  /** Shown in the row of tabs. */
  readonly Legend?: Panel;
  /** With two runs side by side, the page shows both. */
  readonly showsBothRuns?: true;
  /** Default: every run has the page. */
  readonly isOffered?: (circumstances: Circumstances) => boolean;
};

/** Whether the run is about a connection, whose bytes can be followed. */
export function hasStreams({ store }: Session): boolean {
  const { processes, topology } = store.getState().info.scenario;
  return topology.nodes.length === 2 && processes.every(({ protocol }) => appearanceOf(protocol)?.streams === true);
}

/** Whether the run has three or more protocols, so that a view by layers is worth having. */
export function isStacked({ store }: Session): boolean {
  return new Set(store.getState().info.scenario.processes.map(({ protocol }) => protocol)).size > 2;
}

/** The drawer's first page: activity, streams, or charts (also for two compared runs), or else the diagram. */
export function firstPage(session: Session): 'activity' | 'streams' | 'charts' | 'spacetime' {
  const { activity = false, charts = false, isCapture, scenario } = session.store.getState().info;
  if (isCapture && charts) return 'charts';
  if (activity && !scenario.processes.some(({ protocol }) => appearanceOf(protocol)?.opensAtCharts)) return 'activity';
  if (hasStreams(session)) return 'streams';
  return charts || scenario.opening.beside ? 'charts' : 'spacetime';
}

export function toggleDrawer(session: Session): void {
  session.store.setState(({ drawer }) => ({ drawer: drawer === 'closed' ? firstPage(session) : 'closed' }));
}

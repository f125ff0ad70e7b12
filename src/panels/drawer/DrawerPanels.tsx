import { Suspense, useCallback, useState, useSyncExternalStore, type ComponentProps, type ReactNode } from 'react';
import { useStore } from 'zustand';
import type { ChartFilter } from '../charts/chart-filter.ts';
import { NamesContext } from '../../base/i18n/names.ts';
import { sessionNames } from '../../run/state/session-names.ts';
import { useText } from '../../base/i18n/text.ts';
import { InspectorBody } from '../inspector/Inspector.tsx';
import { IconButton } from '../../base/ui/IconButton.tsx';
import { Tabs, type Tab } from '../../base/ui/Tabs.tsx';
import { lazyComponent } from '../../base/ui/lazy-component.tsx';
import { PHONE, useMedia } from '../../base/ui/useMedia.ts';
import { appearanceOf } from '../../base/protocols/appearance.ts';
import { useRuns } from '../../run/state/runs.ts';
import type { WhyQuestion, Selection, Session, SessionState } from '../../run/state/types.ts';
import { classes } from '../../stage/scene/classes.ts';
import { Operations } from '../operations/Operations.tsx';
import { Legend } from '../spacetime/Legend.tsx';
import { Spacetime } from '../spacetime/Spacetime.tsx';
import { searchIn } from '../../stage/scene/node-status.ts';
import { Branches } from './Branches.tsx';
import { Checks } from './Checks.tsx';
import { Events } from './Events.tsx';
import { Metrics } from './Metrics.tsx';
import { Moments } from '../moments/Moments.tsx';
import { firstPage, hasStreams, isStacked } from '../shared/drawer-pages.ts';
import { runtimeKey } from '../../base/i18n/keys.ts';
import './drawer.css';

// Charts bring scales of their own.
const ChartLegend = lazyComponent(
  () => import('../charts/ChartLegend.tsx'),
  (module) => module.ChartLegend,
);
const RunName = lazyComponent(
  () => import('../charts/RunName.tsx'),
  (module) => module.RunName,
);
const SearchStrip = lazyComponent(
  () => import('../../stage/overlays/search/SearchStrip.tsx'),
  (module) => module.SearchStrip,
);
const Logs = lazyComponent(
  () => import('../logs/Logs.tsx'),
  (module) => module.Logs,
);
const Activity = lazyComponent(
  () => import('../activity/Activity.tsx'),
  (module) => module.Activity,
);
const Layers = lazyComponent(
  () => import('../why/Layers.tsx'),
  (module) => module.Layers,
);
const Streams = lazyComponent(
  () => import('../streams/Streams.tsx'),
  (module) => module.Streams,
);
const Traffic = lazyComponent(
  () => import('../packets/Traffic.tsx'),
  (module) => module.Traffic,
);
const LazyCharts = lazyComponent(
  () => import('../charts/Charts.tsx'),
  (module) => module.Charts,
);

function Charts(props: ComponentProps<typeof LazyCharts>): ReactNode {
  return (
    <Suspense fallback={<div className="drawerpage" />}>
      <LazyCharts {...props} />
    </Suspense>
  );
}

/** On a phone there is no room for it on the stage. */
function SearchPage({ session }: { readonly session: Session }): ReactNode {
  return (
    <Suspense fallback={<div className="drawerpage" />}>
      <SearchStrip session={session} />
    </Suspense>
  );
}

function ActivityPage({ session }: { readonly session: Session }): ReactNode {
  return (
    <Suspense fallback={<div className="drawerpage" />}>
      <Activity session={session} />
    </Suspense>
  );
}

function LayersPage({ session }: { readonly session: Session }): ReactNode {
  return (
    <Suspense fallback={<div className="drawerpage" />}>
      <Layers session={session} />
    </Suspense>
  );
}

function StreamsPage({ session }: { readonly session: Session }): ReactNode {
  return (
    <Suspense fallback={<div className="drawerpage" />}>
      <Streams session={session} />
    </Suspense>
  );
}

function PacketsPage({ session }: { readonly session: Session }): ReactNode {
  return (
    <Suspense fallback={<div className="drawerpage" />}>
      <Traffic session={session} />
    </Suspense>
  );
}

function LogsPage({ session }: { readonly session: Session }): ReactNode {
  return (
    <Suspense fallback={<div className="drawerpage" />}>
      <Logs session={session} />
    </Suspense>
  );
}

type Page = Exclude<SessionState['drawer'], 'closed'>;

const pages: readonly Page[] = [
  'search',
  'activity',
  'streams',
  'charts',
  'layers',
  'spacetime',
  'logs',
  'moments',
  'operations',
  'events',
  'packets',
  'branches',
  'checks',
  'metrics',
];

const bodies: { readonly [Id in Page]: (props: { readonly session: Session }) => ReactNode } = {
  search: SearchPage,
  activity: ActivityPage,
  streams: StreamsPage,
  charts: Charts,
  layers: LayersPage,
  spacetime: Spacetime,
  logs: LogsPage,
  moments: Moments,
  operations: Operations,
  events: Events,
  packets: PacketsPage,
  branches: Branches,
  checks: Checks,
  metrics: Metrics,
};

/** Closed, or open on a phone for the first time: the first page. */
function pageOf(open: SessionState['drawer'], shown: readonly Page[]): Page {
  return shown.find((page) => page === open) ?? shown[0]!;
}

/** The pages that have something to show of this run, whatever happens in it. */
function usePages(session: Session): readonly Page[] {
  const phone = useMedia(PHONE);
  const follow = useCallback((changed: () => void) => session.player.onFrame(changed), [session]);
  const searches = useSyncExternalStore(follow, () => {
    const frame = session.player.frame();
    return frame !== null && searchIn(frame) !== null;
  });
  const { charts = false, scenario, logs = false, activity = false } = session.store.getState().info;
  const absent: { readonly [Id in Page]?: boolean } = {
    search: !phone || !searches,
    operations: !hasClients(session),
    activity: !activity,
    streams: !hasStreams(session),
    layers: !isStacked(session),
    logs: !logs,
  };
  const present = pages.filter((page) => absent[page] !== true);
  // What every run has does not come first, unless the scenario is about comparing it.
  return charts || scenario.opening.beside
    ? present
    : present.flatMap((page): readonly Page[] =>
        page === 'charts' ? [] : page === 'packets' ? [page, 'charts'] : [page],
      );
}

/** Whether a protocol of the run has clients whose operations can be looked at. */
function hasClients(session: Session): boolean {
  const { processes } = session.store.getState().info.scenario;
  return processes.some(({ protocol }) => appearanceOf(protocol)?.notes?.['client.invoke'] !== undefined);
}

function useTabs(session: Session, shown: readonly Page[]): readonly Tab<Page>[] {
  const text = useText();
  const broken = useStore(session.store, (state) => state.index?.violations.length ?? 0);
  const branches = useStore(session.store, (state) => state.branches.length);
  const counts: { readonly [Id in Page]?: number } = { checks: broken, branches: branches > 1 ? branches : 0 };
  const compared = useRuns(session).length > 1;
  return shown.map((id) => ({
    id,
    name: text(id === 'charts' && compared ? 'drawer.compare' : `drawer.${id}`),
    count: counts[id] ?? 0,
  }));
}

/** Of which of two runs the page is, where it is of one. */
function OfRun({ session, page }: { readonly session: Session; readonly page: Page }): ReactNode {
  const isOfOne = useRuns(session).length > 1 && page !== 'activity' && page !== 'charts' && page !== 'metrics';
  return isOfOne ? <RunName session={session} /> : null;
}

/** The drawer beside the stage, open at one of its pages. */
export function DesktopDrawer({ session }: { readonly session: Session }): ReactNode {
  const text = useText();
  const shown = usePages(session);
  const page = pageOf(
    useStore(session.store, (state) => state.drawer),
    shown,
  );
  const tabs = useTabs(session, shown);
  const Body = bodies[page];
  return (
    <section className="drawer" aria-label={text('drawer.title')}>
      <Tabs
        label={text('drawer.title')}
        tabs={tabs}
        selected={page}
        select={(drawer) => session.store.setState({ drawer })}
        className="tabs"
        tabClassName="tab"
        aside={
          <>
            {page === 'spacetime' ? <Legend session={session} /> : null}
            <Suspense>
              {page === 'charts' ? <ChartLegend session={session} /> : <OfRun session={session} page={page} />}
            </Suspense>
            <IconButton
              icon="down"
              name={text('drawer.close')}
              shortcut="S"
              onClick={() => session.store.setState({ drawer: 'closed' })}
            />
          </>
        }
      >
        <NamesContext value={sessionNames(session)}>
          <Body session={session} />
        </NamesContext>
      </Tabs>
    </section>
  );
}

/** A tab for charts: one of them by its id, or all that have none. */
type ChartPage = `chart ${string}`;

function isChartPage(id: string): id is ChartPage {
  return id.startsWith('chart ');
}

/** On a phone there is room for one chart at a time: those of this run that deserve it have a tab each. */
function useChartTabs(session: Session): readonly (Tab<ChartPage> & { readonly shown: ChartFilter })[] {
  const text = useText();
  const { chartTabs = [] } = session.store.getState().info;
  const whole = useRuns(session).length > 1 ? 'drawer.compare' : 'drawer.charts';
  return [
    ...chartTabs.map(({ chart, name }) => ({
      id: `chart ${chart}` as const,
      name: text(runtimeKey(name)),
      shown: { kind: 'one', id: chart } as const,
    })),
    {
      id: 'chart others',
      name: text(chartTabs.length === 0 ? whole : 'charts.others'),
      shown: { kind: 'others' } as const,
    },
  ];
}

/** On a phone the drawer is always there, and the inspector is a tab of it. */
export function PhonePanel({ session }: { readonly session: Session }): ReactNode {
  const text = useText();
  const shown = usePages(session);
  const tabs = useTabs(session, shown);
  const page = pageOf(
    useStore(session.store, (state) => state.drawer),
    shown,
  );
  const looked = useStore(session.store, (state) => state.asked ?? state.selection);
  // What has just been selected is what one wants to read about, until one turns to another tab.
  // A run that has charts is read in them, whatever its opening has selected.
  const [leftFor, setLeftFor] = useState<Selection | WhyQuestion | null>(
    firstPage(session) === 'charts' ? looked : null,
  );
  const inspector = looked ? [{ id: 'inspector' as const, name: text('inspector.title') }] : [];
  const charts = useChartTabs(session);
  const [chosen, setChart] = useState<ChartPage | null>(null);
  const chart = charts.find(({ id }) => id === chosen) ?? charts[0];
  const selected = looked && leftFor !== looked ? 'inspector' : page === 'charts' && chart ? chart.id : page;
  const all = tabs.flatMap((tab): readonly Tab<Page | ChartPage>[] => (tab.id === 'charts' ? charts : [tab]));
  const Body = bodies[page];
  const [tall, setTall] = useState(false);
  return (
    <section className={classes('drawer phonepanel', { tall })} aria-label={text('drawer.title')}>
      <Tabs
        label={text('drawer.title')}
        tabs={[...inspector, ...all]}
        selected={selected}
        select={(id) => {
          setLeftFor(id === 'inspector' ? null : looked);
          if (id === 'inspector') return;
          if (isChartPage(id)) setChart(id);
          session.store.setState({ drawer: isChartPage(id) ? 'charts' : id });
        }}
        className="seg"
        aside={
          <IconButton
            icon={tall ? 'down' : 'up'}
            name={text(tall ? 'drawer.lower' : 'drawer.taller')}
            onClick={() => setTall(!tall)}
          />
        }
      >
        <NamesContext value={sessionNames(session)}>
          {selected === 'inspector' ? (
            <section className="inspectorpage" aria-label={text('inspector.title')}>
              <InspectorBody session={session} />
            </section>
          ) : page === 'charts' ? (
            <Charts session={session} {...(chart && { shown: chart.shown })} />
          ) : (
            <>
              <Suspense>
                <OfRun session={session} page={page} />
              </Suspense>
              <Body session={session} />
            </>
          )}
        </NamesContext>
      </Tabs>
    </section>
  );
}

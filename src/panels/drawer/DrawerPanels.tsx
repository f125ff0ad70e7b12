import { useEffect, useRef, useState, type ReactNode } from 'react';
import { useStore } from 'zustand';
import { runtimeKey } from '../../base/i18n/keys.ts';
import { NamesContext } from '../../base/i18n/names.ts';
import { useText } from '../../base/i18n/text.ts';
import { IconButton } from '../../base/ui/IconButton.tsx';
import { Tabs, type Tab } from '../../base/ui/Tabs.tsx';
import { useRuns } from '../../run/state/runs.ts';
import { sessionNames } from '../../run/state/session-names.ts';
import type { Session, SessionState } from '../../run/state/types.ts';
import { classes } from '../../stage/scene/classes.ts';
import type { ChartFilter } from '../charts/chart-filter.ts';
import { Charts } from '../charts/Charts.page.ts';
import { InspectorBody } from '../inspector/Inspector.tsx';
import { RunLabel } from '../settings/RunLabel.tsx';
import { firstPage, type DrawerPageEntry } from '../shared/drawer-pages.ts';
import { ResizeHandle } from './ResizeHandle.tsx';
import { useDrawer } from './useDrawer.ts';
import { Views } from './Views.tsx';
import './drawer.css';

type Props = { readonly session: Session };

/** With two runs side by side: the name of the run that the page shows. */
function ShownRunName({ session, page }: Props & { readonly page: DrawerPageEntry }): ReactNode {
  const isOfOne = useRuns(session).length > 1 && !page.showsBothRuns;
  return isOfOne ? (
    <p className="runname">
      <RunLabel session={session} />
    </p>
  ) : null;
}

function Body({
  session,
  page,
  chart,
}: Props & { readonly page: DrawerPageEntry; readonly chart?: ChartFilter }): ReactNode {
  return page.id === 'charts' && chart ? <Charts session={session} shown={chart} /> : <page.Body session={session} />;
}

/** The drawer below the stage, open at one of its pages. */
export function DesktopDrawer({ session }: Props): ReactNode {
  const text = useText();
  const { tabs, tab, views, page, openTab, openPage } = useDrawer(session);
  const { Legend } = page;
  const aside = (
    <>
      {Legend ? <Legend session={session} /> : null}
      <ShownRunName session={session} page={page} />
      <Views views={views} selected={page.id} select={openPage} />
      <IconButton
        icon="down"
        name={text('drawer.close')}
        shortcut="S"
        onClick={() => session.store.setState({ drawer: 'closed' })}
      />
    </>
  );
  return (
    <section className="drawer" aria-label={text('drawer.title')}>
      <Tabs
        label={text('drawer.title')}
        tabs={tabs}
        selected={tab}
        select={openTab}
        className="tabs"
        tabClassName="tab"
        aside={aside}
      >
        <NamesContext value={sessionNames(session)}>
          <Body session={session} page={page} />
        </NamesContext>
      </Tabs>
      <ResizeHandle />
    </section>
  );
}

/** A view of charts: one of them by its id, or all that have none. */
type ChartView = Tab<`chart ${string}`> & { readonly shown: ChartFilter };

/** A phone shows one chart at a time, so each of the run's main charts gets its own view. */
function useChartViews(session: Session): readonly ChartView[] {
  const text = useText();
  const { chartTabs = [] } = session.store.getState().info;
  const whole = useRuns(session).length > 1 ? 'drawer.compare' : 'drawer.name.charts';
  return [
    ...chartTabs.map(({ chart, name }): ChartView => ({
      id: `chart ${chart}`,
      name: text(runtimeKey(name)),
      shown: { kind: 'one', id: chart },
    })),
    { id: 'chart others', name: text(chartTabs.length === 0 ? whole : 'charts.others'), shown: { kind: 'others' } },
  ];
}

function PhonePage({ session, reveal }: Props & { readonly reveal: () => void }): ReactNode {
  const { views, page, openPage } = useDrawer(session);
  const charts = useChartViews(session);
  const [chosen, setChosen] = useState<string | null>(null);
  const chart = charts.find(({ id }) => id === chosen) ?? charts[0]!;
  const select = (id: string): void => {
    const view = views.find((candidate) => candidate.id === id);
    if (!view) setChosen(id);
    openPage(view?.id ?? 'charts');
    reveal();
  };
  const all = views.flatMap((view): readonly Tab<string>[] => (view.id === 'charts' ? charts : [view]));
  return (
    <>
      <Views views={all} selected={page.id === 'charts' ? chart.id : page.id} select={select} />
      <ShownRunName session={session} page={page} />
      <Body session={session} page={page} chart={chart.shown} />
    </>
  );
}

const inspectedIn = ({ asked, selection }: SessionState) => asked ?? selection;

/** A new selection raises the drawer over the answer, until there is a new answer or step to read or a run to watch. */
function useIsRaised({ store }: Props['session']): boolean {
  const [isRaised, setRaised] = useState(false);
  useEffect(
    () =>
      store.subscribe((now, before) => {
        if (now.selection !== before.selection) setRaised(now.selection !== null && !now.lesson);
        else if (now.branch !== before.branch || (now.playing && !before.playing)) setRaised(false);
        else if (
          !now.playing &&
          ((now.isPassing && !before.isPassing) || (now.litStep && now.litStep !== before.litStep))
        ) {
          setRaised(false);
        }
      }),
    [store],
  );
  return isRaised;
}

/** On a phone the drawer is always there, and the inspector is a tab of it. */
export function PhonePanel({ session }: Props): ReactNode {
  const text = useText();
  const { tabs, tab, openTab } = useDrawer(session);
  const { store } = session;
  const selection = useStore(store, inspectedIn);
  // A new selection opens the inspector, until the user turns to another tab, page or figure. A run with charts opens
  // on its charts, whatever its scenario selects.
  const [left, setLeft] = useState(store.getState().figure || firstPage(session) === 'charts' ? selection : null);
  useEffect(
    () =>
      store.subscribe((now, before) => {
        const hasTurned = now.figure !== before.figure || now.drawer !== before.drawer;
        if (hasTurned && inspectedIn(now) === inspectedIn(before)) setLeft(inspectedIn(now));
      }),
    [store],
  );
  const isInspecting = selection !== null && left !== selection;
  const [tall, setTall] = useState(false);
  const raised = useIsRaised(session);
  const panel = useRef<HTMLElement>(null);
  // Below the answer only the drawer's tabs may be in view.
  const reveal = (): void => panel.current?.scrollIntoView({ block: 'nearest' });
  // Six names would not fit the row.
  const inspectorTab: Tab<'inspector'> = { id: 'inspector', name: text('inspector.title'), icon: 'select' };
  return (
    <section ref={panel} className={classes('drawer phonepanel', { tall, raised })} aria-label={text('drawer.title')}>
      <Tabs
        label={text('drawer.title')}
        tabs={[...(selection ? [inspectorTab] : []), ...tabs]}
        selected={isInspecting ? 'inspector' : tab}
        select={(id) => {
          setLeft(id === 'inspector' ? null : selection);
          if (id !== 'inspector') openTab(id);
          reveal();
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
          {isInspecting ? (
            <section className="inspectorpage" aria-label={text('inspector.title')}>
              <InspectorBody session={session} />
            </section>
          ) : (
            <PhonePage session={session} reveal={reveal} />
          )}
        </NamesContext>
      </Tabs>
    </section>
  );
}

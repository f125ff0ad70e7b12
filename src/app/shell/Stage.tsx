import { useEffect, useRef, useState, type ReactNode } from 'react';
import { useStore } from 'zustand';
import type * as DeferredUi from './deferred-ui.ts';
import { useLanguage, useText } from '../../base/i18n/text.ts';
import { Menu } from '../../base/ui/Menu.tsx';
import { lazyComponent } from '../../base/ui/lazy-component.tsx';
import type { Session } from '../../run/state/types.ts';
import type { StageMenu } from '../../stage/input/menu.ts';
import type { StageDescription } from '../../stage/scene/description.ts';
import { mountStage, type MountedStage } from '../../stage/mount.ts';
import { watchControls } from '../../stage/paint/controls.ts';
import '../../stage/stage.css';

// Loaded lazily, since few runs show a search step by step.
const SearchStrip = lazyComponent(() => import('../../stage/overlays/search/SearchStrip.tsx'), 'SearchStrip');

const StageDelay = lazyComponent(() => import('../../panels/delays/StageDelay.tsx'), 'StageDelay');
const StageLoads = lazyComponent(() => import('../../panels/charts/StageLoads.tsx'), 'StageLoads');
const StageWay = lazyComponent(() => import('../../panels/why/StagePath.tsx'), 'StagePath');
const Hints = lazyComponent(() => import('../../stage/editor/Hints.tsx'), 'Hints');

const unknown: StageDescription = {
  spreads: false,
  root: null,
  empty: false,
  cluster: false,
  searches: false,
  hasGossip: false,
  hasArrows: false,
  hasLanes: false,
  isFitted: true,
};

type Props = {
  readonly session: Session;
  readonly deferredUi: Pick<
    typeof DeferredUi,
    'mountInput' | 'StageChips' | 'StageKey' | 'StageRoute' | 'StageConditions' | 'BrokenRoutes' | 'StageTools'
  >;
  /** Rendered before the chips. */
  readonly children?: ReactNode;
};

/** The network of a run, and the few controls over it. The drawing itself is made outside React. */
export function Stage({
  session,
  deferredUi: { mountInput, StageChips, StageKey, StageRoute, StageConditions, BrokenRoutes, StageTools },
  children,
}: Props): ReactNode {
  const language = useLanguage();
  const element = useRef<HTMLDivElement>(null);
  const controls = useRef<HTMLDivElement>(null);
  const stage = useRef<MountedStage | null>(null);
  const [menu, showMenu] = useState<StageMenu | null>(null);
  const [description, setDescription] = useState(unknown);
  const looked = useStore(session.store, ({ selection }) => selection?.kind === 'packet');
  const asks = useStore(session.store, ({ asked }) => Boolean(asked));
  // A router's own tree, or a search, takes the place of the route.
  const showsRoute = useStore(session.store, ({ info }) => info.route) && !description.root && !description.searches;

  useEffect(() => {
    if (!element.current) return;
    const mounted = mountStage(element.current, session, { showMenu, described: setDescription });
    stage.current = mounted;
    const stop = session.store.subscribe(
      ({ previewed }, before) => previewed === before.previewed || mounted.preview(previewed ?? []),
    );
    return () => {
      stop();
      stage.current = null;
      mounted.destroy();
    };
  }, [session]);
  useEffect(() => (stage.current ? mountInput(stage.current) : undefined), [session, mountInput]);
  useEffect(
    () => watchControls(controls.current!, element.current!, (boxes) => stage.current?.setControls(boxes)),
    [session],
  );
  useEffect(() => {
    if (language) stage.current?.redraw();
  }, [language]);

  return (
    <>
      <svg width="0" height="0" className="stagedefs" aria-hidden="true">
        <defs>
          <pattern id="stage-hatch" width="6" height="6" patternUnits="userSpaceOnUse" patternTransform="rotate(45)">
            <path d="M0 0h6v6H0" fill="var(--sheet)" />
            <path d="M0 0v6" stroke="var(--line-strong)" strokeWidth="1.5" />
          </pattern>
        </defs>
      </svg>
      <div ref={element} className="sheetview" />
      {description.empty ? <EmptyNote /> : null}
      {session.store.getState().info.scenario.runs ? <Hints session={session} /> : null}
      {session.store.getState().info.loads ? <StageLoads session={session} stage={element} /> : null}
      {showsRoute ? <StageRoute session={session} stage={element} /> : null}
      <StageConditions session={session} stage={stage} />
      {asks ? <StageWay session={session} stage={element} /> : null}
      <div ref={controls} className="stagetop">
        <div className="stagestate">
          {children}
          <StageChips session={session} agreement={() => stage.current?.agreement() ?? null} />
          <BrokenRoutes session={session} stage={element} />
        </div>
        <StageTools
          session={session}
          fit={() => stage.current?.fit()}
          isFitted={description.isFitted}
          preview={(links) => stage.current?.preview(links)}
          scene={() => stage.current?.scene ?? null}
        />
      </div>
      {description.searches ? <SearchStrip session={session} /> : null}
      <StageKey session={session} description={description} />
      {looked ? <StageDelay session={session} /> : null}
      {menu ? (
        <Menu
          {...menu}
          close={() => {
            stage.current?.preview([]);
            showMenu(null);
          }}
          preview={(item) => stage.current?.preview(menu.items.find(({ id }) => id === item?.id)?.cuts ?? [])}
        />
      ) : null}
    </>
  );
}

function EmptyNote(): ReactNode {
  const text = useText();
  return (
    <div className="emptynote">
      <svg width="120" height="44" aria-hidden="true">
        <circle cx="24" cy="22" r="20" />
        <circle cx="96" cy="22" r="20" />
        <path d="M44 22H76" />
      </svg>
      <span className="only-desk">{text('stage.empty')}</span>
      <span className="only-phone">{text('stage.empty.touch')}</span>
    </div>
  );
}

import { use, useEffect, useRef, type ReactNode } from 'react';
import { useStore } from 'zustand';
import { NamesContext } from '../../base/i18n/names.ts';
import { useText } from '../../base/i18n/text.ts';
import { IconButton } from '../../base/ui/IconButton.tsx';
import { useHeight } from '../../base/ui/useMeasured.ts';
import { useWidth } from '../../base/ui/useWidth.ts';
import { PHONE, useMedia } from '../../base/ui/useMedia.ts';
import { showsAnswer } from '../../run/key-steps/stops.ts';
import { useRuns } from '../../run/state/runs.ts';
import { sessionNames } from '../../run/state/session-names.ts';
import type { Session, SessionState } from '../../run/state/types.ts';
import { classes } from '../../stage/scene/classes.ts';
import { useShowsParts } from '../../stage/useIsSheet.ts';
import { viewOfScenario, viewOfSettings } from './choose.ts';
import { Contrast } from './Contrast.tsx';
import { kinds } from './kinds.ts';
import { useIsBlank } from './useIsBlank.ts';
import { originalBranch } from './useOriginal.ts';
import { DelayWaterfall } from '../follow/DelayWaterfall.tsx';
import { PresentedContext } from '../shared/presented.ts';
import './stage-view.css';
import './views.css';

/** The least height of Present's picture for a network with a view that needs height (px). */
const PRESENTED_HEIGHT_MIN = 220;
/** The least height of a phone's stage for a network above a view (px). */
const SHARED_HEIGHT_MIN = 380;
const TALL_SHARED_HEIGHT_MIN = 460;

const leastHeight = ({ isTall }: { readonly isTall?: true }): number =>
  isTall ? TALL_SHARED_HEIGHT_MIN : SHARED_HEIGHT_MIN;

type Props = { readonly session: Session; readonly stageHeight: number };

/** The view beside the network: the delay waterfall of a followed request without a view, if it fits, or `RunView`. */
export function StageView({ session, stageHeight }: Props): ReactNode {
  const text = useText();
  const spans = useStore(session.store, ({ followedUnit, lessonView, drawer, info }) =>
    (lessonView ?? followedUnit?.view ?? info.scenario.runs) || drawer !== 'closed' ? undefined : followedUnit?.spans,
  );
  const lacksRoom = [useRuns(session).length > 1, useMedia(PHONE), useShowsParts(session), use(PresentedContext)].some(
    Boolean,
  );
  if (!spans?.length || lacksRoom) return <RunView session={session} stageHeight={stageHeight} />;
  return (
    <figure className="stageview" aria-label={text('stage-view.waterfall')}>
      <DelayWaterfall spans={spans} />
    </figure>
  );
}

/** Whether the user follows a request, or has made an unsuggested action in a scenario that names no view. */
function showsUsersSubject({ isAboutOwnAction, followedUnit, info }: SessionState): boolean {
  return followedUnit !== undefined || (isAboutOwnAction === true && !info.scenario.view);
}

/** The lesson's view, or the followed request's, or the scenario's: unmarked if the user has chosen another subject. */
function useView(session: Session) {
  const { store } = session;
  const ofScenario = viewOfScenario(useStore(store, ({ info }) => info.scenario));
  // Of two runs, B has the change, and both show the same view.
  const ofSettings = useStore(useRuns(session).at(-1)!.session.store, viewOfSettings);
  const usual = kinds[ofScenario.kind] ? ofScenario : (ofSettings ?? ofScenario);
  const followed = useStore(store, (now) => now.followedUnit);
  const isUsersSubject = useStore(store, showsUsersSubject);
  const { mark: _mark, ...unmarked } = usual;
  return useStore(store, (now) => now.lessonView) ?? followed?.view ?? (isUsersSubject ? unmarked : usual);
}

/** Whether the network matters more than the view: the user has chosen a subject that has no view of its own. */
function needsNetwork(now: SessionState): boolean {
  return showsUsersSubject(now) && !(now.lessonView ?? now.followedUnit?.view);
}

/** Whether Present has no height for a network above a view. Each of two runs has only half the picture. */
function useIsLowFrame(isPair: boolean, stageHeight: number): boolean {
  return use(PresentedContext) && (isPair || stageHeight < PRESENTED_HEIGHT_MIN);
}

/** The view that explains a run, beside or below its network. */
function RunView({ session, stageHeight }: Props): ReactNode {
  const text = useText();
  const scenario = useStore(session.store, ({ info }) => info.scenario);
  const view = useView(session);
  const isPresented = use(PresentedContext);
  const hasDrawer = useStore(session.store, ({ drawer }) => drawer !== 'closed' && !isPresented);
  const isPhone = useMedia(PHONE);
  const sessions = useRuns(session).map((run) => run.session);
  const isPair = sessions.length > 1;
  // The cards of a system show its loads themselves, and leave room only for a view that the file names.
  const hasCards = useShowsParts(session) && !scenario.view;
  const isEnlarged = useStore(session.store, ({ enlarged }) => enlarged && isPhone);
  const prefersNetwork = useStore(session.store, needsNetwork);
  const isLowFrame = useIsLowFrame(isPair, stageHeight);
  const showsBothRuns = useStore(session.store, (now) => !isPair && showsAnswer(now) && originalBranch(now) !== null);
  // Zeros are a result beside the original run, and the author of a file needs to see a mistyped id.
  const isBlank = useIsBlank(sessions, view) && !showsBothRuns && view !== scenario.view;
  const kind = kinds[view.kind];
  if (!kind || [hasCards, isEnlarged, isBlank].includes(true)) return null;
  const { Body, isWide = false } = kind;
  const isAlone = view.alone === true;
  const isMain = isAlone || scenario.topology.nodes.length <= 2;
  const needsHeight = [isWide, isMain, isPair, isPhone].includes(true);
  const isIrrelevant = prefersNetwork && !isMain && !kind.isGeneral;
  const fillsPhone = [showsBothRuns, stageHeight < leastHeight(kind), isIrrelevant].includes(true);
  const isCramped = [isAlone, isLowFrame && needsHeight, isPhone && fillsPhone].includes(true);
  // Above an open drawer there is height only for one network with a view beside it.
  if (hasDrawer && !isPhone && needsHeight && !isAlone) return null;
  const figure = (
    <figure
      className={classes('stageview', { wideview: isWide, mainview: isMain })}
      data-view={view.kind}
      aria-label={text(`stage-view.${view.kind}`)}
    >
      <NamesContext value={sessionNames(session)}>
        <Room>
          {(width, height) => <Contrast Body={Body} session={session} view={view} width={width} height={height} />}
        </Room>
      </NamesContext>
    </figure>
  );
  return (
    <InTurn session={session} isMain={isMain} isCramped={isCramped} isSecond={kind.isTall === true && !showsBothRuns}>
      {figure}
    </InTurn>
  );
}

type TurnProps = {
  readonly session: Session;
  readonly isMain: boolean;
  readonly isCramped: boolean;
  /** Outside Present, the network stays at the key steps too. */
  readonly isSecond: boolean;
  readonly children: ReactNode;
};

/** Without room for both, the view takes the network's place at the key steps, and a button switches between them. */
function InTurn({ session, isMain, isCramped, isSecond, children }: TurnProps): ReactNode {
  const text = useText();
  const isPresented = use(PresentedContext);
  const { store } = useRuns(session)[0]!.session;
  // Present lights what a key step names in the network, and keeps the view for the answer and for lessons.
  const isAtStep = useStore(store, (now) =>
    isPresented
      ? now.lessonView !== undefined || (now.showsKeyStep === true && now.keyStep === now.keySteps?.steps.length)
      : !isSecond && (now.showsKeyStep === true || now.isPassing === true),
  );
  const chosen = useStore(store, (now) => now.showsView);
  const prefersNetwork = useStore(session.store, needsNetwork);
  // Also behind the switch: so small a network has no room for logs beside its nodes.
  useEffect(() => {
    session.store.setState({ hasStageView: true });
    return () => session.store.setState({ hasStageView: false });
  }, [session]);
  if (!isCramped) return children;
  const showsView = chosen ?? (isMain || (isAtStep && !prefersNetwork));
  return (
    <>
      {showsView ? <div className="viewcover">{children}</div> : null}
      <IconButton
        icon="table"
        className="viewswitch"
        name={text('stage-view.choose')}
        aria-pressed={showsView}
        onClick={() => store.setState({ showsView: !showsView })}
      />
    </>
  );
}

type RoomProps = { readonly children: (width: number, height: number) => ReactNode };

function Room({ children }: RoomProps): ReactNode {
  const box = useRef<HTMLDivElement>(null);
  const width = useWidth(box);
  const height = useHeight(box);
  return <div ref={box}>{width > 0 && height > 0 ? children(width, height) : null}</div>;
}

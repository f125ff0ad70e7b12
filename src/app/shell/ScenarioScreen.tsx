import {
  useEffect,
  useLayoutEffect,
  useMemo,
  useRef,
  useState,
  useSyncExternalStore,
  type ComponentType,
  type ReactNode,
} from 'react';
import { useStore } from 'zustand';
import { loadDeferredTexts, useLanguage, useText } from '../../base/i18n/text.ts';
import { RetryBoundary, lazyComponent } from '../../base/ui/lazy-component.tsx';
import type { SimulatorClient } from '../../run/worker/client.ts';
import type { Pair } from '../../run/session/pair.ts';
import { RunsContext, type RunOnPage } from '../../run/state/runs.ts';
import type { OpenSession } from '../../run/session/session.ts';
import type { Source } from '../../run/state/source.ts';
import { classes } from '../../stage/scene/classes.ts';
import { RunStages } from './RunStages.tsx';
import type { Asking } from '../../panels/timeline/Transport.tsx';
import type { CommandActions } from '../commands/commands.ts';
import { CompareContext } from '../../run/session/compare-context.ts';
import { Computing } from './Computing.tsx';
import { OpenMenuContext, type OpenedMenu } from '../../base/ui/open-menu.ts';
import { Progress } from '../../run/progress/Progress.tsx';
import { useDeferredUi } from './useDeferredUi.ts';
import { useSession } from './useSession.ts';
import { runtimeKey } from '../../base/i18n/keys.ts';
import { hasCode, isWriting, useShowsParts } from '../../stage/useIsSheet.ts';
import { isServed } from '../../run/code/addresses.ts';
import { awaitedCode } from '../../run/code/awaited-code.ts';
import { showsDetails } from '../../run/state/details.ts';
import { isEditingLesson, isPlayingLesson } from '../../run/state/lesson.ts';
import { useMedia } from '../../base/ui/useMedia.ts';
import { embedding } from '../../base/preferences/embedding.ts';
import { presenting } from '../routing/presenting.ts';

const Said = lazyComponent(() => import('../../dialogs/share/SharedComment.tsx'), 'SharedComment');
const Warnings = lazyComponent(() => import('./Warnings.tsx'), 'Warnings');

const SystemSheet = lazyComponent(() => import('../../stage/editor/system/SystemSheet.tsx'), 'SystemSheet');
const PhoneFields = lazyComponent(() => import('../../stage/editor/system/SystemInspector.tsx'), 'PhoneFields');
const TextPane = lazyComponent(() => import('../../stage/editor/system/TextPane.tsx'), 'TextPane');

const LessonEditor = lazyComponent(
  async () => (await Promise.all([import('../../panels/lessons/editor/LessonEditor.tsx'), loadDeferredTexts()]))[0],
  'LessonEditor',
);

const CodePane = lazyComponent(
  () => import('../../stage/editor/code/CodePane.tsx'),
  'CodePane',
  () => <div className="codepane" />,
);
const ServedFile = lazyComponent(() => import('../../stage/editor/code/ServedFile.tsx'), 'ServedFile');
const CodeConsent = lazyComponent(
  async () => (await Promise.all([import('../../dialogs/open/CodeConsent.tsx'), loadDeferredTexts()]))[0],
  'CodeConsent',
);

/** A window with room for a column beside the stage. */
const WIDE = '(min-width: 1024px)';

let hadFocus = false;
document.addEventListener('focusin', () => (hadFocus = true), { once: true });

type Props = {
  readonly client: SimulatorClient;
  readonly source: Source;
  /** The screen of `?present`, of a lesson and of an embed. */
  readonly Present: ComponentType<ScreenProps>;
};

/** Opens one run, or two side by side. */
export function ScenarioScreen(props: Props): ReactNode {
  const [attempt, setAttempt] = useState(0);
  return <Opening key={attempt} again={() => setAttempt(attempt + 1)} {...props} />;
}

function Opening({ client, source, Present, again }: Props & { readonly again: () => void }): ReactNode {
  const text = useText();
  const opened = useSession(client, source);
  switch (opened.kind) {
    case 'opening':
      return (
        <main className="sorry" data-idle="false" aria-label={text('app.opening')}>
          <Progress simulator={client.simulator} task="run" stop={opened.stop} waiting={text('app.opening')} />
        </main>
      );
    case 'refused': {
      const code = awaitedCode(opened.problem);
      if (code === undefined) {
        return <ErrorScreen sentence={text(runtimeKey(opened.problem.key), opened.problem.args)} />;
      }
      return (
        <main className="sorry">
          <CodeConsent code={code} agreed={again} declined={() => location.assign('#/')} />
        </main>
      );
    }
    case 'failed':
      return <ErrorScreen sentence={text('app.no-worker', { reason: opened.reason })} again={again} />;
    case 'open':
      return (
        <CompareContext value={opened}>
          <Runs session={opened.session} pair={opened.pair} Present={Present} />
        </CompareContext>
      );
  }
}

type ErrorProps = { readonly sentence: string; readonly again?: () => void };

export function ErrorScreen({ sentence, again }: ErrorProps): ReactNode {
  const text = useText();
  return (
    <main className="sorry">
      <p role="alert">{sentence}</p>
      <div className="ways">
        {again ? (
          <button type="button" className="btn primary" onClick={again}>
            {text('app.again')}
          </button>
        ) : null}
        <a className="btn ghost" href="#/">
          {text('app.all-scenarios')}
        </a>
      </div>
    </main>
  );
}

type RunsProps = { readonly session: OpenSession; readonly pair: Pair | null };

const noRuns: readonly RunOnPage[] = [];

/** The screen of one or two runs. The bar, panels, caption and transport belong to the focused run. */
function Runs({ session, pair, Present }: RunsProps & Pick<Props, 'Present'>): ReactNode {
  const focused = useSyncExternalStore(
    (changed) => pair?.store.subscribe(changed) ?? (() => {}),
    () => pair?.store.getState().focused ?? session,
  );
  const runs = useMemo(
    () => pair?.runs.map((run, at): RunOnPage => ({ session: run, letter: at === 0 ? 'A' : 'B' })) ?? noRuns,
    [pair],
  );
  const isAsked = useStore(presenting, (now) => now.isAsked || now.isExporting);
  const isLesson = useStore(focused.store, isPlayingLesson);
  const Screen = isAsked || isLesson || embedding ? Present : FullScreen;
  return (
    <RunsContext value={runs}>
      <Screen session={focused} first={session} pair={pair} />
    </RunsContext>
  );
}

/** `session` is the focused run, and `first` is run A or the only run. */
export type ScreenProps = RunsProps & { readonly first: OpenSession };

/** Bar, stage, caption, drawer, inspector, transport. */
function FullScreen({ session, first, pair }: ScreenProps): ReactNode {
  const main = useRef<HTMLElement>(null);
  const [table, setTable] = useState(false);
  const [asking, ask] = useState<Asking>(null);
  const [opened, open] = useState<OpenedMenu>(null);
  const actions: CommandActions = {
    session,
    toggleTable: () => setTable(!table),
    goTo: () => ask('go-to'),
    fork: () => ask('fork'),
    palette: () => open('palette'),
    shortcuts: () => open('shortcuts'),
  };
  const language = useLanguage();
  const { text, id } = useStore(session.store, (state) => state.info.scenario);
  const { title } = text[language];
  useEffect(() => {
    document.title = `${title} · Netsplit`;
  }, [title]);
  const warnings = useStore(session.store, (state) => state.info.warnings);
  const enlarged = useStore(first.store, (state) => state.enlarged ?? false);
  const showsParts = useShowsParts(session);
  const writing = useStore(session.store, isWriting) && !pair;
  const isCode = useStore(session.store, hasCode);
  const isEditing = useStore(session.store, isEditingLesson);
  const calm = useStore(session.store, (state) => state.calm ?? false);
  const showsdetails = useStore(session.store, showsDetails);
  // A lesson asks its own questions, and nothing can be changed in a recorded run.
  const hasAnswer = useStore(session.store, ({ lesson, info }) => !lesson && !info.fixed);
  const deferredUi = useDeferredUi(session);
  const writesCode = writing && isCode;
  const isWide = useMedia(WIDE) && !writesCode;
  const {
    Bar,
    Caption,
    Drawer,
    Inspector,
    LiveMetrics,
    keepFocus,
    startAutosave,
    showDetailsOnDemand,
    writePlayheadAttributes,
    StageTable,
    Transport,
  } = deferredUi;
  // A layout effect, so that autosave starts before the early key presses are replayed.
  useLayoutEffect(() => startAutosave(first, pair), [startAutosave, first, pair]);
  useEffect(
    () => (main.current ? writePlayheadAttributes(main.current, session) : undefined),
    [writePlayheadAttributes, session],
  );
  useEffect(() => showDetailsOnDemand(session), [showDetailsOnDemand, session]);
  useEffect(() => (main.current ? keepFocus(main.current, hadFocus) : undefined), [keepFocus]);
  const sheet = showsParts ? <SystemSheet session={session} /> : null;
  const answer = <RetryBoundary>{hasAnswer ? <deferredUi.AnswerColumn session={session} /> : null}</RetryBoundary>;
  return (
    <OpenMenuContext value={open}>
      <div className={classes('app', { compares: pair !== null, calm, showsdetails })}>
        <Bar actions={actions} opened={opened} open={open} />
        <RetryBoundary>
          <LiveMetrics session={session} />
        </RetryBoundary>
        <Computing session={session} />
        {writesCode ? <CodePane session={session} /> : null}
        {isServed(id) && !pair ? <ServedFile session={session} id={id} /> : null}
        <main ref={main} className={classes('main', { enlarged })}>
          <RunStages session={session} pair={pair} deferredUi={deferredUi} sheet={sheet}>
            {table ? <StageTable session={session} /> : null}
          </RunStages>
          <deferredUi.Sliders session={session} />
          {first.store.getState().info.recorded?.comment === undefined ? null : <Said session={first} />}
          {warnings?.length ? <Warnings warnings={warnings} predict={() => open('limit')} /> : null}
          {writing && !isCode ? <TextPane session={session} /> : null}
          {showsParts ? <PhoneFields session={session} /> : null}
          <RetryBoundary>
            <Caption session={session} />
          </RetryBoundary>
          {isWide ? null : answer}
          <RetryBoundary>
            <Drawer session={session} />
          </RetryBoundary>
        </main>
        <div className="side">
          {isWide ? answer : null}
          <RetryBoundary>
            <Inspector session={session} />
          </RetryBoundary>
        </div>
        {isEditing ? <LessonEditor session={session} /> : null}
        <RetryBoundary>
          <Transport session={session} asking={asking} ask={ask} />
        </RetryBoundary>
      </div>
    </OpenMenuContext>
  );
}

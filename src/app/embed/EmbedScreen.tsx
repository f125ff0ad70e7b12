import { useEffect, useRef, useState, type ReactNode } from 'react';
import { useStore } from 'zustand';
import { NamesContext } from '../../base/i18n/names.ts';
import { useText } from '../../base/i18n/text.ts';
import { embedding } from '../../base/preferences/embedding.ts';
import { lazyComponent } from '../../base/ui/lazy-component.tsx';
import { AnswerCard } from '../../panels/answer/AnswerCard.tsx';
import { Caption } from '../../panels/caption/Caption.tsx';
import { ProblemBanner } from '../../panels/caption/ProblemBanner.tsx';
import { LiveMetrics } from '../../panels/headline/LiveMetrics.tsx';
import { Clock } from '../../panels/timeline/Clock.tsx';
import { GoTo } from '../../panels/timeline/GoTo.tsx';
import { Rail } from '../../panels/timeline/Rail.tsx';
import { Keys } from '../../panels/timeline/Transport.tsx';
import { startAutosave } from '../../run/persistence/kept-run.ts';
import { isPlayingLesson } from '../../run/state/lesson.ts';
import { sessionNames } from '../../run/state/session-names.ts';
import type { Session } from '../../run/state/types.ts';
import { classes } from '../../stage/scene/classes.ts';
import { hasCode } from '../../stage/useIsSheet.ts';
import { useShortcuts } from '../commands/useShortcuts.ts';
import { Computing } from '../shell/Computing.tsx';
import * as deferredUi from '../shell/deferred-ui.ts';
import { writePlayheadAttributes } from '../shell/playhead-attributes.ts';
import { RunStages } from '../shell/RunStages.tsx';
import type { ScreenProps } from '../shell/ScenarioScreen.tsx';
import { Warnings } from '../shell/Warnings.tsx';
import { connectHost } from './host.ts';
import { watchInView } from './in-view.ts';
import { OpenInNetsplit } from './OpenInNetsplit.tsx';
import { leaveScrollingToHost } from './scrolling.ts';
import { SelectionActions } from './SelectionActions.tsx';
import './embed.css';

const LessonPlayer = lazyComponent(() => import('../../panels/lessons/LessonPlayer.tsx'), 'LessonPlayer');
const CodePane = lazyComponent(() => import('../../stage/editor/code/CodePane.tsx'), 'CodePane');

const nothing = (): void => {};

/** A run embedded in another page: the stage, a caption or lesson step, and the playback buttons. */
export function EmbedScreen({ session, first, pair }: ScreenProps): ReactNode {
  const main = useRef<HTMLElement>(null);
  const isLesson = useStore(session.store, isPlayingLesson);
  const warnings = useStore(session.store, (state) => state.info.warnings);
  const writes = useStore(session.store, (state) => isPlayingLesson(state) && hasCode(state));
  // Only a lesson is saved, to keep the learner's answers. An embedded figure always opens in its authored state.
  useEffect(() => (isLesson ? startAutosave(first, pair) : undefined), [isLesson, first, pair]);
  useEffect(() => writePlayheadAttributes(main.current!, session), [session]);
  useEffect(() => leaveScrollingToHost(main.current!), []);
  useEffect(() => connectHost(first), [first]);
  useEffect(() => watchInView((isInView) => isInView || first.player.pause()), [first]);
  return (
    <main ref={main} className={classes('embed', { compares: pair !== null })}>
      {embedding?.metrics ? <LiveMetrics session={session} /> : null}
      <div className="embedwork">
        <RunStages session={session} pair={pair} deferredUi={deferredUi}>
          {isLesson ? null : <SelectionActions session={session} />}
        </RunStages>
        {writes ? <CodePane session={session} /> : null}
      </div>
      <Computing session={session} />
      {warnings?.length ? <Warnings warnings={warnings} /> : null}
      {isLesson ? (
        <NamesContext value={sessionNames(session)}>
          <ProblemBanner session={session} />
          <LessonPlayer session={session} exit={<OpenInNetsplit session={session} />} />
        </NamesContext>
      ) : (
        <Figure session={session} />
      )}
    </main>
  );
}

function Figure({ session }: { readonly session: Session }): ReactNode {
  const text = useText();
  const [isAsking, ask] = useState(false);
  const goTo = (): void => ask(true);
  useShortcuts({ session, goTo, toggleTable: nothing, fork: nothing, palette: nothing, shortcuts: nothing });
  return (
    <>
      <Caption session={session} />
      {session.store.getState().info.fixed ? null : <AnswerCard session={session} />}
      <footer className="embedbar" aria-label={text('timeline.transport')}>
        <Keys session={session} />
        <Rail session={session} />
        <Clock session={session} goTo={goTo} />
        <OpenInNetsplit session={session} />
        {isAsking ? <GoTo session={session} close={() => ask(false)} /> : null}
      </footer>
    </>
  );
}

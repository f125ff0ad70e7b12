import { useEffect, useLayoutEffect, useRef, type ReactNode } from 'react';
import { useStore } from 'zustand';
import { NamesContext } from '../../base/i18n/names.ts';
import { embedding } from '../../base/preferences/embedding.ts';
import { lazyComponent } from '../../base/ui/lazy-component.tsx';
import { PresentedContext } from '../../panels/shared/presented.ts';
import { startAutosave } from '../../run/persistence/kept-run.ts';
import { isPlayingLesson } from '../../run/state/lesson.ts';
import { sessionNames } from '../../run/state/session-names.ts';
import { connectHost } from '../embed/host.ts';
import { watchInView } from '../embed/in-view.ts';
import { leaveScrollingToHost } from '../embed/scrolling.ts';
import { writePlayheadAttributes } from '../shell/playhead-attributes.ts';
import type { ScreenProps } from '../shell/ScenarioScreen.tsx';
import { PresentedRun } from './PresentedRun.tsx';
import { presenting } from '../routing/presenting.ts';
import { useScaledSize } from './useScaledSize.ts';
import { keepFocus } from '../shell/keep-focus.ts';
import './present.css';

const PresentedLesson = lazyComponent(() => import('./PresentedLesson.tsx'), 'PresentedLesson');
const AnimationDialog = lazyComponent(() => import('../../dialogs/share/AnimationDialog.tsx'), 'AnimationDialog');

const endExport = (): void => presenting.setState({ isExporting: false });

/** A run or a lesson as a title, one picture, its sliders, one sentence, Back and Next. An embed is this screen too. */
export function PresentScreen(props: ScreenProps): ReactNode {
  const { session, first, pair } = props;
  const main = useRef<HTMLElement>(null);
  const { scale, width, height } = useScaledSize();
  const isLesson = useStore(session.store, isPlayingLesson);
  const isExporting = useStore(presenting, (state) => state.isExporting);
  // Of an embed only a lesson is saved, to keep the learner's answers. A figure always opens in its authored state.
  useLayoutEffect(() => (embedding && !isLesson ? undefined : startAutosave(first, pair)), [isLesson, first, pair]);
  useEffect(() => writePlayheadAttributes(main.current!, session), [session]);
  useEffect(() => (embedding ? undefined : keepFocus(main.current!, false)), []);
  useEffect(() => {
    if (!embedding) return undefined;
    const pauseOutOfView = watchInView((isInView) => isInView || first.player.pause());
    const stops = [leaveScrollingToHost(main.current!), connectHost(first), pauseOutOfView];
    return () => stops.forEach((stop) => stop());
  }, [first]);
  return (
    <PresentedContext value>
      <main
        ref={main}
        className={embedding ? 'present embed' : 'present'}
        data-scale={scale}
        style={{ width, height, scale }}
      >
        <NamesContext value={sessionNames(session)}>
          {isLesson ? <PresentedLesson {...props} /> : <PresentedRun {...props} />}
        </NamesContext>
      </main>
      {isExporting ? <AnimationDialog session={session} close={endExport} /> : null}
    </PresentedContext>
  );
}

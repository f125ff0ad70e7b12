import { useEffect, useRef, type ReactNode } from 'react';
import { useStore } from 'zustand';
import { useText } from '../../base/i18n/text.ts';
import { embedding } from '../../base/preferences/embedding.ts';
import { IconButton } from '../../base/ui/IconButton.tsx';
import type { MenuItem } from '../../base/ui/Menu.tsx';
import { ProblemBanner } from '../../panels/caption/ProblemBanner.tsx';
import { LiveMetrics } from '../../panels/headline/LiveMetrics.tsx';
import { OpenInNetsplit } from '../embed/OpenInNetsplit.tsx';
import { Computing } from '../shell/Computing.tsx';
import type { ScreenProps } from '../shell/ScenarioScreen.tsx';
import { Warnings } from '../shell/Warnings.tsx';
import { FittedSentence } from './FittedSentence.tsx';
import { Picture } from './Picture.tsx';
import { Tools } from './Tools.tsx';
import { usePresentKeys, type Moves } from './usePresentKeys.ts';
import { Sliders } from '../../panels/sliders/Sliders.tsx';
import { isPlayingLesson } from '../../run/state/lesson.ts';
import { PHONE, useMedia } from '../../base/ui/useMedia.ts';

export type Steps = { readonly count: number; readonly current: number; readonly goTo: (step: number) => void };

type Props = ScreenProps &
  Omit<Moves, 'leave'> & {
    readonly title: string;
    readonly steps: Steps;
    readonly exit: { readonly name: string; readonly leave: () => void };
    readonly sentence: ReactNode;
    /** What stands under the picture: the choices of a question, or a task. */
    readonly controls?: ReactNode;
    /** A lesson's result. It stands beside the title where there is room, so that the picture keeps its size. */
    readonly result?: ReactNode;
    /** What takes the place of Next at the end. */
    readonly onward?: ReactNode;
    /** The first items of the menu. */
    readonly items?: readonly MenuItem[];
    readonly hasInspector?: boolean;
    /** Default: true. */
    readonly hasSliders?: boolean;
  };

/** The one layout of Present. */
export function Layout(props: Props): ReactNode {
  const { session, pair, title, steps, exit, sentence, controls, result, items = [], hasInspector = false } = props;
  const text = useText();
  const isPhone = useMedia(PHONE);
  const warnings = useStore(session.store, (state) => state.info.warnings);
  const exportedCaption = useStore(session.store, (state) => state.exportedCaption);
  usePresentKeys(session, { next: props.next, back: props.back, leave: embedding ? null : exit.leave });
  useEffect(() => {
    document.title = `${title} · Netsplit`;
  }, [title]);
  return (
    <section className="slide" aria-label={title}>
      <header>
        <h1>{title}</h1>
        {isPhone ? null : result}
        <Tools session={session} items={items} />
        <Dots {...steps} isLesson={isPlayingLesson(session.store.getState())} />
        {embedding ? (
          <OpenInNetsplit session={session} />
        ) : (
          <IconButton icon="close" name={exit.name} shortcut="Esc" onClick={exit.leave} />
        )}
      </header>
      <div className="slidesheet">
        <h2 className="unseen">{text('present.picture')}</h2>
        {embedding?.metrics ? <LiveMetrics session={session} /> : null}
        <Picture session={session} pair={pair} hasInspector={hasInspector} />
        {props.hasSliders === false ? null : <Sliders session={session} />}
        <div className="slidecontrols">
          {controls}
          {isPhone ? result : null}
        </div>
        {warnings?.length ? <Warnings warnings={warnings} /> : null}
        <ProblemBanner session={session} />
        <Computing session={session} />
      </div>
      <footer>
        <FittedSentence>{exportedCaption ?? sentence}</FittedSentence>
        <BackAndNext {...props} />
      </footer>
    </section>
  );
}

/** The steps, for the pointer. Keyboard users have Back and Next. */
function Dots({ count, current, goTo, isLesson }: Steps & { readonly isLesson: boolean }): ReactNode {
  const text = useText();
  if (count < 2) return null;
  return (
    <nav className="dots" aria-label={text('present.place', { step: current + 1, steps: count })}>
      {Array.from({ length: count }, (_, step) => (
        <button
          key={step}
          type="button"
          tabIndex={-1}
          aria-label={text(isLesson ? 'lesson.go-to' : 'present.go-to', { step: step + 1 })}
          aria-current={step === current ? 'step' : undefined}
          data-passed={step <= current}
          onClick={() => goTo(step)}
        />
      ))}
    </nav>
  );
}

/** The buttons are never `disabled`, which would take the focus from them at either end. */
function BackAndNext({ back, next, onward }: Pick<Props, 'back' | 'next' | 'onward'>): ReactNode {
  const text = useText();
  const forward = useRef<HTMLButtonElement>(null);
  useEffect(() => {
    if (!embedding) forward.current?.focus({ preventScroll: true, focusVisible: false });
  }, []);
  return (
    <div className="slidemoves">
      <button type="button" className="btn" aria-disabled={!back} onClick={() => back?.()}>
        {text('present.back')}
      </button>
      {onward ?? (
        <button ref={forward} type="button" className="btn primary" aria-disabled={!next} onClick={() => next?.()}>
          {text('present.next')}
        </button>
      )}
    </div>
  );
}

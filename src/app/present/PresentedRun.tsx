import { useEffect, type ReactNode } from 'react';
import { useStore } from 'zustand';
import { keepUnits } from '../../base/i18n/keep-units.tsx';
import { useLanguage, useText } from '../../base/i18n/text.ts';
import { embedding } from '../../base/preferences/embedding.ts';
import { SettingsUnlikeText } from '../../panels/caption/Opening.tsx';
import { Clock } from '../../panels/timeline/Clock.tsx';
import { Rail } from '../../panels/timeline/Rail.tsx';
import { Keys } from '../../panels/timeline/Transport.tsx';
import type { Session } from '../../run/state/types.ts';
import type { ScreenProps } from '../shell/ScenarioScreen.tsx';
import { setPresenting } from '../routing/presenting.ts';
import { EventSentence, KeyStepSentence, OutcomeSentence, RunAgain } from './sentences.tsx';
import { Layout } from './Layout.tsx';
import { useOutcome, type Outcome } from './useOutcome.ts';
import { usePlayheadTest } from './usePlayheadTest.ts';
import { useRunSteps, type Subject } from './useRunSteps.ts';
import { useShowsParts } from '../../stage/useIsSheet.ts';

/** A run without a lesson. */
export function PresentedRun(props: ScreenProps): ReactNode {
  const { session, first } = props;
  const text = useText();
  const { title } = useStore(first.store, ({ info }) => info.scenario.text)[useLanguage()];
  const outcome = useOutcome(session);
  const { subject, next, back, ...steps } = useRunSteps(session, outcome);
  useEffect(() => standStill(first), [first]);
  return (
    <Layout
      {...props}
      title={title}
      steps={steps}
      next={next}
      back={back}
      exit={{ name: text('present.leave'), leave: () => setPresenting(false) }}
      sentence={
        <>
          {typeof subject === 'object' && steps.current === 1 ? <RunAgain session={session} /> : null}
          <Sentence session={session} subject={subject} outcome={outcome} />
        </>
      }
      controls={embedding ? <Playback session={session} /> : undefined}
    />
  );
}

/** A run that has been playing by itself begins again. One that the user has paused or changed keeps its moment. */
function standStill({ player, store }: Session): void {
  const { playing, branch, info } = store.getState();
  const { time } = info.scenario.opening;
  player.pause();
  if (!playing || branch !== 0) return;
  if (time === 0) player.seekEvent(0);
  else player.seekTime(time);
}

type SentenceProps = { readonly session: Session; readonly subject: Subject; readonly outcome: Outcome };

function Sentence({ session, subject, outcome }: SentenceProps): ReactNode {
  const { scenario } = useStore(session.store, ({ info }) => info);
  const text = useText();
  const showsParts = useShowsParts(session);
  const { watch, try: question } = scenario.text[useLanguage()];
  const isOpening = usePlayheadTest(
    session,
    ({ event, time }) => event <= 0 || (time > 0 && time <= scenario.opening.time),
  );
  if (typeof subject === 'object') return <KeyStepSentence session={session} step={subject} />;
  const written = (words: string): ReactNode => (
    <>
      <SettingsUnlikeText session={session} />
      {keepUnits(words)}
    </>
  );
  if (subject === 'question') return written(question);
  if (subject === 'answer') return <OutcomeSentence session={session} outcome={outcome} />;
  // The cards of a system show no single events.
  return isOpening || showsParts ? written(watch || text('answer.hint')) : <EventSentence session={session} />;
}

/** The reader of an embed has no other page on which to go through single events. */
function Playback({ session }: { readonly session: Session }): ReactNode {
  return (
    <div className="slideplayback">
      <Keys session={session} />
      <Clock session={session} />
      <Rail session={session} />
    </div>
  );
}

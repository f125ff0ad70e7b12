import { useCallback, useMemo, type ReactNode } from 'react';
import { useStore } from 'zustand';
import type { Violation } from '../../../workers/core/model/invariant.ts';
import { NamesContext } from '../../base/i18n/names.ts';
import { sessionNames } from '../../run/state/session-names.ts';
import { useText, useTranslated } from '../../base/i18n/text.ts';
import { Text } from '../../base/i18n/Text.tsx';
import { IconButton } from '../../base/ui/IconButton.tsx';
import { Icon } from '../../base/ui/icons.tsx';
import { lazyComponent } from '../../base/ui/lazy-component.tsx';
import { useRuns } from '../../run/state/runs.ts';
import type { Session, SessionState } from '../../run/state/types.ts';
import { classes } from '../../stage/scene/classes.ts';
import { askWhy } from '../shared/ask-why.ts';
import { stepCountOf } from '../timeline/step-count.ts';
import { Countdown } from './Aftermath.tsx';
import { useAftermath, type Aftermath } from './useAftermath.ts';
import { useChallenges } from './Challenges.tsx';
import type { Sentence } from '../../run/interventions/sentences.ts';
import { describe, describeNext, type CaptionContext, type EventDescription } from './describe.ts';
import { LiveRegion, type Announcement } from './LiveRegion.tsx';
import { Opening } from './Opening.tsx';
import { CaptionText } from './CaptionText.tsx';
import { sceneOf } from './scene.ts';
import { StepTime } from './StepTime.tsx';
import { strokeLines } from './stroke.ts';
import { ProblemBanner } from './ProblemBanner.tsx';
import { useOpening } from './useOpening.ts';
import { useTopic, withoutStep, type Topic } from './useTopic.ts';
import { brokenLine, invariantText } from '../../run/checks/violations.ts';
import './caption.css';

// Few scenarios show two runs.
const CaptionOfTwo = lazyComponent(
  () => import('./CaptionOfTwo.tsx'),
  'CaptionOfTwo',
  () => <div className="say" />,
);

/**
 * While paused: a sentence about the event under the playhead, a line of arithmetic, and the next event. While playing:
 * a hint on what to watch.
 */
export function Caption({ session }: { readonly session: Session }): ReactNode {
  const names = sessionNames(session);
  const topic = useTopic(session);
  const violations = useStore(session.store, (state) => state.index?.violations) ?? none;
  const scene = useMemo(() => (topic ? sceneOf(session, topic.chunk, topic.frame) : null), [session, topic]);
  const spoken = useTranslated(useCallback(() => speak(topic, scene), [topic, scene]));
  const event = topic?.event?.event;
  const broken = violations.find((candidate) => candidate.event === event) ?? null;
  const lost = useStore(session.store, (state) => lossAt(state, event));
  const runs = useRuns(session);
  const { shown: opening, reading, toggle } = useOpening(runs, broken !== null);
  const violation = opening ? null : broken;
  const aftermath = useAftermath(runs, (violation ?? lost) !== null || opening);
  const playing = useStore(session.store, (state) => state.playing);
  const subject = chooseSubject(opening, violation, playing, runs.length);
  const said = speakOf([violation, lost], spoken);
  const stroke = useStore(session.store, (state) => state.stroke ?? null);
  const drawn = stroke ? strokeLines(stroke) : null;
  const silent = subject === 'playing' && !aftermath && !drawn;
  const givesWay = useKeyStepClass(session, [opening, violation, drawn].some(Boolean));
  const text = useText();
  const challenges = useChallenges(session);

  return (
    <NamesContext value={names}>
      <ProblemBanner session={session} />
      <div
        className={classes('caption', givesWay, { wrong: violation !== null, running: !violation && !reading, silent })}
      >
        {drawn ? (
          <Description said={drawn} broken={null} />
        ) : opening ? (
          <Opening session={session} reading={reading} close={toggle} />
        ) : subject === 'playing' ? (
          <Waiting aftermath={aftermath} />
        ) : subject === 'two' ? (
          <CaptionOfTwo session={session} runs={runs} />
        ) : (
          <Description said={said} broken={violation}>
            <StepTime session={session} steps={timesOf(topic)} />
          </Description>
        )}
        <WrongStep session={session} violations={violations} event={event} />
        {violation ? <PlayOn session={session} violation={violation} /> : null}
        {subject === 'step' ? <Next session={session} topic={topic} scene={scene} lost={lost} /> : null}
        {/* Fixed buttons are at the edge, varying ones farthest from it, so nothing shifts under the pointer. */}
        {challenges.button}
        <IconButton
          className={classes('about only-desk', { indetails: !reading })}
          icon="about"
          name={text('caption.about')}
          aria-pressed={opening}
          onClick={toggle}
        />
      </div>
      {challenges.list}
      <LiveRegion session={session} announcement={announce(subject, said)} names={names} urgent={violation !== null} />
    </NamesContext>
  );
}

/** A key step replaces the caption of a single event. */
function useKeyStepClass({ store }: Session, hasPriority: boolean): string {
  const name = useStore(store, (state) => (state.showsKeyStep ? 'atkeystep' : state.isPassing ? 'passing' : ''));
  return hasPriority ? '' : name;
}

function Waiting({ aftermath }: { readonly aftermath: Aftermath | null }): ReactNode {
  if (!aftermath) return <div className="say" />;
  return <Countdown session={aftermath.session} wait={aftermath.wait} />;
}

const none: readonly Violation[] = [];

const timesOf = (topic: Topic | null): readonly number[] => (topic?.event ? [topic.event.time] : []);

/** The loss at this event that violated no check. */
function lossAt({ index }: SessionState, event: number | undefined): Violation | null {
  return index?.losses?.find((loss) => loss.event === event) ?? null;
}

/** A violation takes precedence over the event's description. */
function speakOf(wrong: readonly (Violation | null)[], spoken: EventDescription | null): EventDescription | null {
  const first = wrong.find((each) => each !== null);
  return first ? { sentence: brokenLine(first), why: null, weight: 100 } : spoken;
}

type Subject = 'opening' | 'violation' | 'playing' | 'two' | 'step';

function chooseSubject(opening: boolean, violation: Violation | null, playing: boolean, runs: number): Subject {
  if (opening) return 'opening';
  if (violation) return 'violation';
  if (playing) return 'playing';
  return runs > 1 ? 'two' : 'step';
}

/** The screen reader's announcement for a step of a single run. */
function announce(subject: Subject, said: EventDescription | null): Announcement | null {
  if (!said || subject === 'opening' || subject === 'two') return null;
  return { lines: [said.sentence, said.why ?? []].flat().map((line) => ({ run: null, line })), weight: said.weight };
}

/** @param broken the violation that the sentence is about: its invariant is named first. */
function Description({
  said,
  broken,
  children,
}: {
  readonly said: EventDescription | null;
  readonly broken: Violation | null;
  readonly children?: ReactNode;
}): ReactNode {
  const text = useText();
  if (!said) return <div className="say" />;
  return (
    <CaptionText>
      <p>
        {children}
        {broken ? (
          <>
            <Text id="caption.broken" args={{ name: invariantText(broken.invariant, text) }} />{' '}
          </>
        ) : null}
        <Text id={said.sentence.key} args={said.sentence.args} />
      </p>
      {said.why ? (
        <div className="why">
          <span>
            <Text id={said.why.key} args={said.why.args} />
          </span>
        </div>
      ) : null}
    </CaptionText>
  );
}

/** The sentence about a topic; before the first event, a sentence that nothing has happened yet. */
function speak(topic: Topic | null, scene: CaptionContext | null): EventDescription | null {
  if (!topic || !scene) return null;
  if (topic.event) return describe(topic.event, scene);
  return { sentence: withoutStep(topic), why: null, weight: 0 };
}

type NextProps = {
  readonly session: Session;
  readonly topic: Topic | null;
  readonly scene: CaptionContext | null;
  readonly lost: Violation | null;
};

function Next({ session, topic, scene, lost }: NextProps): ReactNode {
  const text = useText();
  const index = useStore(session.store, (state) => state.index);
  if (!topic || !scene) return null;
  if (topic.next === null) return <p className="nextb over">{text('caption.next.nothing')}</p>;
  const { step, last, layers } = stepCountOf(session);
  if (!topic.next && layers && step >= last && !index?.computing) {
    return <p className="nextb over">{text('caption.next.hidden')}</p>;
  }
  const line: Sentence = topic.next ? describeNext(topic.next, scene) : { key: 'caption.next.later', args: {} };
  const go = (): void => {
    session.player.pause();
    session.player.step(1);
  };
  return (
    <>
      <button type="button" className="nextb" onClick={go}>
        <span>{text('caption.next')}</span>
        <span>{text(line.key, line.args, sessionNames(session))}</span>
        <Icon name="right" />
      </button>
      <Why session={session} violation={lost} withheld={!topic.event} />
    </>
  );
}

/** The "Why?" button for the current step. @param withheld hides the button, but keeps its space */
function Why({
  session,
  violation,
  withheld = false,
}: {
  readonly session: Session;
  readonly violation: Violation | null;
  readonly withheld?: boolean;
}): ReactNode {
  const text = useText();
  return (
    <button
      type="button"
      className={classes('btn ghost askwhy', { withheld })}
      onClick={() => askWhy(session, violation)}
    >
      {text('caption.why')}
    </button>
  );
}

type WrongStepProps = {
  readonly session: Session;
  readonly violations: readonly Violation[];
  readonly event: number | undefined;
};

/** Once something has gone wrong, the first wrong step is one click away. */
function WrongStep({ session, violations, event }: WrongStepProps): ReactNode {
  const text = useText();
  const first = violations[0];
  if (!first || event === undefined || event <= first.event) return null;
  const go = (): void => {
    session.player.pause();
    session.player.seekEvent(first.event);
  };
  return (
    <button type="button" className="btn primary" onClick={go}>
      <Icon name="stepBack" />
      {text('caption.first-wrong-step')}
    </button>
  );
}

/** Resumes playback after it has paused at a violation. */
function PlayOn({ session, violation }: { readonly session: Session; readonly violation: Violation }): ReactNode {
  const text = useText();
  return (
    <>
      <button type="button" className="btn ghost playon" onClick={() => session.player.play()}>
        {text('caption.play-on')}
      </button>
      <Why session={session} violation={violation} />
    </>
  );
}

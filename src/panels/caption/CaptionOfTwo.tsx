import { useCallback, useMemo, type ReactNode } from 'react';
import type { Nanoseconds } from '../../../workers/core/model/time.ts';
import { LiveRegion, type Announcement } from './LiveRegion.tsx';
import { describeNext } from './describe.ts';
import { CaptionText } from './CaptionText.tsx';
import { sceneOf } from './scene.ts';
import { StepTime } from './StepTime.tsx';
import { useTopic, withoutStep, type Topic } from './useTopic.ts';
import { sessionNames } from '../../run/state/session-names.ts';
import { useText, useTranslated } from '../../base/i18n/text.ts';
import { Text } from '../../base/i18n/Text.tsx';
import { Icon } from '../../base/ui/icons.tsx';
import type { RunOnPage } from '../../run/state/runs.ts';
import type { Session } from '../../run/state/types.ts';
import { describeBoth, counterpartOf, type CaptionLine, type PairDescription, type EventOfRun } from './counterpart.ts';
import { useRunName } from '../settings/RunLabel.tsx';

type Props = { readonly session: Session; readonly runs: readonly RunOnPage[] };

type RunNames = { readonly A: string; readonly B: string };

/** One of two runs, and the topic of its caption. */
type Spoken = { readonly run: RunOnPage; readonly topic: Topic };

/** The last event of the focused run, and its counterpart in the other run. */
export function CaptionOfTwo({ session, runs }: Props): ReactNode {
  const spoken = useSpoken(runs);
  const [first, second] = [useRunName(runs[0]!.session), useRunName(runs[1]!.session)];
  const names = useMemo(() => ({ A: first, B: second }), [first, second]);
  const said = useTranslated(useCallback(() => say(spoken, session, names), [spoken, session, names]));
  return (
    <>
      <CaptionText>
        <p>
          <StepTime session={session} steps={said.steps} />
          {said.sentences.map((part, at) => (
            <Sentence key={at} part={part} names={names} />
          ))}
        </p>
        {said.whys.length > 0 ? (
          <div className="why">
            {said.whys.map((part, at) => (
              <span key={at}>
                <Sentence part={part} names={names} />
              </span>
            ))}
          </div>
        ) : null}
      </CaptionText>
      <NextOfTwo spoken={spoken} session={session} names={names} />
      <LiveRegion session={session} announcement={spokenLines(said)} names={sessionNames(session)} urgent={false} />
    </>
  );
}

function Sentence({ part: { run, line }, names }: { readonly part: CaptionLine; readonly names: RunNames }): ReactNode {
  return (
    <>
      {run === null ? null : <OfRun name={run} letter={run === names.A ? 'A' : 'B'} />}
      <Text id={line.key} args={line.args} />{' '}
    </>
  );
}

/** The run's name without its letter, since nodes can be called A and B too. */
function OfRun({ name, letter }: { readonly name: string; readonly letter: RunOnPage['letter'] }): ReactNode {
  const text = useText();
  return (
    <b className="runlabel ofrun" data-run={letter}>
      <bdi>{text('caption.of', { run: name })}</bdi>
    </b>
  );
}

function useSpoken(runs: readonly RunOnPage[]): readonly Spoken[] {
  // This component is mounted only with two runs.
  const first = useTopic(runs[0]!.session);
  const second = useTopic(runs[1]!.session);
  return useMemo(
    () => [first, second].flatMap((topic, at) => (topic && runs[at] ? [{ run: runs[at], topic }] : [])),
    [first, second, runs],
  );
}

/** The focused run, or the other one if only that has had a newer event. */
function leadOf(spoken: readonly Spoken[], session: Session): Spoken | undefined {
  const focused = spoken.find(({ run }) => run.session === session);
  const other = spoken.find((each) => each !== focused);
  if (!focused || !other) return focused;
  const pause = focused.topic.next ? (session.store.getState().info.subject?.window ?? 0) : 0;
  return (other.topic.event?.time ?? 0) > (focused.topic.event?.time ?? 0) + pause ? other : focused;
}

/** Describes an event of one run, and its counterpart in the other. */
function say(
  spoken: readonly Spoken[],
  session: Session,
  names: RunNames,
): PairDescription & { readonly steps: readonly Nanoseconds[] } {
  const lead = leadOf(spoken, session);
  const event = lead?.topic.event;
  if (!event) return { sentences: [{ run: null, line: withoutStep(lead?.topic) }], whys: [], weight: 0, steps: [] };
  const within = session.store.getState().info.subject?.window;
  const told = spoken.flatMap(({ run, topic }): EventOfRun[] => {
    const counterpart =
      run === lead.run ? event : counterpartOf(event, topic.chunk, run.session.player.playhead.event, within);
    return counterpart
      ? [
          {
            run: names[run.letter ?? 'A'],
            event: counterpart,
            scene: sceneOf(run.session, topic.chunk, run === lead.run ? topic.frame : null),
          },
        ]
      : [];
  });
  return { ...describeBoth(told), steps: told.map((each) => each.event.time) };
}

/** The caption's lines for a screen reader. */
function spokenLines({ sentences, whys, weight }: PairDescription): Announcement {
  return { lines: [...sentences, ...whys], weight };
}

/** The next event of the run that the caption describes, or else of the other run. */
function NextOfTwo({
  spoken,
  session,
  names,
}: {
  readonly spoken: readonly Spoken[];
  readonly session: Session;
  readonly names: RunNames;
}): ReactNode {
  const text = useText();
  const speaking = leadOf(spoken, session);
  const lead = speaking?.topic.next === null ? (spoken.find((each) => each !== speaking) ?? speaking) : speaking;
  const next = lead?.topic.next;
  if (!lead || next === undefined) return null;
  if (next === null) return <p className="nextb over">{text('caption.next.nothing')}</p>;
  const { run, topic } = lead;
  const line = describeNext(next, sceneOf(run.session, topic.chunk, topic.frame));
  const go = (): void => {
    run.session.player.pause();
    run.session.player.step(1);
  };
  return (
    <button type="button" className="nextb" onClick={go}>
      <span>{text('caption.next')}</span>
      <span>
        <OfRun name={names[run.letter ?? 'A']} letter={run.letter} />
        {text(line.key, line.args, sessionNames(run.session))}
      </span>
      <Icon name="right" />
    </button>
  );
}

import { use, useEffect, useEffectEvent, useRef, useState, type ReactNode } from 'react';
import type { NoteArgs } from '../../../workers/core/model/event.ts';
import type { Story, StoryAt } from '../../../workers/core/model/presentation/story.ts';
import { NamesContext } from '../../base/i18n/names.ts';
import { useLanguage, plainOf, useText } from '../../base/i18n/text.ts';
import { TemplateText } from '../../base/i18n/Text.tsx';
import { IconButton } from '../../base/ui/IconButton.tsx';
import { Icon } from '../../base/ui/icons.tsx';
import type { Session } from '../../run/state/types.ts';
import { loadStories } from './catalogue.ts';
import { slotsOf, tellAgain, tellNext } from './tell.ts';
import { TaskLine, useTask } from './TaskLine.tsx';
import './stories.css';

type Props = { readonly session: Session; readonly at: StoryAt };

/** What is on the page: a sentence, and what stands in its slots. */
type Said = { readonly step: number; readonly slots: NoteArgs };

/** A story in the place of the caption: one sentence a click, and now and then something to do before it goes on. */
export function StoryCaption({ session, at }: Props): ReactNode {
  const [story, setStory] = useState<Story | null>(null);
  const { id } = at;
  const begin = useEffectEvent((found: Story | undefined): void => {
    if (!found) return leave(session);
    setStory(found);
    if (at.step === -1) void tellNext(session, found, at);
  });
  useEffect(() => {
    let left = false;
    void loadStories().then((stories) => left || begin(stories.find((each) => each.id === id)));
    return () => {
      left = true;
    };
  }, [id, session]);
  const said = useSaid(session, story, at);
  return story && said ? <Sentence session={session} at={at} story={story} said={said} /> : <div className="say" />;
}

/** The run goes on as it stands; one that has not begun goes to its opening. */
function leave({ store, player }: Session): void {
  const { story, info } = store.getState();
  store.setState({ story: null });
  if (story?.step !== -1) return;
  player.seekTime(info.scenario.opening.time);
  player.play();
}

/** The sentence is there together with what stands in its slots: until then, the one before it stays. */
function useSaid(session: Session, story: Story | null, { step, told }: StoryAt): Said | null {
  const [said, setSaid] = useState<Said | null>(null);
  const place = told[step];
  const when = story?.steps[step]?.when;
  useEffect(() => {
    if (!story || !place) return undefined;
    let left = false;
    void slotsOf(session, when, place).then((slots) => left || setSaid({ step, slots }));
    return () => {
      left = true;
    };
  }, [session, story, step, when, place]);
  return said;
}

type SentenceProps = Props & { readonly story: Story; readonly said: Said };

function Sentence({ session, at, story, said: { step, slots } }: SentenceProps): ReactNode {
  const text = useText();
  const language = useLanguage();
  const names = use(NamesContext);
  const [gone, setGone] = useState<StoryAt | null>(null);
  const next = useRef<HTMLButtonElement>(null);
  useEffect(() => next.current?.focus({ preventScroll: true }), []);
  const told = story.steps[step]!;
  const done = useTask(session, told.task);
  const last = step === story.steps.length - 1;
  // What was gone through once can be gone through again.
  const free = done || at.told.length > step + 1;
  const goOn = async (): Promise<void> => {
    if (last) leave(session);
    else if (!(await tellNext(session, story, at))) setGone(at);
  };
  const sentence = told.says[language];
  const place = text('story.place', { step: step + 1, steps: story.steps.length });
  return (
    <section className="story" aria-label={story.title[language]}>
      <div className="say">
        {gone === at ? (
          <p>{text('story.elsewhere')}</p>
        ) : (
          <p>
            {told.task ? <span className="turn">{text('story.by-hand')} </span> : null}
            <TemplateText text={sentence} args={slots} />
          </p>
        )}
        <span className="dots" aria-hidden="true">
          {story.steps.map((each, number) => (
            <i key={each.says.en} data-told={number <= step} data-task={each.task !== undefined} />
          ))}
        </span>
      </div>
      {told.task && gone !== at ? <TaskLine session={session} task={told.task} done={done} /> : null}
      <IconButton
        icon="left"
        name={text('story.back')}
        disabled={step === 0}
        onClick={() => tellAgain(session, at, step - 1)}
      />
      {gone === at ? (
        <button
          type="button"
          className="btn primary"
          onClick={() => {
            setGone(null);
            tellAgain(session, at, step);
          }}
        >
          {text('story.return')}
        </button>
      ) : (
        // It stays where the focus is while there is something to do first.
        <button
          ref={next}
          type="button"
          className="btn primary"
          aria-disabled={!free}
          onClick={() => {
            if (free) void goOn();
          }}
        >
          {text(last ? 'story.explore' : 'story.next')}
          <Icon name="right" />
        </button>
      )}
      <IconButton icon="close" name={text('story.leave')} onClick={() => leave(session)} />
      <p className="unseen" aria-live="polite">{`${place}. ${plainOf(sentence, slots, names)}`}</p>
    </section>
  );
}

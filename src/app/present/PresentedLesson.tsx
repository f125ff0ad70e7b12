import { useEffect, useState, type ReactNode } from 'react';
import { useStore } from 'zustand';
import {
  textInLanguage,
  type LessonProgress,
  type LessonStep,
} from '../../../workers/core/model/presentation/lesson.ts';
import { keepUnits } from '../../base/i18n/keep-units.tsx';
import { useChangeLabel } from '../../panels/answer/Change.tsx';
import { useLanguage, useText } from '../../base/i18n/text.ts';
import { embedding } from '../../base/preferences/embedding.ts';
import type { MenuItem } from '../../base/ui/Menu.tsx';
import { hasChanges } from '../../panels/lessons/branches.ts';
import { lessonController, type LessonController, type LoadedLesson } from '../../panels/lessons/controller.ts';
import { Choices } from '../../panels/lessons/Choices.tsx';
import { ResultDialog, Score } from '../../panels/lessons/Result.tsx';
import { StepSentence } from '../../panels/lessons/StepSentence.tsx';
import { needsInspector, TaskPanel } from '../../panels/lessons/TaskPanel.tsx';
import { problemText } from '../../panels/lessons/Words.tsx';
import { lessonHash } from '../../run/persistence/route.ts';
import { noProgress } from '../../run/state/lesson.ts';
import type { Session } from '../../run/state/types.ts';
import type { ScreenProps } from '../shell/ScenarioScreen.tsx';
import { setPresenting } from '../routing/presenting.ts';
import { EventSentence, OutcomeSentence } from './sentences.tsx';
import { Layout } from './Layout.tsx';
import { useOutcome } from './useOutcome.ts';
import { usePlayheadTest } from './usePlayheadTest.ts';
import { findBranch } from '../../run/state/branches.ts';
import '../../panels/lessons/lessons.css';

/** The current step of a session's lesson. */
export function PresentedLesson(props: ScreenProps): ReactNode {
  const { session } = props;
  const text = useText();
  const language = useLanguage();
  const [controller] = useState(() => lessonController(session));
  const { loaded: known, problem } = useStore(controller.store);
  const progress = useStore(session.store, (state) => state.lesson?.progress ?? noProgress);
  const loaded = known && progress.step < known.plan.length ? known : null;
  const [isSaving, setSaving] = useState(false);
  const { step } = progress;
  const steps = loaded?.lesson.steps ?? [];
  const departure = useDeparture(session, loaded, step);
  useLessonView(session, loaded, step);
  const said = loaded && { session, loaded, progress };
  return (
    <>
      <Layout
        {...props}
        title={loaded ? textInLanguage(language, loaded.lesson.title) || text('lesson.untitled') : ''}
        steps={{ count: steps.length, current: step, goTo: (to) => void controller.goTo(to) }}
        {...movesOf(controller, step, departure)}
        exit={{ name: text('lesson.leave'), leave: () => leave(session) }}
        items={said ? listItems(said, text, () => setSaving(true)) : []}
        hasInspector={needsInspector(steps[step]?.task, loaded?.plan[step])}
        sentence={
          problem ? (
            <span role="alert">{problemText(problem)}</span>
          ) : (
            said && <Sentence {...said} departure={departure} />
          )
        }
        controls={said && <Controls key={step} {...said} />}
        result={said && <FinalScore {...said} save={() => setSaving(true)} />}
        hasSliders={offersSliders(steps[step])}
      />
      {isSaving && loaded ? <ResultDialog session={session} loaded={loaded} close={() => setSaving(false)} /> : null}
    </>
  );
}

type StepProps = { readonly session: Session; readonly loaded: LoadedLesson; readonly progress: LessonProgress };

/** How the picture has left what the step's sentence describes: by a change of the run, or by playing on. */
type Departure = 'changed' | 'played' | null;

/** Back first returns to a step that the picture has left. */
function movesOf(controller: LessonController, step: number, departure: Departure) {
  const { loaded, isRevealed, solution } = controller.store.getState();
  const isAtEnd = step + 1 === loaded?.plan.length && !controller.hidesAnswer;
  const back = (): void => void (departure ? controller.goTo(step) : controller.back());
  return {
    next: isAtEnd ? null : () => void controller.next(),
    back: departure || step > 0 || isRevealed || solution !== null ? back : null,
    onward: isAtEnd && loaded.next ? <NextLesson lesson={loaded.next} /> : undefined,
  };
}

function useDeparture(session: Session, loaded: LoadedLesson | null, step: number): Departure {
  const planned = loaded?.lesson.steps[step]?.task ? undefined : loaded?.plan[step];
  const { isRevealed, isMoving } = useStore(lessonController(session).store);
  const place = isRevealed ? planned?.answer : planned;
  useStore(session.store, (state) => state.branch);
  const isBeyond = usePlayheadTest(
    session,
    ({ event, time }) => !!place && (event > place.event || time > place.at.time),
  );
  if (!loaded || !planned || isMoving) return null;
  if (hasChanges(session, loaded.home, planned)) return 'changed';
  return isBeyond ? 'played' : null;
}

/** Shows the view that the step names, also if the user has turned from the last step's view to the network. */
function useLessonView({ store }: Session, loaded: LoadedLesson | null, step: number): void {
  const lessonView = loaded?.lesson.steps.findLast(({ view }, at) => view && at <= step)?.view;
  useEffect(() => {
    store.setState({ lessonView, showsView: undefined });
    return () => store.setState({ lessonView: undefined });
  }, [store, lessonView, step]);
}

function Sentence({ departure, ...step }: StepProps & { readonly departure: Departure }): ReactNode {
  const { session, loaded, progress } = step;
  const hasActed = useStore(
    session.store,
    ({ branches, branch }) => findBranch(branches, branch)?.edit?.kind === 'add',
  );
  // A question that is left to the sliders stays while they move, since the picture answers it.
  const isOpenQuestion = /[?？]$/.test(textInLanguage('en', loaded.lesson.steps[progress.step]!.says));
  if (departure === 'changed' && hasActed) return <Measured session={session} />;
  if (departure === 'changed' && !isOpenQuestion) return <Moved session={session} />;
  return departure === 'played' ? <EventSentence session={step.session} /> : <StepSentence {...step} />;
}

/** A step shows one moment, of which figures of the whole run would say nothing. So the picture alone answers a slider. */
function Moved({ session }: { readonly session: Session }): ReactNode {
  const text = useText();
  const change = useChangeLabel(session);
  return (
    <>
      {keepUnits(change)} <small>{text('present.back-to-step')}</small>
    </>
  );
}

/** What the learner's own action does. The run goes on to where that can be seen. */
function Measured({ session }: { readonly session: Session }): ReactNode {
  const outcome = useOutcome(session);
  const { show } = outcome;
  useEffect(() => show(), [show]);
  return <OutcomeSentence session={session} outcome={outcome} />;
}

/** A slider would give the answer to a question away, and solves a task only if that allows settings. */
function offersSliders({ question, task }: Partial<LessonStep> = {}): boolean {
  return task ? (task.allow ?? []).some(({ kind }) => kind === 'setting') : !question;
}

const isGraded = ({ lesson }: LoadedLesson): boolean => lesson.steps.some(({ question, task }) => question ?? task);

function Controls({ session, loaded, progress }: StepProps): ReactNode {
  const { step, responses } = progress;
  const { question, task } = loaded.lesson.steps[step]!;
  const planned = loaded.plan[step]!;
  const response = responses.find((each) => each.step === step);
  return (
    <>
      {question && planned.answer ? (
        <Choices session={session} question={question} planned={planned} chosen={response?.choice} />
      ) : null}
      {task && !planned.problem ? (
        <TaskPanel session={session} task={task} planned={planned} wasDone={response?.attempt !== undefined} />
      ) : null}
    </>
  );
}

function FinalScore({
  session,
  loaded,
  progress: { step, responses },
  save,
}: StepProps & { readonly save: () => void }): ReactNode {
  const text = useText();
  if (step < loaded.plan.length - 1 || !isGraded(loaded)) return null;
  const score = <Score session={session} loaded={loaded} responses={responses} />;
  if (responses.length === 0) return score;
  return (
    <div className="lessonrow lessonscore">
      {score}
      <button type="button" className="btn" onClick={save}>
        {text('lesson.result.save')}
      </button>
    </div>
  );
}

function NextLesson({ lesson }: { readonly lesson: NonNullable<LoadedLesson['next']> }): ReactNode {
  const text = useText();
  const title = lesson.title[useLanguage()];
  return (
    <a className="btn primary" href={lessonHash(lesson)} title={title}>
      {text('lesson.next-lesson')}
    </a>
  );
}

function listItems(
  { session, loaded, progress }: StepProps,
  text: ReturnType<typeof useText>,
  save: () => void,
): MenuItem[] {
  const isOwn = typeof session.store.getState().lesson?.content !== 'string' && !embedding;
  const hasResponses = progress.responses.length > 0;
  const edit = (): void =>
    void lessonController(session)
      .edit()
      .then(() => setPresenting(false));
  const items: MenuItem[] = [];
  if (isGraded(loaded) && hasResponses) {
    items.push({ id: 'result', name: text('lesson.result.save'), icon: 'save', onSelect: save });
  }
  // Editing would discard a learner's responses.
  if (isOwn && !hasResponses) items.push({ id: 'edit', name: text('lesson.edit'), icon: 'pen', onSelect: edit });
  return items;
}

/** Leads to the page of the lesson's run, or from a preview back to the editor. */
function leave(session: Session): void {
  const { lesson } = session.store.getState();
  const controller = lessonController(session);
  setPresenting(false);
  if (lesson?.progress.mode === 'preview' && controller.store.getState().loaded) void controller.edit();
  else if (lesson) session.store.setState({ lesson: { ...lesson, closed: true } });
}

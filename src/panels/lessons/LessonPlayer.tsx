import { useEffect, useRef, useState, type ReactNode } from 'react';
import { useStore } from 'zustand';
import {
  textInLanguage,
  type LessonAction,
  type LessonProgress,
} from '../../../workers/core/model/presentation/lesson.ts';
import { useLanguage, useText } from '../../base/i18n/text.ts';
import { IconButton } from '../../base/ui/IconButton.tsx';
import { Icon } from '../../base/ui/icons.tsx';
import { actionText } from '../../run/interventions/sentences.ts';
import { sessionNames } from '../../run/state/session-names.ts';
import { isSameAttempt } from './branches.ts';
import { lessonHash } from '../../run/persistence/route.ts';
import { noProgress } from '../../run/state/lesson.ts';
import type { Session } from '../../run/state/types.ts';
import { lessonController, type LoadedLesson } from './controller.ts';
import { QuestionPanel } from './QuestionPanel.tsx';
import { ResultDialog, Score } from './Result.tsx';
import { TaskPanel } from './TaskPanel.tsx';
import { problemText, Words } from './Words.tsx';
import './lessons.css';

type Props = {
  readonly session: Session;
  /** In an embed, this replaces Edit and Close, and the player takes no focus. */
  readonly exit?: ReactNode;
};

/** The current step of a session's lesson, with the buttons that lead through the steps. */
export function LessonPlayer({ session, exit }: Props): ReactNode {
  const text = useText();
  const language = useLanguage();
  const [controller] = useState(() => lessonController(session));
  const loaded = useStore(controller.store, (state) => state.loaded);
  const problem = useStore(controller.store, (state) => state.problem);
  const progress = useStore(session.store, (state) => state.lesson?.progress ?? noProgress);
  const failure = problem ? <p role="alert">{problemText(problem)}</p> : null;
  const isShown = loaded !== null && progress.step < loaded.plan.length;
  const lessonView = loaded?.lesson.steps.findLast(({ view }, at) => view && at <= progress.step)?.view;
  useEffect(() => {
    session.store.setState({ lessonView });
    return () => session.store.setState({ lessonView: undefined });
  }, [session, lessonView]);
  return (
    <section
      className="lesson"
      aria-label={loaded ? textInLanguage(language, loaded.lesson.title) || text('lesson.untitled') : undefined}
    >
      <div className="lessonstep" aria-live="polite">
        {isShown ? <Step key={progress.step} session={session} loaded={loaded} progress={progress} /> : null}
        {failure}
      </div>
      <div className="lessonbar">
        {isShown ? <Navigation session={session} loaded={loaded} progress={progress} exit={exit} /> : null}
        {exit ?? <Exits session={session} isLoaded={isShown} />}
      </div>
    </section>
  );
}

type StepProps = Props & { readonly loaded: LoadedLesson; readonly progress: LessonProgress };

function Step({ session, loaded, progress }: StepProps): ReactNode {
  const text = useText();
  const { step, responses } = progress;
  const { says, question, task } = loaded.lesson.steps[step]!;
  const planned = loaded.plan[step]!;
  const response = responses.find((each) => each.step === step);
  return (
    <>
      <p className="lessontext">
        {task ? <span className="turn">{text('lesson.your-turn')} </span> : null}
        <Words session={session} text={says} slots={planned.slots} />
      </p>
      <RunChanges session={session} loaded={loaded} progress={progress} />
      {planned.problem ? <p className="lessonnote">{problemText(planned.problem)}</p> : null}
      {question && planned.answer ? (
        <QuestionPanel session={session} question={question} planned={planned} chosen={response?.choice} />
      ) : null}
      {task && !planned.problem ? (
        <TaskPanel session={session} task={task} planned={planned} wasDone={response?.attempt !== undefined} />
      ) : null}
      {step === loaded.plan.length - 1 ? <Score session={session} loaded={loaded} responses={responses} /> : null}
    </>
  );
}

/** Tells the learner when a step changes the run or discards the learner's attempt. */
function RunChanges({ session, loaded, progress: { step, responses } }: StepProps): ReactNode {
  const text = useText();
  const { steps } = loaded.lesson;
  const list = (actions: readonly LessonAction[]): readonly string[] =>
    actions.map((action) =>
      action.kind === 'drop-message' || action.kind === 'drop'
        ? text('lesson.changes.drop')
        : actionText(action, sessionNames(session)),
    );
  const solution = loaded.plan[step - 1]?.solution;
  const response = responses.find((each) => each.step === step - 1);
  const attempt = response?.attempt ?? response?.failedAttempt;
  const isLeft = solution && attempt && !isSameAttempt(attempt, { interventions: solution });
  const own = steps[step]!.task ? [] : (steps[step]!.do ?? []);
  const said = [
    isLeft && solution.length === 0 && text('lesson.changes.original'),
    isLeft &&
      solution.length > 0 &&
      text('lesson.changes.solution', { actions: list(solution.map((each) => each.do)) }),
    own.length > 0 && text('lesson.changes.step', { actions: list(own) }),
  ].filter(Boolean);
  return said.length > 0 ? <p className="lessonnote">{said.join(' ')}</p> : null;
}

function Navigation({ session, loaded, progress, exit }: StepProps): ReactNode {
  const embedded = exit !== undefined;
  const text = useText();
  const language = useLanguage();
  const controller = lessonController(session);
  const [saving, setSaving] = useState(false);
  const next = useRef<HTMLButtonElement>(null);
  useEffect(() => {
    if (!embedded) next.current?.focus({ preventScroll: true });
  }, [embedded]);
  const { step } = progress;
  const { steps } = loaded.lesson;
  const isLast = step === steps.length - 1;
  const isGraded = steps.some(({ question, task }) => question ?? task);
  // The buttons are never disabled outright, which would drop the focus at either end.
  return (
    <>
      <button type="button" className="btn" aria-disabled={step === 0} onClick={() => void controller.move(-1)}>
        <Icon name="left" />
        {text('lesson.back')}
      </button>
      <span className="lessonplace">{text('lesson.place', { step: step + 1, steps: steps.length })}</span>
      <button
        ref={next}
        type="button"
        className="btn primary"
        aria-disabled={isLast}
        onClick={() => void controller.move(1)}
      >
        {text('lesson.next')}
        <Icon name="right" />
      </button>
      <Rail session={session} loaded={loaded} progress={progress} />
      {isGraded && (isLast || progress.responses.length > 0) ? (
        <button
          type="button"
          className="btn saveresult"
          data-last={isLast}
          aria-label={text('lesson.result.save')}
          onClick={() => setSaving(true)}
        >
          <Icon name="save" />
          <span>{text('lesson.result.save')}</span>
        </button>
      ) : null}
      {isLast && loaded.next ? (
        <a className="btn primary nextlesson" href={lessonHash(loaded.next)}>
          <span>{text('lesson.next-lesson', { title: loaded.next.title[language] })}</span>
        </a>
      ) : null}
      {saving ? <ResultDialog session={session} loaded={loaded} close={() => setSaving(false)} /> : null}
    </>
  );
}

/** The steps as a rail for the pointer. Keyboard users have Back and Next. */
function Rail({ session, loaded, progress }: StepProps): ReactNode {
  const text = useText();
  return (
    <span className="lessonrail">
      {loaded.lesson.steps.map(({ question, task }, index) => (
        <button
          key={index}
          type="button"
          tabIndex={-1}
          aria-label={text('lesson.go-to', { step: index + 1 })}
          aria-current={index === progress.step ? 'step' : undefined}
          data-asks={(question ?? task) !== undefined}
          data-passed={index <= progress.step}
          onClick={() => void lessonController(session).goTo(index)}
        />
      ))}
    </span>
  );
}

function Exits({ session, isLoaded }: Props & { readonly isLoaded: boolean }): ReactNode {
  const text = useText();
  const lesson = useStore(session.store, (state) => state.lesson);
  if (!lesson) return null;
  const edit = (): void => void lessonController(session).edit();
  const isPreview = lesson.progress.mode === 'preview';
  // Editing would discard a learner's responses.
  const isEditable = typeof lesson.content !== 'string' && lesson.progress.responses.length === 0;
  return (
    <span className="lessonexits">
      {isPreview && isLoaded ? (
        <button type="button" className="btn" onClick={edit}>
          <Icon name="pen" />
          {text('lesson.preview.end')}
        </button>
      ) : null}
      {!isPreview && isLoaded && isEditable ? (
        <IconButton icon="pen" name={text('lesson.edit')} onClick={edit} />
      ) : null}
      <IconButton
        icon="close"
        name={text('lesson.leave')}
        onClick={() => session.store.setState({ lesson: { ...lesson, closed: true } })}
      />
    </span>
  );
}

import type { ReactNode } from 'react';
import { useStore } from 'zustand';
import type { LessonAction, LessonProgress } from '../../../workers/core/model/presentation/lesson.ts';
import { useText } from '../../base/i18n/text.ts';
import { actionText } from '../../run/interventions/sentences.ts';
import { sessionNames } from '../../run/state/session-names.ts';
import type { Session } from '../../run/state/types.ts';
import { isSameAttempt } from './branches.ts';
import { lessonController, type LoadedLesson } from './controller.ts';
import { problemText, Words } from './Words.tsx';

type Props = { readonly session: Session; readonly loaded: LoadedLesson; readonly progress: LessonProgress };

/** What the current step says, or the answer to its question once that is asked for. */
export function StepSentence({ session, loaded, progress }: Props): ReactNode {
  const text = useText();
  const isRevealed = useStore(lessonController(session).store, (state) => state.isRevealed);
  const { step, responses } = progress;
  const { says, question, task } = loaded.lesson.steps[step]!;
  const { slots, answer, problem } = loaded.plan[step]!;
  if (isRevealed && answer) {
    const choice = responses.find((each) => each.step === step)?.choice;
    return (
      <>
        {choice === undefined ? null : (
          <b>{text(answer.correct.includes(choice) ? 'lesson.right' : 'lesson.wrong')} </b>
        )}
        <Words session={session} text={question?.explains ?? says} slots={question?.explains ? answer.slots : slots} />
      </>
    );
  }
  return (
    <>
      {task ? <b className="yourturn">{text('lesson.your-turn')} </b> : null}
      <Words session={session} text={says} slots={slots} />
      <RunChanges session={session} loaded={loaded} progress={progress} />
      {problem ? <small>{problemText(problem)}</small> : null}
    </>
  );
}

/** Tells the learner when a step changes the run or discards the learner's attempt. */
function RunChanges({ session, loaded, progress: { step, responses } }: Props): ReactNode {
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
  // The sentences of the course say what their steps do.
  const isOfCourse = typeof session.store.getState().lesson?.content === 'string';
  const own = steps[step]!.task || isOfCourse ? [] : (steps[step]!.do ?? []);
  const said = [
    isLeft && solution.length === 0 && text('lesson.changes.original'),
    isLeft &&
      solution.length > 0 &&
      text('lesson.changes.solution', { actions: list(solution.map((each) => each.do)) }),
    own.length > 0 && text('lesson.changes.step', { actions: list(own) }),
  ].filter(Boolean);
  return said.length > 0 ? <small>{said.join(' ')}</small> : null;
}

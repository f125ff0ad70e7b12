import { useId, type ReactNode } from 'react';
import { useStore } from 'zustand';
import type { PlannedStep } from '../../../workers/service/contract.ts';
import type { Question } from '../../../workers/core/model/presentation/lesson.ts';
import { useText } from '../../base/i18n/text.ts';
import { Icon } from '../../base/ui/icons.tsx';
import type { Session } from '../../run/state/types.ts';
import { lessonController } from './controller.ts';
import { Words } from './Words.tsx';

type Props = {
  readonly session: Session;
  readonly question: Question;
  readonly planned: PlannedStep;
  /** The prediction, once the answer has been shown. */
  readonly chosen: number | undefined;
};

/** A question: the learner predicts the outcome, then watches it. */
export function QuestionPanel({ session, question, planned, chosen }: Props): ReactNode {
  const text = useText();
  const name = useId();
  const controller = lessonController(session);
  const picked = useStore(controller.store, (state) => state.picked);
  const choice = chosen ?? picked;
  const correct = chosen === undefined ? [] : (planned.answer?.correct ?? []);
  const reveal = (): void => {
    if (choice !== null) void controller.reveal(choice);
  };
  return (
    <>
      <div className="lessonchoices" role="radiogroup" aria-label={text('lesson.choices')}>
        {question.choices.map(({ says }, index) => (
          <label key={index} data-correct={correct.includes(index)}>
            <input
              type="radio"
              name={name}
              checked={index === choice}
              disabled={chosen !== undefined}
              onChange={() => controller.pick(index)}
            />
            <span>
              <Words session={session} text={says} slots={planned.slots} />
            </span>
            {correct.includes(index) ? <small>{text('lesson.correct')}</small> : null}
          </label>
        ))}
      </div>
      <div className="lessonrow">
        {chosen === undefined ? (
          <p className="lessonnote">{text('lesson.predict')}</p>
        ) : (
          <p>
            <b>{text(correct.includes(chosen) ? 'lesson.right' : 'lesson.wrong')}</b>{' '}
            <Words session={session} text={question.explains ?? ''} slots={planned.answer?.slots ?? {}} />
          </p>
        )}
        <button
          type="button"
          className={chosen === undefined ? 'btn primary' : 'btn'}
          aria-disabled={choice === null}
          onClick={reveal}
        >
          <Icon name="play" size={14} />
          {text('lesson.reveal')}
        </button>
      </div>
    </>
  );
}

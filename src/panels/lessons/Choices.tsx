import { useId, type ReactNode } from 'react';
import { useStore } from 'zustand';
import type { PlannedStep } from '../../../workers/service/contract.ts';
import type { Question } from '../../../workers/core/model/presentation/lesson.ts';
import { useText } from '../../base/i18n/text.ts';
import type { Session } from '../../run/state/types.ts';
import { lessonController } from './controller.ts';
import { Words } from './Words.tsx';

type Props = {
  readonly session: Session;
  readonly question: Question;
  readonly planned: PlannedStep;
  /** The prediction that counts. */
  readonly chosen: number | undefined;
};

/** The choices of a question. The learner predicts the outcome, and Next shows it. */
export function Choices({ session, question, planned, chosen }: Props): ReactNode {
  const text = useText();
  const name = useId();
  const controller = lessonController(session);
  const { picked, isRevealed } = useStore(controller.store);
  const correct = isRevealed ? (planned.answer?.correct ?? []) : [];
  return (
    <div className="lessonchoices" role="radiogroup" aria-label={text('lesson.choices')}>
      {question.choices.map(({ says }, index) => (
        <label key={index} data-correct={correct.includes(index)}>
          <input
            type="radio"
            name={name}
            checked={index === (chosen ?? picked)}
            disabled={isRevealed || chosen !== undefined}
            onChange={() => controller.pick(index)}
          />
          <span>
            <Words session={session} text={says} slots={planned.slots} />
          </span>
          {correct.includes(index) ? <small>{text('lesson.correct')}</small> : null}
        </label>
      ))}
    </div>
  );
}

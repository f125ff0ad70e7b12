import type { ReactNode } from 'react';
import { textInLanguage, type LessonStep } from '../../../../workers/core/model/presentation/lesson.ts';
import { stageViewKinds } from '../../../../workers/core/model/presentation/stage-view.ts';
import type { PlannedStep } from '../../../../workers/service/contract.ts';
import { formatInstant } from '../../../base/i18n/format.ts';
import { useLanguage, useText } from '../../../base/i18n/text.ts';
import { IconButton } from '../../../base/ui/IconButton.tsx';
import type { Session } from '../../../run/state/types.ts';
import { problemText } from '../Words.tsx';
import { fixedAt, kindOf, movedTo } from './draft.ts';
import { MomentField, Select, TextField } from './fields.tsx';
import { QuestionFields } from './QuestionFields.tsx';
import { TaskFields } from './TaskFields.tsx';
import type { Vocabulary } from './vocabulary.ts';

type Props = {
  readonly session: Session;
  readonly step: LessonStep;
  readonly index: number;
  readonly count: number;
  readonly planned: PlannedStep | undefined;
  readonly vocabulary: Vocabulary;
  readonly isOpen: boolean;
  readonly open: () => void;
  readonly change: (step: LessonStep) => void;
  readonly move: (by: 1 | -1) => void;
  readonly remove: () => void;
};

/** One line for a step, and below it the step's fields while it is open. */
export function StepItem(props: Props): ReactNode {
  const { step, index, planned, isOpen, open } = props;
  const text = useText();
  const language = useLanguage();
  const time = (fixedAt(step.when) ?? planned?.at)?.time;
  return (
    <li data-open={isOpen}>
      <button type="button" className="editstep" aria-expanded={isOpen} onClick={open}>
        <i>{index + 1}</i>
        <b>{text(`lesson.editor.${kindOf(step)}`)}</b>
        <span>{textInLanguage(language, step.says)}</span>
        <time>{time === undefined ? null : formatInstant(time)}</time>
      </button>
      {planned?.problem ? (
        <p className="edittrial" data-warns>
          {problemText(planned.problem)}
        </p>
      ) : null}
      {isOpen ? <StepFields {...props} /> : null}
    </li>
  );
}

function StepFields({ session, step, index, count, planned, vocabulary, change, move, remove }: Props): ReactNode {
  const text = useText();
  const { question, task } = step;
  const shared = { session, planned, vocabulary };
  return (
    <div className="editfields">
      <TextField
        label={text(`lesson.editor.${kindOf(step)}.says`)}
        value={step.says}
        change={(says) => change({ ...step, says })}
        isFirst
      />
      {question ? (
        <QuestionFields {...shared} question={question} change={(now) => change({ ...step, question: now })} />
      ) : null}
      {task ? <TaskFields {...shared} task={task} change={(now) => change({ ...step, task: now })} /> : null}
      <ViewField step={step} change={change} />
      <MomentField
        session={session}
        label={text('lesson.editor.moment')}
        time={(fixedAt(step.when) ?? planned?.at)?.time}
        change={(at) => change(movedTo(step, at))}
      />
      <div className="editrow">
        <IconButton icon="up" name={text('lesson.editor.up')} aria-disabled={index === 0} onClick={() => move(-1)} />
        <IconButton
          icon="down"
          name={text('lesson.editor.down')}
          aria-disabled={index === count - 1}
          onClick={() => move(1)}
        />
        <span className="grow" />
        <IconButton icon="bin" name={text('lesson.editor.remove')} onClick={remove} />
      </div>
    </div>
  );
}

function ViewField({ step: { view, ...step }, change }: Pick<Props, 'step' | 'change'>): ReactNode {
  const text = useText();
  const choose = (chosen: string): void => {
    const kind = stageViewKinds.find((each) => each === chosen);
    change(kind ? { ...step, view: { kind } } : step);
  };
  const options = stageViewKinds.map((kind) => [kind, text(`stage-view.${kind}`)] as const);
  return (
    <div className="editrow">
      <Select
        label={text('stage-view.choose')}
        value={view?.kind ?? ''}
        options={[['', text('stage-view.same')], ...options]}
        change={choose}
      />
    </div>
  );
}

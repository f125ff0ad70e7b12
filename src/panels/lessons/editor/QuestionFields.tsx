import { useId, type ReactNode } from 'react';
import { CHOICES_MAX, type Choice, type Question } from '../../../../workers/core/model/presentation/lesson.ts';
import type { PlannedStep } from '../../../../workers/service/contract.ts';
import { useText } from '../../../base/i18n/text.ts';
import { IconButton } from '../../../base/ui/IconButton.tsx';
import { Icon } from '../../../base/ui/icons.tsx';
import type { Session } from '../../../run/state/types.ts';
import { Conditions } from './Conditions.tsx';
import { fixedAt } from './draft.ts';
import { LineField, MomentField, TextField } from './fields.tsx';
import type { Vocabulary } from './vocabulary.ts';

type Props = {
  readonly session: Session;
  readonly question: Question;
  readonly planned: PlannedStep | undefined;
  readonly vocabulary: Vocabulary;
  readonly change: (question: Question) => void;
};

function marked(choices: readonly Choice[], correct: number): readonly Choice[] {
  return choices.map(({ says }, index) => (index === correct ? { says, correct: true } : { says }));
}

export function QuestionFields({ session, question, planned, vocabulary, change }: Props): ReactNode {
  const text = useText();
  const name = useId();
  const { choices, reveal, explains = '' } = question;
  const setChoices = (now: readonly Choice[]): void => change({ ...question, choices: now });
  const runDecides = choices.some(({ facts }) => facts);
  const toggle = (): void =>
    setChoices(runDecides ? marked(choices, 0) : choices.map(({ says }) => ({ says, facts: [] })));
  return (
    <>
      <fieldset>
        <legend>{text(runDecides ? 'lesson.editor.choices.run' : 'lesson.editor.choices')}</legend>
        {choices.map((choice, index) => (
          <div key={index} className="editchoice">
            <div className="editrow">
              <input
                type="radio"
                name={name}
                aria-label={text('lesson.editor.choice.correct', { number: index + 1 })}
                checked={runDecides ? planned?.answer?.correct[0] === index : choice.correct === true}
                disabled={runDecides}
                onChange={() => setChoices(marked(choices, index))}
              />
              <LineField
                label={text('lesson.editor.choice', { number: index + 1 })}
                value={choice.says}
                change={(says) => setChoices(choices.with(index, { ...choice, says }))}
              />
              <IconButton
                icon="close"
                name={text('lesson.editor.choice.remove', { number: index + 1 })}
                disabled={choices.length <= 2}
                onClick={() => setChoices(choices.toSpliced(index, 1))}
              />
            </div>
            {runDecides ? (
              <Conditions
                facts={choice.facts ?? []}
                vocabulary={vocabulary}
                change={(facts) => setChoices(choices.with(index, { ...choice, facts }))}
              />
            ) : null}
          </div>
        ))}
        <div className="editrow">
          <button
            type="button"
            className="btn ghost"
            disabled={choices.length >= CHOICES_MAX}
            onClick={() => setChoices([...choices, { says: '' }])}
          >
            <Icon name="plus" size={14} />
            {text('lesson.editor.choice.add')}
          </button>
          <label className="editrow">
            <input type="checkbox" checked={runDecides} onChange={toggle} />
            {text('lesson.editor.run-decides')}
          </label>
        </div>
      </fieldset>
      <MomentField
        session={session}
        label={text('lesson.editor.reveal')}
        time={(fixedAt(reveal) ?? planned?.answer?.at)?.time}
        change={(at) => change({ ...question, reveal: { at } })}
      />
      <TextField
        label={text('lesson.editor.explains')}
        value={explains}
        change={(now) => change({ ...question, explains: now })}
      />
    </>
  );
}

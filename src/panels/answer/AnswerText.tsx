import { Fragment, type ReactNode } from 'react';
import { slotsOf, splitAnswer, type RunDifference } from '../../../workers/core/model/presentation/answer.ts';
import { textInLanguage } from '../../../workers/core/model/presentation/lesson.ts';
import { keepUnits } from '../../base/i18n/keep-units.tsx';
import { runtimeKey } from '../../base/i18n/keys.ts';
import { Text } from '../../base/i18n/Text.tsx';
import { translateOr, useLanguage, useText } from '../../base/i18n/text.ts';
import { violationText } from '../../run/checks/violations.ts';

const outcomeText = (outcome: string): string => translateOr(`outcome.${outcome}`, outcome);

/** The scenario's own answer with its figures in bold, or else the differences. A file's text is never markup. */
export function AnswerText({ answer: { written, sentences } }: { readonly answer: RunDifference }): ReactNode {
  const text = useText();
  const language = useLanguage();
  if (written) {
    const pieces = splitAnswer(textInLanguage(language, written.text));
    return pieces.map((piece, at) =>
      at % 2 === 0 ? keepUnits(piece) : <b key={at}>{keepUnits(written.slots[piece]!)}</b>,
    );
  }
  return sentences.map((sentence, at) => {
    const { key, args } = sentence;
    const { violation, outcome, needs, before = null } = args;
    const named = {
      ...slotsOf(sentence, language),
      ...(typeof violation === 'string' && { violation: violationText(violation, text) }),
      ...(typeof needs === 'string' && { needs: translateOr(`setting.${needs.replace(': ', '.')}`, needs) }),
      ...(typeof outcome === 'string' && { outcome: outcomeText(outcome), before: outcomeText(String(before)) }),
    };
    return (
      <Fragment key={at}>
        <Text id={runtimeKey(key)} args={named} />
        {language === 'en' ? ' ' : null}
      </Fragment>
    );
  });
}

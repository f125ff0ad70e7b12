/** Finds the moment at which the picture shows what a scenario's answer says. */
import { splitAnswer } from '../../core/model/presentation/answer.ts';
import type { AnswerMoment } from '../../core/model/presentation/key-steps.ts';
import { textInLanguage } from '../../core/model/presentation/lesson.ts';
import type { Suggestion } from '../../core/model/presentation/suggestion.ts';

/** A count is reached only at the end of the run. A duration, an outcome or the value of one note is no count. */
export function defaultMoment({ answer = '', figures = [] }: Suggestion, isPair: boolean): AnswerMoment {
  const slots = splitAnswer(textInLanguage('en', answer)).filter((_piece, at) => at % 2 === 1);
  const shown = slots.filter((slot) => isPair || !slot.startsWith('before.'));
  const isCount = (name: string): boolean => {
    const { first, last, route, metric = name } = figures.find((figure) => figure.name === name) ?? {};
    return !name.endsWith('Ms') && metric !== 'outcome' && (first ?? last ?? route) === undefined;
  };
  return shown.some((slot) => isCount(slot.split('.').at(-1)!)) ? 'end' : 'last-step';
}

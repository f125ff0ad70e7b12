/** A prediction in sentences, for the command line, the report and the page. */
import type { Limit } from '../../../core/contract/sweep.ts';
import type { Prediction } from '../../../core/model/prediction.ts';
import { nameParts } from '../../../core/model/recorded.ts';
import { translator, type InEachLanguage } from '../../../core/model/presentation/language.ts';
import { texts as en } from './text.en.ts';
import { texts as zh } from './text.zh.ts';

type Language = keyof InEachLanguage;

const wordsIn = (language: Language) => translator<keyof typeof en>({ en, zh }, language);

/** Names the first limit, or states that the recording shows no limit. */
export function describeKnownLimit({ limit }: Prediction, language: Language): string {
  const text = wordsIn(language);
  if (!limit) return text('limit.none');
  const what = text(`limit.${limit.kind}`, nameParts(limit.name));
  const first = text('limit.first', { what, name: limit.name, value: limit.value!, rate: limit.requestsPerS });
  return first + text('limit.chance', { percent: Math.max(1, Math.round(100 * limit.error)) });
}

export function describeNeed({ name, kind, needed }: Prediction['unknown'][number], language: Language): string {
  return wordsIn(language)(`need.${kind}`, { ...nameParts(name), needed, s: needed === 1 ? '' : 's' });
}

/** The sentence that introduces the list of required resources. */
export function introduceNeeds({ requestsPerS }: Prediction, language: Language): string {
  return wordsIn(language)('need.all', { rate: requestsPerS, s: requestsPerS === 1 ? '' : 's' });
}

/** Why no value holds, or what goes wrong beyond the last one if nothing saturates; and how the runs' start matters. */
export function explainLimit(limit: Limit, language: Language): string[] {
  const { value, beyond, startsCold, isWarmed, interval } = limit;
  const text = wordsIn(language);
  if (limit.restsOnDefaults) return [text('limit.defaults')];
  const error = interval && value && Math.max(value - interval.low, interval.high - value) / value;
  return [
    ...(error ? [text('limit.interval', { percent: Math.ceil(100 * error) })] : []),
    ...(beyond?.cause ? [text('limit.cause', { cause: beyond.cause[language] })] : []),
    ...(value === null && isWarmed ? [text('limit.warm')] : []),
    ...(limit.isIncomplete ? [text('limit.incomplete')] : []),
    ...(startsCold === false ? [text('limit.cold')] : []),
  ];
}

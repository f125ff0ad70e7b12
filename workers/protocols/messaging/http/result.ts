import type { ResultDescriber } from '../../../core/model/result.ts';
import { formatFigure } from '../../../core/model/presentation/answer.ts';

export const httpResult: ResultDescriber = (changed, without) => {
  const [now, before] = [changed.metric('pageCompleteMs'), without.metric('pageCompleteMs')];
  if (now === null) return { key: 'answer.page.none', args: {} };
  const args = { now: formatFigure('Ms', now), before: formatFigure('Ms', before ?? '∞') };
  return { key: args.now === args.before ? 'answer.page' : 'answer.page.new', args };
};

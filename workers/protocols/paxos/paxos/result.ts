import type { ResultTeller } from '../../../core/model/result.ts';

export const paxosResult: ResultTeller = (changed, without) => {
  const [outcome = null, before = null] = [changed, without].map(({ agreement }) => agreement?.value);
  if (outcome === null) return { key: before === null ? 'answer.outcome.never' : 'answer.outcome.none', args: {} };
  const form = before === null ? 'first' : outcome === before ? 'same' : 'new';
  return { key: `answer.outcome.${form}`, args: { outcome, before } };
};

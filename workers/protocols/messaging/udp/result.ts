import type { ResultDescriber } from '../../../core/model/result.ts';

export const udpResult: ResultDescriber = (changed, without) => {
  const [now, before] = [changed, without].map(({ running }) =>
    running.reduce((sum, { view }) => sum + view.numbers['received']!, 0),
  );
  return now === before ? null : { key: 'answer.datagrams', args: { now: now!, before: before! } };
};

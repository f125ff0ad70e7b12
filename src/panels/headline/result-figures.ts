/** The figures of a finite job, such as an election: its result, the time that it took, and its messages. */
import type { HeadlineReading, HeadlineSubject } from '../../../workers/core/model/headline.ts';
import { formatCount } from '../../base/i18n/format.ts';
import type { DisplayNames } from '../../base/i18n/names.ts';
import { translateOr, type Translate } from '../../base/i18n/text.ts';
import { latency } from '../charts/amounts.ts';
import { metricFigure, type Figure } from './figures.ts';

const FIGURES_MAX = 3;

export function plainFigure(id: string, name: string, shown: Figure['shown'], series: Figure['series'] = []): Figure {
  const plain = { period: '', definition: '', format: formatCount, isAlarming: () => false, formula: () => '' };
  return { ...plain, id, name, shown, series };
}

const word = (number: string) => ({ number, unit: '' });

const doneSeries: Figure['series'] = [{ name: '', value: ({ done }) => done }];

/** @param readings of all runs, over their whole computed length: a tile must not appear in the middle of a run */
function result({ unit }: HeadlineSubject, readings: readonly HeadlineReading[], text: Translate, names: DisplayNames) {
  const none = text('headline.result.none');
  if (readings.some(({ leaders = [] }) => leaders.length > 0)) {
    const leading = ({ leaders = [] }: HeadlineReading) => word(leaders.map(names.node).join(', ') || none);
    return plainFigure('result', text('headline.result.leader'), leading);
  }
  if (readings.some(({ agreement }) => agreement)) {
    const outcome = ({ agreement }: HeadlineReading) => {
      const { value = null } = agreement ?? {};
      return word(value === null ? text('headline.result.open') : translateOr(`outcome.${value}`, value));
    };
    return plainFigure('result', text('headline.result.outcome'), outcome);
  }
  if (unit === 'packets') return null;
  const share = ({ done, offered }: HeadlineReading) => word(`${formatCount(done)} / ${formatCount(offered)}`);
  return plainFigure('result', text('headline.result.done'), share, doneSeries);
}

const lastArrival: Figure['shown'] = ({ lastDoneAt }) => (lastDoneAt === null ? null : latency(lastDoneAt));
const received: Figure['shown'] = ({ done }) => word(formatCount(done));

/** @returns null for a run with ongoing traffic */
export function resultFigures(
  subject: HeadlineSubject,
  readings: readonly HeadlineReading[],
  text: Translate,
  names: DisplayNames,
): readonly Figure[] | null {
  const { resultMetrics, unit } = subject;
  if (!resultMetrics) return null;
  const all = [
    result(subject, readings, text, names),
    ...resultMetrics.map((metric) => metricFigure(metric, metric, text)),
    resultMetrics.some((metric) => metric.endsWith('Ms'))
      ? null
      : plainFigure('time', text('headline.result.time'), lastArrival),
    unit === 'packets' ? plainFigure('messages', text('headline.result.messages'), received, doneSeries) : null,
  ];
  return all.filter((each) => each !== null).slice(0, FIGURES_MAX);
}

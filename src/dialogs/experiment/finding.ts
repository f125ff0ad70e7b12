import { KEEPS_UP } from '../../../workers/analysis/sweep/report/limit/verdict.ts';
import { spreadOf } from '../../../workers/analysis/sweep/report/points.ts';
import { explainLimit } from '../../../workers/analysis/sweep/report/prediction-text.ts';
import { parseExpectation } from '../../../workers/core/model/expectation.ts';
import type { Limit } from '../../../workers/service/contract.ts';
import type { Translate } from '../../base/i18n/text.ts';
import { metricName } from '../../panels/shared/metric-name.ts';
import type { ChartProps } from './Curves.tsx';
import { figure } from './names.ts';

/** The lowest and the highest median: along a single curve, or among several curves at their last value. */
export function findingOf({ axes, points, metric, titles }: ChartProps['chart'], text: Translate): string {
  const last = axes[0]!.values.at(-1)!.label;
  const isCompared = axes.length > 1;
  const measured = points
    .filter(({ labels }) => !isCompared || labels[0] === last)
    .flatMap((point) => {
      const spread = spreadOf(point, metric);
      return spread ? [{ name: point.labels.at(-1)!, value: spread.median }] : [];
    })
    .sort((a, b) => a.value - b.value);
  const [low, high] = [measured[0], measured.at(-1)];
  if (!low || !high) return '';
  const args = { metric: titles.y, at: last, low: figure(low.value), high: figure(high.value) };
  if (args.low === args.high) return text(isCompared ? 'experiment.finding.equal' : 'experiment.finding.flat', args);
  const named = { ...args, lowest: low.name, highest: high.name };
  return text(isCompared ? 'experiment.finding.compared' : 'experiment.finding.curve', named);
}

/** Replaces the metric's name in an expectation with its label. A failed check has only a name, and stays as it is. */
function wordExpectation(expectation: string): string {
  const name = parseExpectation(expectation)?.name;
  return name ? expectation.replace(name, () => metricName(name)) : expectation;
}

export function describeLimit(found: Limit, setting: string, text: Translate, language: 'en' | 'zh'): string {
  if (found.restsOnDefaults) return explainLimit(found, language).join(' ');
  const { isHighest, label, throughputPerS, requestsPerS, beyond, band } = found;
  const holds = beyond === null ? 'everywhere' : isHighest ? 'up-to' : 'down-to';
  const missed = beyond?.missed.filter((each) => each !== KEEPS_UP).map(wordExpectation) ?? [];
  const edge = (limit: Limit): string =>
    requestsPerS === undefined ? (limit.label ?? '–') : figure(limit.throughputPerS);
  const sentences = [
    requestsPerS === undefined
      ? text(label === null ? 'experiment.limit.nowhere' : `experiment.limit.${holds}`, {
          setting,
          value: label,
          rate: figure(throughputPerS),
        })
      : text('experiment.limit.handles', { rate: figure(requestsPerS) }),
    beyond?.bottleneck && !beyond.cause && text('experiment.limit.bottleneck', { part: beyond.bottleneck }),
    ...explainLimit(found, language),
    missed.length > 0 && text('experiment.limit.missed', { missed: missed.join(', ') }),
    band && text('experiment.limit.band', { fewest: edge(band.fewest), twice: edge(band.twice) }),
  ];
  return sentences.filter(Boolean).join(' ');
}

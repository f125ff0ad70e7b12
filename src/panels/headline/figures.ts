/** The figures of the strip: delay, throughput and reliability of the trailing window, and the protocol's own metrics. */
import { nameUnit } from '../../../workers/analysis/runs/effect/words.ts';
import { type HeadlineReading, type HeadlineSubject } from '../../../workers/core/model/headline.ts';
import { MILLISECOND, SECOND } from '../../../workers/core/model/time.ts';
import { countJudged } from '../../../workers/core/model/work/measure.ts';
import { formatCount, formatDuration, formatNumber } from '../../base/i18n/format.ts';
import { currentLanguage, translateOr, type Translate } from '../../base/i18n/text.ts';
import { bandwidth, formatAmount, latency, writeAmount, type Amount } from '../charts/amounts.ts';
import type { RunHeadline } from './useHeadlines.ts';
import { formatReliability } from '../../../workers/core/util/share.ts';

export type Figure = {
  /** `delay`, `throughput`, `reliability`, `key`, or the name of a metric. */
  readonly id: string;
  readonly name: string;
  /** The period that is measured. */
  readonly period: string;
  /** The figure's definition, for the tooltip. */
  readonly definition: string;
  /** A line below the value, such as the value without the change. */
  readonly detail?: string;
  /** The lines of its chart. The last one is the sparkline. */
  readonly series: readonly { readonly name: string; readonly value: (reading: HeadlineReading) => number | null }[];
  readonly format: (value: number) => string;
  /** Null while there is nothing to measure. */
  readonly shown: (reading: HeadlineReading, run?: RunHeadline) => Amount | null;
  readonly isAlarming: (reading: HeadlineReading) => boolean;
  /** The calculation, with the reading's numbers. Empty while there are none. */
  readonly formula: (reading: HeadlineReading) => string;
};

export const inMilliseconds = (value: number): string => formatAmount(value * MILLISECOND, 'time');

/** The units on which delay and reliability rest. */
const sampleOf = ({ lastUnits, recent }: HeadlineReading) => lastUnits ?? recent;

/** Whether units have failed or are overdue, and none is done. Their waits would be mistaken for response times. */
const hasNoneDone = (reading: HeadlineReading): boolean =>
  sampleOf(reading).done === 0 && sampleOf(reading).reliability !== null;

function delay({ unit }: HeadlineSubject, period: string, text: Translate): Figure {
  return {
    id: 'delay',
    name: text('headline.delay'),
    period,
    definition: text('headline.delay.definition', { span: text(`headline.${unit}.delay`) }),
    series: [
      { name: 'p50', value: (reading) => sampleOf(reading).delayP50Ms },
      { name: 'p99', value: (reading) => sampleOf(reading).delayP99Ms },
    ],
    format: inMilliseconds,
    shown(reading) {
      const sample = sampleOf(reading);
      if (hasNoneDone(reading)) return { number: text('headline.none-done'), unit: '' };
      if (sample.delayP99Ms === null) return null;
      const amount = latency(sample.delayP99Ms * MILLISECOND);
      // Where the slowest 1% still wait, their delay is not known yet.
      return sample.overdue > countJudged(sample) / 100 ? { ...amount, number: `≥ ${amount.number}` } : amount;
    },
    isAlarming: hasNoneDone,
    formula: ({ delayMeanMs, overdueAfter }) =>
      delayMeanMs === null
        ? ''
        : text(unit === 'packets' || overdueAfter === null ? 'headline.delay.plain' : 'headline.delay.formula', {
            span: text(`headline.${unit}.delay`),
            mean: inMilliseconds(delayMeanMs),
          }),
  };
}

function throughput({ unit }: HeadlineSubject, period: string, text: Translate): Figure {
  const perSecond = text(`headline.${unit}.rate`);
  const rate = (value: number): string => formatNumber(value, 3);
  const rateNow = ({ recent, offered }: HeadlineReading) => (offered === 0 ? null : (recent.throughputPerS ?? 0));
  // A reading's own throughput ends at the last event whenever no work is open, which would leave out the pause since.
  const rateSoFar = ({ done, time }: HeadlineReading): string => rate((done * SECOND) / time || 0);
  return {
    id: 'throughput',
    name: text('headline.throughput'),
    period,
    definition: text('headline.throughput.definition'),
    series: [{ name: '', value: rateNow }],
    format: (value) => formatAmount(value, 'rate'),
    shown: (reading) => (reading.offered === 0 ? null : { number: rate(rateNow(reading)!), unit: perSecond }),
    isAlarming: ({ recent }) => recent.reliability === 0,
    formula: (reading) =>
      reading.offered === 0
        ? ''
        : text('headline.throughput.formula', {
            done: formatCount(reading.done),
            seconds: formatNumber(reading.time / SECOND, 4),
            rate: `${rateSoFar(reading)} ${perSecond}`,
          }),
  };
}

function reliability({ unit }: HeadlineSubject, period: string, text: Translate): Figure {
  return {
    id: 'reliability',
    name: text(unit === 'packets' ? 'headline.packets-delivered' : 'headline.reliability'),
    period: text('headline.scope', { unit: nameUnit(unit)[currentLanguage()], period }),
    definition: text('headline.reliability.definition'),
    series: [{ name: '', value: (reading) => sampleOf(reading).reliability }],
    format: formatReliability,
    shown(reading) {
      const share = sampleOf(reading).reliability;
      return share === null ? null : { number: formatReliability(share), unit: '' };
    },
    isAlarming: (reading) => unit !== 'packets' && (sampleOf(reading).reliability ?? 1) < 1,
    formula(reading) {
      if (reading.reliability === null) return '';
      const formula = text('headline.reliability.formula', {
        percent: formatReliability(reading.reliability),
        done: formatCount(reading.done),
        failed: formatCount(reading.failed),
        overdue: text('headline.outcome.overdue', { count: formatCount(reading.overdue) }),
      });
      return unit === 'entries' ? text('headline.entries.left-out', { formula }) : formula;
    },
  };
}

/** The name of a metric ends in its unit: `Convergence time (ms)`. */
const UNIT_AT_END = /^(.*?)\s*[(（]([^()（）]{1,8})[)）]$/u;

export function metricFigure(id: string, metric: string, text: Translate): Figure {
  const whole = translateOr(`metric.${metric}`, metric);
  const [, name = whole, unit = ''] = UNIT_AT_END.exec(whole) ?? [];
  const definition = translateOr(`metric.${metric}.how`, '');
  const amountOf = (value: number): Amount => {
    if (metric.endsWith('Ms') && value > 0) return latency(value * MILLISECOND);
    return metric.endsWith('Mbps') ? bandwidth(value * 1e6) : { number: formatNumber(value, 3), unit };
  };
  const valueIn = ({ metrics }: HeadlineReading): number | null => metrics[metric] ?? null;
  return {
    id,
    name,
    period: '',
    definition,
    detail: translateOr(`metric.${metric}.scope`, ''),
    series: [{ name: '', value: valueIn }],
    format: (value) => writeAmount(amountOf(value)),
    shown: (reading) => (valueIn(reading) === null ? null : amountOf(valueIn(reading)!)),
    isAlarming: () => false,
    formula: () => definition + text('headline.key.formula', { metric }),
  };
}

/** A protocol's metric, with "so far" in place of a missing unit, unless the metric names a scope of its own. */
function totalFigure(id: string, metric: string, text: Translate): Figure {
  const figure = metricFigure(id, metric, text);
  const shown = (reading: HeadlineReading): Amount | null => {
    const amount = figure.shown(reading);
    return amount && { ...amount, unit: amount.unit || text('headline.so-far') };
  };
  return figure.detail ? figure : { ...figure, shown };
}

/** A figure of the whole run says so where the strip has one like it for the last moments. */
export function titleOfTotal(metric: string, name: string, text: Translate): string {
  return /delay|waitMean|throughput|reliability/i.test(metric) ? text('headline.overall', { name }) : name;
}

/** The window's length is the same all through a run. */
export const periodName = ({ window }: HeadlineSubject, text: Translate): string =>
  text('headline.last', { window: formatDuration(window) });

/** Says that delay and reliability reach back beyond the window; empty if they do so in no run. */
export function describeSample(
  { unit }: HeadlineSubject,
  readings: readonly HeadlineReading[],
  text: Translate,
): string {
  const counts = readings.flatMap(({ lastUnits }) => (lastUnits ? lastUnits.done + lastUnits.failed : []));
  return counts.length === 0
    ? ''
    : text('headline.sample', { count: Math.max(...counts), unit: nameUnit(unit)[currentLanguage()] });
}

/**
 * The strip's three figures, and the protocol's key metric, which only the drawer shows.
 * @param readings of each run, at the playhead
 */
export function figuresOf(
  subject: HeadlineSubject,
  readings: readonly HeadlineReading[],
  text: Translate,
): readonly Figure[] {
  const { keyMetric, idleMetrics } = subject;
  const main =
    readings.some(({ offered }) => offered > 0) || idleMetrics.length === 0
      ? [delay, throughput, reliability].map((figure) => figure(subject, periodName(subject, text), text))
      : idleMetrics.map((metric) => totalFigure(metric, metric, text));
  if (keyMetric === null) return main;
  const key = totalFigure('key', keyMetric, text);
  return [...main, { ...key, name: titleOfTotal(keyMetric, key.name, text) }];
}

/** The figures of the strip: delay, throughput, reliability, and the protocol's key metric. */
import type { HeadlineReading, HeadlineSubject } from '../../../workers/core/model/headline.ts';
import { MILLISECOND, SECOND } from '../../../workers/core/model/time.ts';
import { formatCount, formatNumber } from '../../base/i18n/format.ts';
import { translateOr, type Translate } from '../../base/i18n/text.ts';
import { formatAmount, latency, type Amount } from '../charts/amounts.ts';

export type FigureId = 'delay' | 'throughput' | 'reliability' | 'key';

/** A number with what stands before it, such as `p99`. */
export type Shown = Amount & { readonly label?: string };

export type Figure = {
  readonly id: FigureId;
  readonly name: string;
  /** What is measured, in a few words. */
  readonly about: string;
  /** The lines of its chart. The last one is the sparkline. */
  readonly series: readonly { readonly name: string; readonly value: (reading: HeadlineReading) => number | null }[];
  readonly format: (value: number) => string;
  /** Empty while there is nothing to measure. */
  readonly shown: (reading: HeadlineReading) => readonly Shown[];
  /** The calculation, with the reading's numbers. */
  readonly formula: (reading: HeadlineReading) => string;
};

const inMilliseconds = (value: number): string => formatAmount(value * MILLISECOND, 'time');

function delay({ unit }: HeadlineSubject, text: Translate): Figure {
  return {
    id: 'delay',
    name: text('headline.delay'),
    about: text(`headline.${unit}.delay`),
    series: [
      { name: 'p50', value: ({ delayP50Ms }) => delayP50Ms },
      { name: 'p99', value: ({ delayP99Ms }) => delayP99Ms },
    ],
    format: inMilliseconds,
    shown: ({ delayP50Ms, delayP99Ms }) =>
      delayP50Ms === null || delayP99Ms === null
        ? []
        : [
            { label: 'p50', ...latency(delayP50Ms * MILLISECOND) },
            { label: 'p99', ...latency(delayP99Ms * MILLISECOND) },
          ],
    formula: ({ delayMeanMs, delivered }) =>
      text('headline.delay.formula', {
        sum: inMilliseconds((delayMeanMs ?? 0) * delivered),
        delivered: formatCount(delivered),
        mean: inMilliseconds(delayMeanMs ?? 0),
      }),
  };
}

function throughput({ unit }: HeadlineSubject, text: Translate): Figure {
  const perSecond = text(`headline.${unit}.rate`);
  return {
    id: 'throughput',
    name: text('headline.throughput'),
    about: text('headline.throughput.about'),
    series: [{ name: '', value: ({ throughputPerS }) => throughputPerS }],
    format: (value) => formatAmount(value, 'rate'),
    shown: ({ throughputPerS }) =>
      throughputPerS === null ? [] : [{ number: formatNumber(throughputPerS, 3), unit: perSecond }],
    formula: ({ delivered, time, throughputPerS }) =>
      text('headline.throughput.formula', {
        delivered: formatCount(delivered),
        seconds: formatNumber(time / SECOND, 4),
        rate: `${formatNumber(throughputPerS ?? 0, 3)} ${perSecond}`,
      }),
  };
}

/** To a tenth of a per cent, rounded down: 100% says that nothing is lost. */
function percentOf(part: number): string {
  return formatNumber(Math.floor(part * 1000 + 1e-9) / 10);
}

function reliability({ unit }: HeadlineSubject, text: Translate): Figure {
  return {
    id: 'reliability',
    name: text('headline.reliability'),
    about: text(unit === 'requests' ? 'headline.answered' : 'headline.delivered'),
    series: [{ name: '', value: (reading) => reading.reliability }],
    format: (value) => `${percentOf(value)}%`,
    shown: ({ reliability: part, delivered, lost, underWay }) => {
      // A system that has stalled loses nothing, so its reliability alone would look fine.
      const counts =
        underWay === null
          ? text('headline.of', { delivered: formatCount(delivered), all: formatCount(delivered + lost) })
          : text('headline.open-and-lost', { open: formatCount(underWay), lost: formatCount(lost) });
      if (part === null) return underWay ? [{ number: '–', unit: counts }] : [];
      return [{ number: `${percentOf(part)}%`, unit: counts }];
    },
    formula: ({ delivered, lost, reliability: part }) =>
      part === null
        ? text('headline.none')
        : text(unit === 'requests' ? 'headline.reliability.answers' : 'headline.reliability.formula', {
            delivered: formatCount(delivered),
            lost: formatCount(lost),
            percent: percentOf(part),
          }),
  };
}

/** The name of a metric ends in its unit: `Convergence time (ms)`. */
const UNIT_AT_END = /^(.*?)\s*[(（]([^()（）]{1,8})[)）]$/u;

function keyFigure(metric: string, text: Translate): Figure {
  const whole = translateOr(`metric.${metric}`, metric);
  const [, name = whole, unit = ''] = UNIT_AT_END.exec(whole) ?? [];
  const amountOf = (value: number): Amount =>
    metric.endsWith('Ms') && value > 0 ? latency(value * MILLISECOND) : { number: formatNumber(value, 3), unit };
  return {
    id: 'key',
    name,
    about: '',
    series: [{ name: '', value: ({ key }) => key }],
    format: (value) => Object.values(amountOf(value)).join(' ').trim(),
    shown: ({ key }) => (key === null ? [] : [amountOf(key)]),
    formula: () => text('headline.key.formula', { metric }),
  };
}

export function figuresOf(subject: HeadlineSubject, text: Translate): readonly Figure[] {
  const key = subject.keyMetric === null ? [] : [keyFigure(subject.keyMetric, text)];
  return [delay(subject, text), throughput(subject, text), reliability(subject, text), ...key];
}

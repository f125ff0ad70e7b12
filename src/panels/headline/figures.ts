/** The figures of the strip: delay, throughput and reliability of the trailing window, and the protocol's own metrics. */
import type { HeadlineReading, HeadlineSubject } from '../../../workers/core/model/headline.ts';
import { MILLISECOND, SECOND } from '../../../workers/core/model/time.ts';
import { isWell } from '../../../workers/core/model/work/state.ts';
import { formatCount, formatDuration, formatNumber } from '../../base/i18n/format.ts';
import { translateOr, type Translate } from '../../base/i18n/text.ts';
import { formatAmount, latency, type Amount } from '../charts/amounts.ts';

/** A number with what stands before it, such as `p99`. */
export type Shown = Amount & { readonly label?: string };

export type Figure = {
  /** `delay`, `throughput`, `reliability`, `key`, or the name of a metric. */
  readonly id: string;
  readonly name: string;
  /** The period that is measured. */
  readonly period: string;
  /** The lines of its chart. The last one is the sparkline. */
  readonly series: readonly { readonly name: string; readonly value: (reading: HeadlineReading) => number | null }[];
  readonly format: (value: number) => string;
  /** Empty while there is nothing to measure. */
  readonly shown: (reading: HeadlineReading) => readonly Shown[];
  /** The same figure of the whole run so far. */
  readonly soFar: (reading: HeadlineReading) => string;
  readonly isAlarming: (reading: HeadlineReading) => boolean;
  /** The calculation, with the reading's numbers. */
  readonly formula: (reading: HeadlineReading) => string;
};

const inMilliseconds = (value: number): string => formatAmount(value * MILLISECOND, 'time');

/**
 * Work waits or fails, and none of the headline's own is done. The window's delays are then only waits and timeouts,
 * which would read as the delays of answers.
 */
const isSilent = ({ state, recent, pending, overdue }: HeadlineReading): boolean =>
  recent.done === 0 && (recent.delayP99Ms !== null || (state === 'stalled' && pending + overdue + recent.failed > 0));

function delay({ unit }: HeadlineSubject, period: string, text: Translate): Figure {
  return {
    id: 'delay',
    name: text('headline.delay'),
    period,
    series: [
      { name: 'p50', value: ({ recent }) => recent.delayP50Ms },
      { name: 'p99', value: ({ recent }) => recent.delayP99Ms },
    ],
    format: inMilliseconds,
    shown(reading) {
      const { delayP50Ms, delayP99Ms } = reading.recent;
      if (isSilent(reading) && reading.offered > 0) {
        const { time, lastDoneAt } = reading;
        const silence = formatAmount(time - (lastDoneAt ?? 0), 'time');
        return [
          { number: text(lastDoneAt === null ? 'headline.never-done' : 'headline.none-done', { silence }), unit: '' },
        ];
      }
      if (delayP50Ms === null || delayP99Ms === null) return [];
      return [
        { label: 'p50', ...latency(delayP50Ms * MILLISECOND) },
        { label: 'p99', ...latency(delayP99Ms * MILLISECOND) },
      ];
    },
    soFar: ({ delayP50Ms, delayP99Ms }) =>
      delayP50Ms === null || delayP99Ms === null
        ? ''
        : text('headline.delay.so-far', { p50: inMilliseconds(delayP50Ms), p99: inMilliseconds(delayP99Ms) }),
    isAlarming: isSilent,
    formula: ({ delayMeanMs, overdueAfter }) =>
      text(unit === 'packets' || overdueAfter === null ? 'headline.delay.plain' : 'headline.delay.formula', {
        span: text(`headline.${unit}.delay`),
        mean: inMilliseconds(delayMeanMs ?? 0),
        limit: formatAmount(overdueAfter ?? 0, 'time'),
      }),
  };
}

function throughput({ unit, window }: HeadlineSubject, period: string, text: Translate): Figure {
  const perSecond = text(`headline.${unit}.rate`);
  const rate = (value: number): string => formatNumber(value, 3);
  // A reading's own throughput ends at the last event whenever no work is open, which would leave out the pause since.
  const rateSoFar = ({ done, time }: HeadlineReading): string => rate((done * SECOND) / time || 0);
  return {
    id: 'throughput',
    name: text('headline.throughput'),
    period,
    series: [{ name: '', value: ({ recent, offered }) => recent.throughputPerS ?? (offered > 0 ? 0 : null) }],
    format: (value) => formatAmount(value, 'rate'),
    shown({ recent, offered, state, time }) {
      if (offered === 0) return [];
      // In the first instants, a single message would make an enormous rate.
      const isShort = !isWell(state) && recent.offered > recent.done && time >= window / 10;
      const after = isShort ? text('headline.of-offered', { rate: rate(recent.offeredPerS) }) : perSecond;
      return [{ number: rate(recent.throughputPerS ?? 0), unit: after }];
    },
    soFar: (reading) =>
      reading.throughputPerS === null ? '' : text('headline.throughput.so-far', { rate: rateSoFar(reading) }),
    isAlarming: (reading) => isSilent(reading) && reading.offered > 0,
    formula: (reading) =>
      text('headline.throughput.formula', {
        done: formatCount(reading.done),
        seconds: formatNumber(reading.time / SECOND, 4),
        rate: `${rateSoFar(reading)} ${perSecond}`,
      }),
  };
}

/** To a tenth of a per cent, rounded down: 100% says that nothing is lost. */
export function percentOf(part: number): string {
  return formatNumber(Math.floor(part * 1000 + 1e-9) / 10);
}

function reliability({ unit }: HeadlineSubject, period: string, text: Translate): Figure {
  const slots = ({ reliability: part, done, failed, overdue }: HeadlineReading) => ({
    percent: percentOf(part ?? 0),
    done: formatCount(done),
    failed: formatCount(failed),
    overdue: formatCount(overdue),
  });
  return {
    id: 'reliability',
    name: text(unit === 'packets' ? 'headline.packets-delivered' : 'headline.reliability'),
    period,
    series: [{ name: '', value: ({ recent }) => recent.reliability }],
    format: (value) => `${percentOf(value)}%`,
    shown: ({ recent }) =>
      recent.reliability === null ? [] : [{ number: `${percentOf(recent.reliability)}%`, unit: '' }],
    soFar(reading) {
      if (reading.reliability === null) return '';
      if (unit === 'transactions' && reading.agreement?.value === 'abort') {
        return text(`headline.reliability.abort.${reading.done > 0 ? 'done' : 'failed'}`);
      }
      const form = reading.overdue > 0 ? 'overdue' : reading.failed > 0 ? 'failed' : 'done';
      return text(`headline.reliability.so-far.${form}`, slots(reading));
    },
    isAlarming: ({ state, recent }) => !isWell(state) && (recent.reliability ?? 1) < 1,
    formula(reading) {
      if (reading.reliability === null) return text('headline.none');
      const formula = text('headline.reliability.formula', slots(reading));
      return unit === 'entries' ? text('headline.entries.left-out', { formula }) : formula;
    },
  };
}

/** The name of a metric ends in its unit: `Convergence time (ms)`. */
const UNIT_AT_END = /^(.*?)\s*[(（]([^()（）]{1,8})[)）]$/u;

export function metricFigure(id: string, metric: string, text: Translate): Figure {
  const whole = translateOr(`metric.${metric}`, metric);
  const [, name = whole, unit = ''] = UNIT_AT_END.exec(whole) ?? [];
  const amountOf = (value: number): Amount =>
    metric.endsWith('Ms') && value > 0 ? latency(value * MILLISECOND) : { number: formatNumber(value, 3), unit };
  const valueIn = ({ metrics }: HeadlineReading): number | null => metrics[metric] ?? null;
  return {
    id,
    name,
    period: '',
    series: [{ name: '', value: valueIn }],
    format: (value) => Object.values(amountOf(value)).join(' ').trim(),
    shown: (reading) => (valueIn(reading) === null ? [] : [amountOf(valueIn(reading)!)]),
    soFar({ metrics: { countedFromMs: from } }) {
      if (id !== 'key' || typeof from !== 'number') return '';
      return from === 0
        ? text('headline.key.from-start')
        : text('headline.key.from', { seconds: formatNumber(from / 1000, 6) });
    },
    isAlarming: () => false,
    formula: () => translateOr(`metric.${metric}.how`, '') + text('headline.key.formula', { metric }),
  };
}

/** @param readings of each run, at the playhead */
export function figuresOf(
  subject: HeadlineSubject,
  readings: readonly HeadlineReading[],
  text: Translate,
): readonly Figure[] {
  const { unit, keyMetric, idleMetrics, window } = subject;
  const isEarly = readings.every(({ time }) => time < window);
  // The window's start moves in steps of a tenth, so its length varies.
  const period = isEarly ? text('headline.from-start') : text('headline.last', { window: formatDuration(window) });
  const hasWaits = unit !== 'packets' && readings.some(({ failed, overdue }) => failed + overdue > 0);
  const delayPeriod = hasWaits ? text('headline.with-waits', { period }) : period;
  // A follower's refusal is only a redirection.
  const counted = readings.some(({ recent }) => recent.overdue > 0)
    ? text('headline.with-overdue', { period })
    : period;
  const reliabilityPeriod = unit === 'entries' ? text('headline.without-redirects', { period }) : counted;
  // A consumer may be busy with messages that were handled before.
  const isRepeating = unit === 'messages' && readings.some(isSilent);
  const throughputPeriod = isRepeating ? text('headline.without-repeats', { period }) : period;
  const main =
    readings.some(({ offered }) => offered > 0) || idleMetrics.length === 0
      ? [
          delay(subject, delayPeriod, text),
          throughput(subject, throughputPeriod, text),
          reliability(subject, reliabilityPeriod, text),
        ]
      : idleMetrics.map((metric) => metricFigure(metric, metric, text));
  return keyMetric === null ? main : [...main, metricFigure('key', keyMetric, text)];
}

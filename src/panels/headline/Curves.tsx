import type { ReactNode } from 'react';
import type { HeadlineReading } from '../../../workers/core/model/headline.ts';
import type { Figure } from './figures.ts';
import type { Headlines, RunHeadline } from './useHeadlines.ts';
import { linePath } from '../../base/ui/line-path.ts';

type Series = Figure['series'][number];

/** The side of the square in which curves are drawn. The style stretches it. */
const SIZE = 100;

/** The highest value of these series in any run: the top of their axis. */
export function topOf(series: readonly Series[], runs: readonly RunHeadline[]): number {
  const readings = runs.flatMap(({ history, now }) => (now ? [...history, now] : history));
  return Math.max(0, ...series.flatMap(({ value }) => readings.map((reading) => value(reading) ?? 0))) || 1;
}

type Props = Pick<Headlines, 'runs' | 'end'> & { readonly series: readonly Series[] };

/** Figures over the whole run, from 0 up: pale after the playhead, with a dot at it, and a red line under outages. */
export function Curves({ series, runs, end }: Props): ReactNode {
  const top = topOf(series, runs);
  const xOf = (time: number): number => SIZE * Math.min(1, time / end);
  const yOf = (value: number | null): number | null => (value === null ? null : SIZE - (SIZE * value) / top);
  const pathOf = (readings: readonly HeadlineReading[], { value }: Series): string =>
    linePath(
      readings.map((reading) => [xOf(reading.time), yOf(value(reading))]),
      'straight',
    );
  return (
    <svg className="curves" viewBox={`0 0 ${SIZE} ${SIZE}`} preserveAspectRatio="none" aria-hidden="true">
      {runs.map(({ letter, outages }) => (
        <path
          key={letter ?? ''}
          className="outage"
          d={outages.map(({ from, to }) => `M${xOf(from).toFixed(1)} ${SIZE}H${xOf(to ?? end).toFixed(1)}`).join('')}
        />
      ))}
      {runs.flatMap(({ letter, history, now }) =>
        series.map((line) => {
          const past = now ? [...history.filter(({ time }) => time < now.time), now] : [];
          const dot = pathOf(past.slice(-1), line);
          return (
            <g key={`${letter} ${line.name}`} data-run={letter} data-minor={line !== series.at(-1)}>
              <path className="whole" d={pathOf(history, line)} />
              <path d={pathOf(past, line)} />
              {dot ? <path className="dot" d={`${dot}h0`} /> : null}
            </g>
          );
        }),
      )}
    </svg>
  );
}

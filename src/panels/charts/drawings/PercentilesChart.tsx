import type { ReactNode } from 'react';
import { apart } from '../../../../workers/core/util/apart.ts';
import { formatDuration } from '../../../base/i18n/format.ts';
import { linePath } from '../../../base/ui/line-path.ts';
import { formatAmount } from '../amounts.ts';
import { hueOfRun, ofKind, withRun, type ChartGroup, type Letter } from '../groups.ts';
import { LABEL_HEIGHT, labelWidth, type ChartSize } from '../dimensions.ts';
import { decades, logScale, percentScale } from '../scales.ts';
import { ChartFrame, ValueAxis } from './ChartFrame.tsx';

/** The percentiles that are named on the axis, and marked. */
const named = [50, 75, 90, 95, 99];

/** The percentiles whose labels are dropped on a narrow axis, since they lie close to others. */
const CROWDED = [75, 95];
const ROOMY = 240;

/**
 * The range that a latency axis always covers (ns). Most responses lie in it, so the axis seldom grows, and is the same
 * across runs.
 */
const USUAL: readonly number[] = [10e6, 1e9];

/** Percentiles on a logarithmic scale. Run A is marked with squares; run B, or a single run, with discs. */
export function PercentilesChart({ group, size }: { readonly group: ChartGroup; readonly size: ChartSize }): ReactNode {
  const runs = ofKind(group, 'percentiles');
  const values = runs.flatMap(({ chart }) => chart.points.map(({ value }) => value)).filter((value) => value > 0);
  const [left, right] = [54, size.width - 66 - Math.max(0, ...runs.map(({ run }) => labelWidth(run ?? '')))];
  const y = logScale(Math.min(...values, ...USUAL), Math.max(...values, ...USUAL), [size.height - 27, 15]);
  const x = percentScale([left, right]);
  // A logarithmic scale has no 0, so 0 is drawn at the bottom.
  const heightOf = (value: number): number => y(Math.max(value, y.domain()[0]!));
  const draw = (points: readonly { readonly percent: number; readonly value: number }[]): string =>
    linePath(
      points.map(({ percent, value }) => [x(percent), heightOf(value)]),
      'straight',
    );
  const ends = runs.flatMap(({ letter, run, chart }) => {
    const last = chart.points.at(-1);
    return last ? [{ letter, run, value: last.value }] : [];
  });
  const places = apart(
    ends.map(({ value }) => heightOf(value) + 4),
    LABEL_HEIGHT,
    size.height - 23,
  );
  return (
    <ChartFrame size={size}>
      <ValueAxis y={y} ticks={decades(y)} label={(tick) => formatDuration(tick)} left={left} right={right} />
      {named
        .filter((percent) => !CROWDED.includes(percent) || right - left >= ROOMY)
        .map((percent) => (
          <text key={percent} className="tick" x={x(percent)} y={size.height - 5}>
            p{percent}
          </text>
        ))}
      {runs.map(({ letter, chart }) => (
        <g key={letter} className={hueOfRun(letter)}>
          <path className={`${letter === 'A' ? 'ca' : 'cb'} main`} d={draw(chart.points)} />
          {chart.points
            .filter(({ percent }) => named.includes(percent))
            .map(({ percent, value }) => (
              <Mark key={percent} letter={letter} x={x(percent)} y={heightOf(value)} />
            ))}
        </g>
      ))}
      {ends.map(({ letter, run, value }, index) => (
        <text key={letter} className={`endname ${hueOfRun(letter)}`} x={right + 8} y={places[index]}>
          {withRun(run, formatAmount(value, 'time'))}
        </text>
      ))}
    </ChartFrame>
  );
}

/** A data point: a square for run A, otherwise a disc. */
export function Mark({ letter, x, y }: { readonly letter: Letter; readonly x: number; readonly y: number }): ReactNode {
  return letter === 'A' ? (
    <rect className="da" x={x - 3} y={y - 3} width={6} height={6} />
  ) : (
    <circle className="db" cx={x} cy={y} r={3.2} />
  );
}

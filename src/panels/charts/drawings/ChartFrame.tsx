import type { ReactNode } from 'react';
import { useText } from '../../../base/i18n/text.ts';
import { LABEL_HEIGHT, type ChartSize } from '../dimensions.ts';
import type { Scale } from '../scales.ts';

type Props = {
  readonly size: ChartSize;
  readonly className?: string;
  /** The number of rows that do not fit, and appear only in the table. */
  readonly hiddenRows?: number;
  readonly children: ReactNode;
};

/** The SVG around a drawing. Screen readers get the chart's summary and table instead. */
export function ChartFrame({
  size: { width, height },
  className = 'chart',
  hiddenRows = 0,
  children,
}: Props): ReactNode {
  const text = useText();
  return (
    <svg className={className} viewBox={`0 0 ${width} ${height}`} width={width} height={height} aria-hidden="true">
      {children}
      {hiddenRows > 0 ? (
        <text className="tick start" x={4} y={height - 5}>
          {text('charts.more-in-table', { count: hiddenRows })}
        </text>
      ) : null}
    </svg>
  );
}

type AxisProps = {
  readonly y: Scale;
  readonly ticks: readonly number[];
  readonly label: (tick: number) => string;
  readonly left: number;
  readonly right: number;
};

/** A labelled line across the chart at each tick. */
export function ValueAxis({ y, ticks, label, left, right }: AxisProps): ReactNode {
  // In a low chart, the labels of all ticks would overprint.
  const every = ticks.length > 1 ? Math.ceil(LABEL_HEIGHT / Math.abs(y(ticks[1]!) - y(ticks[0]!))) : 1;
  return ticks
    .filter((_tick, at) => at % every === 0)
    .map((tick) => (
      <g key={tick}>
        <path className="axis" d={`M${left} ${y(tick)}H${right}`} />
        <text className="tick end" x={left - 8} y={y(tick) + 4}>
          {label(tick)}
        </text>
      </g>
    ));
}

import type { ReactNode } from 'react';
import type { Nanoseconds } from '../../../../workers/core/model/time.ts';
import { useText } from '../../../base/i18n/text.ts';
import type { Session } from '../../../run/state/types.ts';
import type { Scale } from '../scales.ts';
import { useFollower } from './follow-playhead.ts';
import './time-rows.css';

export type TimeRow = {
  readonly key: string;
  readonly height: number;
  /** Rendered left of the axis, or on both sides. */
  readonly label: ReactNode;
  /** Grid lines and ticks, which may reach beyond the axis. */
  readonly grid?: ReactNode;
  readonly marks: ReactNode;
};

type Props = {
  readonly session: Session;
  readonly x: Scale;
  readonly rows: readonly TimeRow[];
  readonly summary: string;
  /** Drawn behind all rows. */
  readonly behind?: ReactNode;
  /** Nothing is drawn after the later of this time and the playhead. */
  readonly knownUntil?: Nanoseconds;
};

/** How far marks at the ends of the axis may extend beyond it (px). */
const OVERHANG = 2;

/** Rows on one time axis, with the playhead across them. The future is pale. */
export function TimeRows({ session, x, rows, summary, behind, knownUntil }: Props): ReactNode {
  const text = useText();
  const [left, right] = x.range() as [number, number];
  const [start, width] = [left - OVERHANG, right - left + 2 * OVERHANG];
  const placeAt = (time: Nanoseconds): number => Math.min(right, Math.max(left, x(time))) - start;
  const future = useFollower<HTMLDivElement>(session, placeAt);
  const unknown = useFollower<HTMLDivElement>(session, (time) => placeAt(Math.max(time, knownUntil ?? 0)) + 1);
  const stacked = (part: 'grid' | 'marks'): ReactNode => {
    let bottom = 0;
    return rows.map((row) => {
      const top = bottom;
      bottom += row.height;
      return row[part] ? (
        <g key={row.key} transform={`translate(0 ${top})`}>
          {row[part]}
        </g>
      ) : null;
    });
  };
  return (
    <div className="timerows" style={{ minHeight: rows.reduce((sum, { height }) => sum + height, 0) }}>
      <svg className="chart" aria-hidden="true">
        {stacked('grid')}
      </svg>
      <div className="timemarks" style={{ left: start, width }}>
        <svg className="chart" role="img" aria-label={summary}>
          <g transform={`translate(${-start} 0)`}>
            {behind}
            {stacked('marks')}
          </g>
        </svg>
        <div ref={future} className="future" />
        {knownUntil === undefined ? null : (
          <div ref={unknown} className="unknown" aria-hidden="true">
            {text('charts.not-loaded')}
          </div>
        )}
      </div>
      <ul>
        {rows.map(({ key, height, label }) => (
          <li key={key} style={{ height }}>
            {label}
          </li>
        ))}
      </ul>
    </div>
  );
}

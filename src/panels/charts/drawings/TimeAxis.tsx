import { useEffect, useRef, type ReactNode } from 'react';
import { followSlowly } from '../../../run/state/useFrame.ts';
import type { Session } from '../../../run/state/types.ts';
import { formatAmount, formatNow, formatTick } from '../amounts.ts';
import { TICK_GAP } from '../dimensions.ts';
import type { Scale } from '../scales.ts';
import { useFollower } from './follow-playhead.ts';
import './time-rows.css';

/** Half the width of the label of the playhead, and of a tick (px). */
const HALF_PILL = 38;
const HALF_TICK = 22;

type TicksProps = { readonly x: Scale; readonly y: number; readonly width?: number };

/** The ticks of a time axis. None reaches beyond `width` (px). */
export function TimeTicks({ x, y, width = Infinity }: TicksProps): ReactNode {
  const [left, right] = x.range() as [number, number];
  return x.ticks(Math.max(2, Math.floor((right - left) / TICK_GAP))).map((tick) => (
    <text key={tick} className="tick" x={Math.min(x(tick), width - HALF_TICK)} y={y}>
      {formatTick(tick, x.domain()[1]!)}
    </text>
  ));
}

type Props = { readonly x: Scale; readonly width: number; readonly session: Session };

/** The axis that the rows above it share, with the time under the playhead. */
export function TimeAxis({ x, width, session }: Props): ReactNode {
  const [left, right] = x.range() as [number, number];
  const middleAt = (time: number): number => Math.min(right, width - HALF_PILL, Math.max(left, x(time)));
  const pill = useFollower<HTMLSpanElement>(session, (time) => middleAt(time) - HALF_PILL);
  const axis = useRef<SVGSVGElement>(null);
  useEffect(() =>
    followSlowly(session, () => {
      const { time } = session.player.playhead;
      const end = x.domain()[1]!;
      // After a run's last event the axis stays, and the label waits at its end, short enough for an arrow.
      const label = time > end ? `${formatAmount(time, 'time')} →` : formatNow(time, end);
      if (pill.current) pill.current.textContent = label;
      // Hide ticks that the label partly covers, which would read as other numbers.
      for (const tick of axis.current?.children ?? []) {
        tick.classList.toggle(
          'covered',
          Math.abs(Number(tick.getAttribute('x')) - middleAt(time)) < HALF_PILL + HALF_TICK,
        );
      }
    }),
  );
  return (
    <div className="timeaxis" style={{ width }} aria-hidden="true">
      <svg ref={axis} className="chart" width={width} height={20}>
        <TimeTicks x={x} y={14} width={width} />
      </svg>
      <span ref={pill} className="nowpill" style={{ width: 2 * HALF_PILL }} />
    </div>
  );
}

import { useEffect, useRef, type ReactNode } from 'react';
import type { Session } from '../../../run/state/types.ts';
import { formatNow, formatTick } from '../amounts.ts';
import { TICK_GAP } from '../dimensions.ts';
import type { Scale } from '../scales.ts';

/** Half the width of the label of the playhead, and of a tick (px). */
const [HALF_PILL, HALF_TICK] = [34, 18];

/** The axis that drawings above it share, with the time under the playhead. */
export function TimeAxis({
  x,
  width,
  session,
}: {
  readonly x: Scale;
  readonly width: number;
  readonly session: Session;
}): ReactNode {
  const pill = useRef<SVGGElement>(null);
  const [left, right] = x.range() as [number, number];
  const end = x.domain()[1]!;
  useEffect(() => {
    const show = (): void => {
      const { time } = session.player.playhead;
      const middle = Math.min(right, width - HALF_PILL, Math.max(left, x(time)));
      pill.current?.setAttribute('transform', `translate(${middle} 0)`);
      // Half a number beside the label would be read as another number.
      for (const tick of pill.current?.ownerSVGElement?.querySelectorAll('.tick') ?? []) {
        tick.classList.toggle('covered', Math.abs(Number(tick.getAttribute('x')) - middle) < HALF_PILL + HALF_TICK);
      }
      const label = pill.current?.querySelector('text');
      if (label) label.textContent = formatNow(time, end);
    };
    show();
    return session.player.onFrame(show);
  });
  return (
    <svg className="chart" width={width} height={20} aria-hidden="true">
      {x.ticks(Math.max(2, Math.floor((right - left) / TICK_GAP))).map((tick) => (
        <text key={tick} className="tick" x={Math.min(x(tick), width - HALF_TICK)} y={14}>
          {formatTick(tick, end)}
        </text>
      ))}
      <g ref={pill} className="nowpill">
        <rect x={-HALF_PILL} y={1} width={2 * HALF_PILL} height={18} rx={4} />
        <text y={14} />
      </g>
    </svg>
  );
}

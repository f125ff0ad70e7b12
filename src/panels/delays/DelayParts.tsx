import { useId, type ReactNode } from 'react';
import type { DelayParts as Parts } from '../../../workers/core/model/presentation/chart.ts';
import { formatDuration } from '../../base/i18n/format.ts';
import './delays.css';

type Props = {
  readonly delay: Parts;
  /** The delay that fills the whole width (ns). */
  readonly longest: number;
  readonly y?: number;
  readonly height?: number;
};

/** A delay as a bar: queueing is hatched, transmission solid, propagation pale. */
export function DelayParts({
  delay: { queueing, transmission, propagation },
  longest,
  y = 2,
  height = 12,
}: Props): ReactNode {
  const hatch = useId();
  const percent = (time: number): string => `${(100 * time) / longest}%`;
  return (
    <g className="delayparts">
      <pattern id={hatch} width="6" height="6" patternUnits="userSpaceOnUse" patternTransform="rotate(45)">
        <path d="M0 0V6" />
      </pattern>
      <rect className="queueing" fill={`url(#${hatch})`} width={percent(queueing)} y={y} height={height} />
      <rect className="transmission" x={percent(queueing)} width={percent(transmission)} y={y} height={height} />
      <rect
        className="propagation"
        x={percent(queueing + transmission)}
        width={percent(propagation)}
        y={y}
        height={height}
      />
    </g>
  );
}

export function sumOf({ queueing, transmission, propagation }: Parts): number {
  return queueing + transmission + propagation;
}

/** The slots of the sentence that adds up a delay. A mean is rounded to whole nanoseconds. */
export function formatParts(delay: Parts) {
  const format = (time: number): string => formatDuration(Math.round(time));
  return {
    queueing: format(delay.queueing),
    transmission: format(delay.transmission),
    propagation: format(delay.propagation),
    delay: format(sumOf(delay)),
  };
}

import { useEffect, useId, useRef, type ReactNode } from 'react';
import type { Session } from '../../../run/state/types.ts';
import type { Scale } from '../scales.ts';

type PastProps = {
  readonly session: Session;
  readonly x: Scale;
  readonly width: number;
  readonly height: number;
  readonly summary: string;
  readonly children: ReactNode;
};

/** A drawing whose future is pale: the playhead moves the edge, without a word to React. */
export function Past({ session, x, width, height, summary, children }: PastProps): ReactNode {
  const id = useId();
  const past = useRef<SVGRectElement>(null);
  const future = useRef<SVGRectElement>(null);
  const line = useRef<SVGPathElement>(null);
  const [left, right] = x.range() as [number, number];
  useEffect(() => {
    const show = (): void => {
      const now = Math.min(right, Math.max(left, x(session.player.playhead.time)));
      past.current?.setAttribute('width', String(now));
      future.current?.setAttribute('x', String(now));
      line.current?.setAttribute('d', `M${now} 0V${height}`);
    };
    show();
    return session.player.onFrame(show);
  });
  return (
    <svg className="chart" width={width} height={height} role="img" aria-label={summary}>
      <clipPath id={`${id}p`}>
        <rect ref={past} x={0} y={0} height={height} />
      </clipPath>
      <clipPath id={`${id}f`}>
        <rect ref={future} y={0} width={width} height={height} />
      </clipPath>
      <clipPath id={`${id}w`}>
        <rect x={left - 2} y={0} width={right - left + 2} height={height} />
      </clipPath>
      <g clipPath={`url(#${id}w)`}>
        <g clipPath={`url(#${id}p)`}>{children}</g>
        <g className="future" clipPath={`url(#${id}f)`}>
          {children}
        </g>
      </g>
      <path ref={line} className="playhead" />
    </svg>
  );
}

/** Computes the visible span of the axis. Pure. */
import type { Scenario } from '../../../../workers/core/model/scenario.ts';
import { moved, type AxisKind, type Extent, type Span } from '../../timeline/axis.ts';

/** The initial length of a message's flight along the axis (px), so that a request and its reply are distinct. */
const FLIGHT = 42;
const EVENT = 17;

/** The initial length of the visible span (ns, or events) on an axis of `room` px. */
export function firstLength(
  kind: AxisKind,
  { topology, horizon }: Pick<Scenario, 'topology' | 'horizon'>,
  room: number,
): number {
  if (kind === 'events') return room / EVENT;
  const latencies = topology.links
    .flatMap(({ directions }) => directions.map(({ latency }) => latency))
    .sort((a, b) => a - b);
  const median = latencies[latencies.length >> 1] ?? 0;
  return median > 0 ? Math.min(horizon, (median * room) / FLIGHT) : Math.max(1, horizon / 24);
}

/** The playhead's position after a jump, and the range in which it moves without scrolling (fractions of the view). */
const HOME = 0.62;
const LEFT = 0.22;
const RIGHT = 0.78;

/** A span of this length around a value. */
export function around(value: number, length: number, extent: Extent): Span {
  return moved({ start: value - HOME * length, end: value + (1 - HOME) * length }, extent, 0);
}

/**
 * Scrolls the window to keep the playhead in its middle part: slightly for a small move, and to `HOME` after a jump.
 * Returns the same object if nothing moves.
 * @param stride the least scroll, as a fraction of the view, since each scroll repaints
 */
export function followed(span: Span, value: number, extent: Extent, stride: number): Span {
  const length = span.end - span.start;
  const part = (value - span.start) / length;
  if (part >= LEFT && part <= RIGHT) return span;
  const far = part < LEFT - 0.5 || part > RIGHT + 0.5;
  const over = part < LEFT ? part - LEFT : part - RIGHT;
  const next = far
    ? around(value, length, extent)
    : moved(span, extent, Math.sign(over) * Math.ceil(Math.abs(over) / stride - 1e-6) * stride * length);
  return next.start === span.start && next.end === span.end ? span : next;
}

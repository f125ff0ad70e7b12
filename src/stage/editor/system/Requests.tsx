import { useEffect, useRef, type ReactNode } from 'react';
import type { Point } from '../../../../workers/analysis/diagram/boxes.ts';
import type { Route } from '../../../../workers/analysis/diagram/routes.ts';
import { positionAt } from '../../../../workers/core/model/packet.ts';
import { partOf } from '../../../run/state/branch-scenario.ts';
import type { Frame, Session } from '../../../run/state/types.ts';

/** More dots than these would only blacken the arrows. */
const DOTS_MAX = 200;

/** The point at a share of the way along a line with corners. */
function pointAlong(points: readonly Point[], share: number): Point {
  const lengths = points.slice(1).map(({ x, y }, at) => Math.hypot(x - points[at]!.x, y - points[at]!.y));
  let left = share * lengths.reduce((sum, length) => sum + length, 0);
  for (const [at, length] of lengths.entries()) {
    const [from, to] = [points[at]!, points[at + 1]!];
    const part = left / length;
    if (part < 1) return { x: from.x + (to.x - from.x) * part, y: from.y + (to.y - from.y) * part };
    left -= length;
  }
  return points.at(-1)!;
}

/** The messages in flight, each on the arrow between the parts of its ends. They bypass React, as the playhead does. */
export function Requests({
  session,
  routes,
}: {
  readonly session: Session;
  readonly routes: readonly Route[];
}): ReactNode {
  const path = useRef<SVGPathElement>(null);
  useEffect(() => {
    const draw = (frame: Frame | null): void => {
      const state = session.store.getState();
      const dots = (frame?.flights ?? []).slice(0, DOTS_MAX).flatMap(({ flight }) => {
        const [from, to] = [partOf(flight.from, state), partOf(flight.to, state)];
        const there = routes.find((route) => route.from === from && route.to === to);
        const route = there ?? routes.find((each) => each.from === to && each.to === from);
        const { head } = positionAt(flight, session.player.playhead.time);
        return route ? pointAlong(route.points, there ? head : 1 - head) : [];
      });
      const line = dots.map(({ x, y }) => `M${x} ${y}h0`).join('');
      if (path.current?.getAttribute('d') !== line) path.current?.setAttribute('d', line);
    };
    draw(session.player.frame());
    return session.player.onFrame(draw);
  }, [session, routes]);
  return (
    <svg className="requests" aria-hidden="true">
      <path ref={path} />
    </svg>
  );
}

import { useLayoutEffect, useRef, type RefObject } from 'react';
import type { Nanoseconds } from '../../../../workers/core/model/time.ts';
import type { Session } from '../../../run/state/types.ts';

/**
 * Moves an element along a time axis with the playhead, bypassing React. The element needs its own compositor layer
 * (`will-change`), so that the drawing below is not repainted.
 * @param placeAt the element's position (px) at a time
 */
export function useFollower<Element extends HTMLElement>(
  { player }: Session,
  placeAt: (time: Nanoseconds) => number,
): RefObject<Element | null> {
  const element = useRef<Element>(null);
  useLayoutEffect(() => {
    let shown = NaN;
    const move = (): void => {
      const place = Math.round(placeAt(player.playhead.time) * devicePixelRatio) / devicePixelRatio;
      if (place !== shown && element.current) element.current.style.transform = `translateX(${place}px)`;
      shown = place;
    };
    move();
    return player.onFrame(move);
  });
  return element;
}

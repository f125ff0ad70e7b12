import { pointIn } from '../../base/ui/scale.ts';
import { useEffect, useEffectEvent, type RefObject } from 'react';

type WheelActs = {
  /** Zooms by a factor (below 1 zooms in) around a position (px from the left edge). */
  readonly zoom: (factor: number, x: number) => void;
  /** Pans by a distance (px). */
  readonly move: (by: number) => void;
  /** Whether the unmodified wheel should scroll the content instead. */
  readonly scrolls?: () => boolean;
};

/** Wheel input for a time axis: zooms, or pans when scrolling sideways or with Shift. */
export function useWheel(box: RefObject<HTMLElement | null>, { zoom, move, scrolls }: WheelActs): void {
  const wheel = useEffectEvent((event: WheelEvent): void => {
    const sideways = Math.abs(event.deltaX) > Math.abs(event.deltaY) ? event.deltaX : event.shiftKey ? event.deltaY : 0;
    if (sideways === 0 && !event.ctrlKey && scrolls?.()) return;
    event.preventDefault();
    if (sideways !== 0) move(sideways);
    else zoom(2 ** (event.deltaY / 240), box.current ? pointIn(box.current, event.clientX, 0).x : 0);
  });
  useEffect(() => {
    const element = box.current;
    const listen = (event: WheelEvent): void => wheel(event);
    // A native listener, since React's is passive and cannot stop the page from scrolling.
    element?.addEventListener('wheel', listen, { passive: false });
    return () => element?.removeEventListener('wheel', listen);
  }, [box]);
}

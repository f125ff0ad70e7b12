import { useEffect, useEffectEvent, type RefObject } from 'react';

type WheelActs = {
  /** By a factor (below 1: closer), around a place (px from the left edge). */
  readonly zoom: (factor: number, x: number) => void;
  /** By so many px. */
  readonly move: (by: number) => void;
  /** Whether the plain wheel is left to something that scrolls. */
  readonly scrolls?: () => boolean;
};

/** On a time axis, the wheel zooms; sideways or with Shift it moves. */
export function useWheel(box: RefObject<HTMLElement | null>, { zoom, move, scrolls }: WheelActs): void {
  const wheel = useEffectEvent((event: WheelEvent): void => {
    const sideways = Math.abs(event.deltaX) > Math.abs(event.deltaY) ? event.deltaX : event.shiftKey ? event.deltaY : 0;
    if (sideways === 0 && !event.ctrlKey && scrolls?.()) return;
    event.preventDefault();
    if (sideways !== 0) move(sideways);
    else zoom(2 ** (event.deltaY / 240), event.clientX - (box.current?.getBoundingClientRect().left ?? 0));
  });
  useEffect(() => {
    const element = box.current;
    const listen = (event: WheelEvent): void => wheel(event);
    // React listens passively, and the page must not scroll.
    element?.addEventListener('wheel', listen, { passive: false });
    return () => element?.removeEventListener('wheel', listen);
  }, [box]);
}

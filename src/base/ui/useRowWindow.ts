import { useEffect, useLayoutEffect, useRef, useState, type RefObject } from 'react';

/** The number of extra rows rendered above and below the viewport. */
const MARGIN_ROWS = 4;

/** Heights in px, as in the style sheet. `head` is the height of the sticky header. */
type Rows = { readonly count: number; readonly current: number; readonly height: number; readonly head?: number };
type RowWindow = {
  readonly box: RefObject<HTMLDivElement | null>;
  readonly first: number;
  readonly last: number;
  readonly onScroll: () => void;
};

/**
 * The rows of a virtualised list that must be drawn. The list follows its current row, and returns to it at the next
 * step after the user has scrolled away.
 */
export function useRowWindow({ count, current, height, head = 0 }: Rows): RowWindow {
  const box = useRef<HTMLDivElement>(null);
  const [seen, setSeen] = useState({ top: 0, height: 240 });
  const update = (): void => {
    const element = box.current;
    if (element) setSeen({ top: element.scrollTop, height: element.clientHeight });
  };
  useLayoutEffect(() => {
    const element = box.current;
    if (!element) return;
    const top = current * height;
    const room = element.clientHeight - head;
    if (top < element.scrollTop || top + height > element.scrollTop + room) {
      element.scrollTop = top - Math.floor(room / 2 / height) * height;
    }
    update();
  }, [current, height, head]);
  useEffect(() => {
    const element = box.current;
    if (!element) return;
    const observer = new ResizeObserver(update);
    observer.observe(element);
    return () => observer.disconnect();
  }, []);
  return {
    box,
    first: Math.max(0, Math.floor(seen.top / height) - MARGIN_ROWS),
    last: Math.min(count, Math.ceil((seen.top + seen.height) / height) + MARGIN_ROWS),
    onScroll: update,
  };
}

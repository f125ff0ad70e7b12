import { useLayoutEffect, useState, type RefObject } from 'react';

/**
 * A length of an element in px, measured again whenever its size changes.
 * @param measure has to be the same function each time
 */
export function useMeasured(
  element: RefObject<HTMLElement | null>,
  measure: (box: HTMLElement) => number,
  initial: number,
): number {
  const [length, setLength] = useState(initial);
  useLayoutEffect(() => {
    const box = element.current;
    if (!box) return undefined;
    const read = (): void => setLength(measure(box));
    read();
    const observer = new ResizeObserver(read);
    observer.observe(box);
    return () => observer.disconnect();
  }, [element, measure]);
  return length;
}

const heightOf = (box: HTMLElement): number => box.clientHeight;

/** The visible height of an element in px, excluding overflow. */
export function useHeight(element: RefObject<HTMLElement | null>, initial = 0): number {
  return useMeasured(element, heightOf, initial);
}

/** Present lays its screen out at one size and scales it, so a pixel of its layout is not a pixel of the window. */

/** How many pixels of the window one pixel of an element's layout takes. */
export function scaleOf(element: Element): number {
  return Number(element.closest<HTMLElement>('[data-scale]')?.dataset['scale'] ?? 1);
}

type Point = { readonly x: number; readonly y: number };

/** A point of the window, in an element's own pixels from its top left corner. */
export function pointIn(element: Element, x: number, y: number): Point {
  const [{ left, top }, scale] = [element.getBoundingClientRect(), scaleOf(element)];
  return { x: (x - left) / scale, y: (y - top) / scale };
}

/** The inverse of `pointIn`. */
export function pointInWindow(element: Element, { x, y }: Point): Point {
  const [{ left, top }, scale] = [element.getBoundingClientRect(), scaleOf(element)];
  return { x: left + x * scale, y: top + y * scale };
}

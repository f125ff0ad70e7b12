export type Point = { readonly x: number; readonly y: number };
/** A rectangle by its upper left corner. */
export type Box = Point & { readonly width: number; readonly height: number };

/** Cards and arrows lie on a grid of this pitch (px). */
export const GRID = 10;

export const snap = (length: number): number => GRID * Math.floor(length / GRID + 0.5);

export function enclose(shapes: readonly (Point & Partial<Box>)[]): Box {
  const [left, top] = [Math.min(...shapes.map(({ x }) => x)), Math.min(...shapes.map(({ y }) => y))];
  const right = Math.max(...shapes.map(({ x, width = 0 }) => x + width));
  const bottom = Math.max(...shapes.map(({ y, height = 0 }) => y + height));
  return { x: left, y: top, width: right - left, height: bottom - top };
}

export function isNear(a: Box, b: Box, gap: number): boolean {
  return Math.max(a.x - b.x - b.width, b.x - a.x - a.width, a.y - b.y - b.height, b.y - a.y - a.height) < gap;
}

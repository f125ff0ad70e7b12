const hues = ['k-teal', 'k-orange', 'k-blue', 'k-violet'] as const;

/**
 * The classes that colour the things which a run compares, such as partitions. A name that ends in a number keeps its
 * hue wherever it occurs, so `P1` on the stage and `orders-1` in a chart look alike.
 * @returns no classes for a single unnumbered name, or for more names than there are hues
 */
export function huesOf(names: readonly string[]): ReadonlyMap<string, string> {
  if (names.length > hues.length) return new Map();
  const numbers = names.map((name) => Number(/(?<!\d)\d{1,3}$/.exec(name)?.[0]) % hues.length);
  const isNumbered = !numbers.some(Number.isNaN) && new Set(numbers).size === names.length;
  if (!isNumbered && names.length < 2) return new Map();
  return new Map(names.map((name, at) => [name, hues[isNumbered ? numbers[at]! : at]!]));
}

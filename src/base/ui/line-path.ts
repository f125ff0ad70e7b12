/** A point of a drawing. A null `y` is a gap in the line. */
type Point = readonly [x: number, y: number | null];

/**
 * The SVG path of a line chart.
 * @param joins with 'steps', a value holds until the next point
 */
export function linePath(points: readonly Point[], joins: 'steps' | 'straight'): string {
  return points
    .map(([x, y], at) => {
      if (y === null) return '';
      const [left, top] = [x.toFixed(1), y.toFixed(1)];
      if (at === 0 || points[at - 1]![1] === null) return `M${left} ${top}`;
      return joins === 'steps' ? `H${left}V${top}` : `L${left} ${top}`;
    })
    .join('');
}

/** Chooses which lines of a time chart are bold and labelled. */
import type { ChartLine } from '../../../../workers/core/model/presentation/chart.ts';
import type { NodeId } from '../../../../workers/core/model/topology.ts';
import type { Letter, RunChart } from '../groups.ts';
import { maxBy } from '../../../../workers/core/util/list.ts';

export type DrawnLine = {
  readonly letter: Letter;
  readonly line: ChartLine;
  readonly isHeavy: boolean;
  /** The label at the line's end: its name, only its run's name, or none. */
  readonly label: 'name' | 'run' | null;
};

/** Up to this many lines are all labelled. */
const FEW = 4;

export function highest({ points }: ChartLine): number {
  return points.reduce((most, [, value]) => Math.max(most, value), 0);
}

/** The line with the highest peak. The last wins a tie, as higher percentiles come after lower ones. */
export function topLine(lines: readonly ChartLine[]): ChartLine | null {
  return maxBy(lines.toReversed(), highest) ?? null;
}

/**
 * All lines of all runs, the bold ones last: those of the highlighted node, or else the highest. Among many lines only
 * the bold ones are named, and each other run has its name at its highest line.
 * @param looked the hovered or selected node, if any
 */
export function drawnLines(runs: readonly RunChart<'lines'>[], looked: NodeId | null = null): readonly DrawnLine[] {
  const all = runs.flatMap(({ letter, chart }) => chart.lines.map((line) => ({ letter, line })));
  const tops = runs.map(({ chart }) => topLine(chart.lines));
  const lookedAt = all.filter(({ line }) => line.name === looked).map(({ line }) => line);
  const heavy = lookedAt.length > 0 ? lookedAt : [topLine(tops.filter((line) => line !== null))];
  const drawn = all.map(({ letter, line }): DrawnLine => {
    const isHeavy = heavy.includes(line);
    const isItsRuns = letter !== null && lookedAt.length === 0 && tops.includes(line);
    return { letter, line, isHeavy, label: isHeavy || all.length <= FEW ? 'name' : isItsRuns ? 'run' : null };
  });
  return drawn.toSorted((a, b) => Number(a.isHeavy) - Number(b.isHeavy));
}

function isInGap({ gaps = [] }: ChartLine, time: number): boolean {
  return gaps.some(([from, until]) => from <= time && time < until);
}

/** The value of a line at a time: a value holds until the next one. Null in a gap. */
export function valueAt(line: ChartLine, time: number): number | null {
  return isInGap(line, time) ? null : (line.points.findLast(([at]) => at <= time)?.[1] ?? null);
}

/** The vertices of a line whose last value holds until `end`. A vertex without a value starts a gap. */
export function cornersOf(line: ChartLine, end: number): readonly (readonly [number, number | null])[] {
  const { points, gaps = [] } = line;
  const last = points.at(-1);
  const edges = gaps.flatMap(([from, until]) => [
    [from, valueAt({ ...line, gaps: [] }, from)] as const,
    [from, null] as const,
    [until, valueAt(line, until)] as const,
  ]);
  const held = last && last[0] < end ? [[end, last[1]] as const] : [];
  return [...edges, ...points.filter(([time]) => !isInGap(line, time)), ...held].toSorted((a, b) => a[0] - b[0]);
}

/** The part of a line between two times; it begins with the value that held at the first. */
export function within(line: ChartLine, from: number, until: number): ChartLine {
  const first = valueAt(line, from);
  const later = line.points.filter(([time]) => time > from && time <= until);
  return { ...line, points: first === null ? later : [[from, first], ...later] };
}

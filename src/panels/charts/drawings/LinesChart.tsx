import type { ReactNode } from 'react';
import type { ChartLine, ChartUnit } from '../../../../workers/core/model/presentation/chart.ts';
import type { NodeId } from '../../../../workers/core/model/topology.ts';
import { apart } from '../../../../workers/core/util/apart.ts';
import { useText } from '../../../base/i18n/text.ts';
import { formatAmount, formatTick } from '../amounts.ts';
import { hueOfRun, lineName, ofKind, withRun, type ChartGroup, type RunChart } from '../groups.ts';
import { cornersOf, drawnLines, highest, within, type DrawnLine } from './lines.ts';
import { periodScale, timeScale, valueScale, type Scale } from '../scales.ts';
import { TimeTicks } from './TimeAxis.tsx';
import { LABEL_HEIGHT, labelWidth, type ChartSize } from '../dimensions.ts';
import { huesOf } from '../../../base/ui/hues.ts';
import { runtimeKey } from '../../../base/i18n/keys.ts';
import { linePath } from '../../../base/ui/line-path.ts';
import { ChartFrame, ValueAxis } from './ChartFrame.tsx';

/** How far the last tick's label extends beyond the axis (px). */
const HALF_A_TICK = 24;
/** In a narrower drawing the labels of marks would overlap (px). */
const EXPLAINED_WIDTH = 420;

const keyOf = ({ letter, line }: Pick<DrawnLine, 'letter' | 'line'>): string => `${letter ?? ''} ${line.name}`;

type Props = {
  readonly group: ChartGroup;
  readonly size: ChartSize;
  /** The hovered or selected node. */
  readonly looked: NodeId | null;
};

/** Values over time, up to the playhead: from the start of the run, or in the period that the chart names. */
export function LinesChart({ group, size, looked }: Props): ReactNode {
  const text = useText();
  const runs = ofKind(group, 'lines');
  const unit = runs[0]?.chart.unit ?? 'count';
  const whole = drawnLines(runs, looked);
  const runOf = ({ letter }: DrawnLine): RunChart<'lines'> => runs.find((run) => run.letter === letter)!;
  const nameOf = (each: DrawnLine): string => withRun(runOf(each).run, lineName(each.line, runOf(each).names, text));
  // Reserve room for the longest name, so that the axis does not move when another line becomes the highest.
  const nameWidth = Math.max(...whole.map((each) => labelWidth(nameOf(each))), 0);
  const most = Math.max(0, ...whole.map(({ line }) => highest(line)));
  // The top tick may be longer than the highest value: 100% above 97%.
  const topTick = valueScale(most, unit, [1, 0]).domain()[1] ?? 0;
  const tickWidth = Math.max(...[most, topTick].map((value) => labelWidth(formatAmount(value, unit))));
  const left = unit === 'time' ? 54 : Math.max(30, 12 + tickWidth);
  const right = size.width - Math.max(nameWidth + 10, HALF_A_TICK);
  const [top, bottom] = [16, size.height - 22];
  const periods = runs.flatMap(({ chart }) => chart.period ?? []);
  const x =
    periods.length > 0 ? periodScale(periods, [left, right]) : timeScale(group.now, group.horizon, [left, right]);
  const [from, until] = x.domain() as [number, number];
  const endOf = (line: ChartLine): number => Math.min(group.now, until, line.until ?? Infinity);
  const drawn = whole.map((each) => ({ ...each, line: within(each.line, from, until) }));
  const otherRunLines = (group.scaledWith ?? []).flatMap((chart) =>
    chart.kind === 'lines' && !chart.period ? chart.lines : [],
  );
  const y = scaleOf([...drawn.map(({ line }) => line), ...otherRunLines], unit, periods.length > 0, [bottom, top]);
  // The labels of marks take the room of the faint lines' names.
  const explained = runs.length === 1 && runs[0]?.chart.marks !== undefined && size.width >= EXPLAINED_WIDTH;
  const labelled = drawn.filter(
    ({ label, line, isHeavy }) => label !== null && line.points.length > 0 && (isHeavy || !explained),
  );
  const places = apart(
    labelled.map(({ line }) => y(line.points.at(-1)![1]) + 4),
    LABEL_HEIGHT,
    bottom + 4,
  );
  // Hues distinguish two runs, or else the lines of a single run.
  const hued = runs.length === 1 ? [...otherRunLines, ...runs[0]!.chart.lines] : [];
  const hues = huesOf([...new Set(hued.map(({ name }) => name))]);
  const hueOf = ({ name }: ChartLine, letter: DrawnLine['letter']): string =>
    hues.has(name) ? `hued ${hues.get(name)}` : hueOfRun(letter);
  const levels = y.ticks(4).filter((tick) => unit !== 'count' || Number.isInteger(tick));
  const labelOf = (tick: number): string =>
    unit === 'time' ? formatTick(tick, y.domain()[1]!) : formatAmount(tick, unit).replace('/s', '');
  return (
    <ChartFrame size={size} className={runs.length > 1 ? 'chart compares' : 'chart'}>
      <ValueAxis y={y} ticks={levels} label={labelOf} left={left} right={right} />
      <TimeTicks x={x} y={size.height - 5} />
      {drawn.map(({ letter, line, isHeavy }) => (
        <path
          key={keyOf({ letter, line })}
          className={`${letter === 'A' ? 'ca' : 'cb'} ${isHeavy ? 'main' : ''} ${hueOf(line, letter)}`}
          d={pathUntil(endOf(line), line, x, y)}
        />
      ))}
      {drawn.map((each) => (
        <Marks key={keyOf(each)} run={runOf(each)} drawn={each} x={x} y={y} labelled={explained} />
      ))}
      {labelled.map((each, index) => (
        <text
          key={keyOf(each)}
          className={`endname ${each.isHeavy ? '' : 'faint'} ${hueOf(each.line, each.letter)}`}
          x={x(endOf(each.line)) + 5}
          y={places[index]}
        >
          {each.label === 'run' ? runOf(each).run : nameOf(each)}
        </text>
      ))}
    </ChartFrame>
  );
}

type MarksProps = {
  readonly run: RunChart<'lines'>;
  readonly drawn: DrawnLine;
  readonly x: Scale;
  readonly y: Scale;
  readonly labelled: boolean;
};

/**
 * The marks of one line. On a rising line there is room above and left of a step, and below and right of a cross.
 * A faint line keeps only its crosses, because the chart's key announces them.
 */
function Marks({ run: { chart, names }, drawn: { line, isHeavy }, x, y, labelled }: MarksProps): ReactNode {
  const text = useText();
  const [left, right] = x.range() as [number, number];
  const marks = (chart.marks?.points ?? []).filter(
    (mark) =>
      mark.name === line.name && (isHeavy || mark.refused) && x(mark.time) >= left && mark.value >= y.domain()[0]!,
  );
  return marks.map(({ time, value, refused, text: { key, args } }) => {
    const label = text(runtimeKey(key), args, names);
    const fits = labelled && isHeavy && labelWidth(label) < (refused ? right + HALF_A_TICK - x(time) : x(time) - left);
    return (
      <g key={`${time} ${value} ${key}`} transform={`translate(${x(time)} ${y(value)})`}>
        {refused ? <path className="cross" d="M-3.5-3.5l7 7m0-7l-7 7" /> : <circle className="db" r={3} />}
        {fits ? (
          <text className="marklabel" x={refused ? 2 : -5} y={refused ? 15 : -5} textAnchor={refused ? 'start' : 'end'}>
            {label}
          </text>
        ) : null}
      </g>
    );
  });
}

/**
 * A count that only rises, such as a ballot, would flatten out against an axis from 0. So if the chart shows only a
 * part of the run (`isPeriod`), the axis begins at the lowest value.
 */
function scaleOf(
  lines: readonly ChartLine[],
  unit: ChartUnit,
  isPeriod: boolean,
  range: readonly [number, number],
): Scale {
  const most = Math.max(0, ...lines.map(highest));
  if (!isPeriod || unit !== 'count') return valueScale(most, unit, range);
  const least = Math.max(0, Math.min(most, ...lines.flatMap(({ points }) => points.map(([, value]) => value))) - 1);
  const scale = valueScale(most - least, unit, range);
  return scale.domain(scale.domain().map((end) => end + least));
}

function pathUntil(now: number, line: ChartLine, x: Scale, y: Scale): string {
  return linePath(
    cornersOf(line, now).map(([time, value]) => [x(time), value === null ? null : y(value)]),
    'steps',
  );
}

import { use, type ReactNode } from 'react';
import type { Lane, Timed } from '../../../../workers/core/model/presentation/chart.ts';
import { formatAmount, formatFigure, formatTick } from '../amounts.ts';
import { labelWidth } from '../dimensions.ts';
import { valueScale, type Scale } from '../scales.ts';
import { NamesContext } from '../../../base/i18n/names.ts';
import { useText } from '../../../base/i18n/text.ts';
import { runtimeKey } from '../../../base/i18n/keys.ts';

/** The height of each kind of lane (px). */
export const heights: { readonly [Kind in Lane['kind']]: number } = { values: 54, rate: 40, marks: 18, spans: 26 };

type Of<Kind extends Lane['kind']> = Extract<Lane, { readonly kind: Kind }>;
type Scaled<Kind extends Lane['kind']> = { readonly lane: Of<Kind>; readonly x: Scale; readonly y: Scale };

/** The vertical scale of a lane's values in the time window (px); null if the lane has no values. */
function scaleOf(lane: Lane, x: Scale): Scale | null {
  if (lane.kind === 'values') {
    const seen = lane.marks.filter(([time]) => isIn(x, time)).map(([, value]) => value);
    const levels = (lane.levels ?? []).map(({ value }) => value);
    return valueScale(Math.max(0, ...seen, ...levels), lane.unit, [heights.values - 8, 8]);
  }
  return lane.kind === 'rate'
    ? valueScale(Math.max(0, ...barsOf(lane, x).map(({ rate }) => rate)), 'rate', [heights.rate - 6, 10])
    : null;
}

/** A lane's grid lines, labelled with their values. */
export function LaneAxis({ lane, x }: { readonly lane: Lane; readonly x: Scale }): ReactNode {
  const y = scaleOf(lane, x);
  const [left, right] = x.range() as [number, number];
  const end = y?.domain()[1] ?? 0;
  if (!y || (lane.kind !== 'values' && lane.kind !== 'rate')) return null;
  const named = lane.unit === 'time' ? formatTick(end, end) : formatFigure({ value: end, unit: lane.unit });
  return (
    <>
      {[0, end / 2, end].map((tick) => (
        <path key={tick} className="axis" d={`M${left} ${y(tick)}H${right}`} />
      ))}
      <text className="tick end" x={left - 6} y={y(end) + 4}>
        {named}
      </text>
    </>
  );
}

export function LaneMarks({ lane, x }: { readonly lane: Lane; readonly x: Scale }): ReactNode {
  switch (lane.kind) {
    case 'values':
      return <Values lane={lane} x={x} y={scaleOf(lane, x)!} />;
    case 'rate':
      return <Rate lane={lane} x={x} y={scaleOf(lane, x)!} />;
    case 'marks':
      return <path className={`trackmarks ${lane.look}`} d={marksPath(lane, x)} />;
    case 'spans':
      return <Spans lane={lane} x={x} />;
  }
}

function isIn(x: Scale, time: number): boolean {
  return time >= x.domain()[0]! && time <= x.domain()[1]!;
}

/** The distinct positions of the marks, so that coinciding marks are drawn once. */
function placesOf(marks: readonly Timed[], x: Scale, y: (value: number) => number): ReadonlySet<string> {
  const rounded = (place: number): string => (Math.round(2 * place) / 2).toFixed(1);
  const seen = marks.filter(([time]) => isIn(x, time));
  return new Set(seen.map(([time, value]) => `${rounded(x(time))} ${rounded(y(value))}`));
}

/** The width of a level's label (px). Levels may be equal, so their labels are placed side by side. */
const LEVEL_WIDTH = 84;

function Values({ lane: { marks, unit, levels = [] }, x, y }: Scaled<'values'>): ReactNode {
  const [left, right] = x.range() as [number, number];
  return (
    <>
      {levels.map(({ name, value }, at) => (
        <g key={name} className="level">
          <path d={`M${left} ${y(value)}H${right}`} />
          <text x={left + 6 + at * LEVEL_WIDTH} y={y(value) - 4}>
            {name} <tspan>{formatAmount(value, unit)}</tspan>
          </text>
        </g>
      ))}
      <path className="trackdots" d={[...placesOf(marks, x, y)].map((place) => `M${place}h0`).join('')} />
    </>
  );
}

/** The greatest number of bars in the window. Each covers whole slices. */
const BARS = 24;

/** The rate per second in each non-empty interval. */
function barsOf({ sums: { step: slice, past, current } }: Of<'rate'>, x: Scale) {
  const [from, until] = x.domain() as [number, number];
  let step = slice;
  while (BARS * step < until - from) step *= 2;
  const sums = new Map<number, number>();
  for (const [at, sum] of [...past, current].entries()) {
    const bar = Math.floor((at * slice) / step);
    if (sum > 0 && (bar + 1) * step > from && bar * step < until) sums.set(bar, (sums.get(bar) ?? 0) + sum);
  }
  return [...sums].map(([bar, sum]) => ({ from: bar * step, until: (bar + 1) * step, rate: (sum * 1e9) / step }));
}

function Rate({ lane, x, y }: Scaled<'rate'>): ReactNode {
  const [left, right] = x.range() as [number, number];
  return barsOf(lane, x).map(({ from, until, rate }) => {
    const start = Math.max(left, x(from));
    return (
      <rect
        key={from}
        className="ratebar"
        x={start + 1}
        width={Math.max(1, Math.min(right, x(until)) - start - 2)}
        y={y(rate)}
        height={y(0) - y(rate)}
      />
    );
  });
}

function marksPath({ look, marks }: Of<'marks'>, x: Scale): string {
  const middle = heights.marks / 2;
  const shape = { lost: `m-3-3l6 6m0-6l-6 6`, sent: `m0-3v6`, done: `m0-7v14` }[look];
  const times = marks.map((time): Timed => [time, 0]);
  return [...placesOf(times, x, () => middle)].map((place) => `M${place}${shape}`).join('');
}

function Spans({ lane: { spans }, x }: { readonly lane: Of<'spans'>; readonly x: Scale }): ReactNode {
  const text = useText();
  const names = use(NamesContext);
  const [left, right] = x.range() as [number, number];
  return spans.map(({ from, until, look, text: { key, args } }) => {
    const [start, end] = [Math.max(left, x(from)), Math.min(right, x(until ?? x.domain()[1]!))];
    if (end <= start) return null;
    const says = text(runtimeKey(key), args, names);
    return (
      <g key={`${from} ${look}`} className={`trackspan ${look}`}>
        <rect x={start} y={4} width={Math.max(1.5, end - start)} height={heights.spans - 8} rx={2} />
        {end - start > labelWidth(says) + 12 ? (
          <text x={start + 7} y={heights.spans / 2 + 4}>
            {says}
          </text>
        ) : null}
      </g>
    );
  });
}

/** The curves of a sweep as SVG: a line through the medians of the seeds, in a band from their minimum to their maximum. */
import type { SweepAxis } from '../../../core/contract/sweep.ts';
import { parseExpectation } from '../../../core/model/expectation.ts';
import { apart } from '../../../core/util/apart.ts';
import { spreadOf, unsteadyRuns, type Point, type Spread } from './points.ts';
import { scaleOf } from './scale.ts';

/** CSS colours. */
export type Palette = {
  readonly paper: string;
  readonly ink: string;
  readonly grid: string;
  readonly series: readonly string[];
};

/** For a file, which has no theme. */
export const printPalette: Palette = {
  paper: '#fff',
  ink: '#494e58',
  grid: '#dee0e3',
  series: ['#0567d3', '#b85300', '#10827a', '#551b9e', '#31363f'],
};

export type ChartRequest = {
  readonly axes: readonly SweepAxis[];
  readonly points: readonly Point[];
  readonly metric: string;
  /** The scenario's expectations: those of this metric are drawn as lines. */
  readonly expect?: readonly string[] | undefined;
  readonly titles: { readonly x: string; readonly y: string; readonly key: string };
  readonly width: number;
  readonly height: number;
  /** Whether the scale is logarithmic; null chooses by the values. */
  readonly log: boolean | null;
  readonly palette: Palette;
};

/** Where the point with this index is drawn. */
type Mark = { readonly point: number; readonly x: number; readonly y: number };
type Drawn = Mark & { readonly low: number; readonly high: number; readonly isUnsteady: boolean };

const MARGIN = { top: 46, bottom: 44, left: 52, right: 20 } as const;
const LINE_HEIGHT = 15;
/** A generous estimate of a Latin character's width in a 12 px font. */
const CHARACTER_WIDTH = 7;
/** A narrower chart has the names of its curves above the plot. */
const NARROW = 520;

/** Marker shapes around (0, 0), so that series differ by more than hue. */
const shapes = [
  'M-4-4h8v8h-8z',
  'M0-5.5l5 9h-10z',
  'M-4.5 0a4.5 4.5 0 1 0 9 0a4.5 4.5 0 1 0-9 0',
  'M0-6l6 6l-6 6l-6-6z',
];

export const escaped = (text: string): string =>
  text.replace(/[\p{Cc}\p{Cs}\uFFFE\uFFFF]/gu, ' ').replace(/[&<>"]/g, (character) => `&#${character.charCodeAt(0)};`);
export const widthOf = (text: string): number => CHARACTER_WIDTH * text.replace(/[\u2e80-\uffef]/g, '..').length;
const pair = (x: number, y: number): string => `${x.toFixed(1)},${y.toFixed(1)}`;

function label(text: string, x: number, y: number, fill: string, anchor = 'start'): string {
  return `<text x="${x.toFixed(1)}" y="${y.toFixed(1)}" fill="${fill}" text-anchor="${anchor}">${escaped(text)}</text>`;
}

function marker(series: number, x: number, y: number, colour: string, fill = colour): string {
  const shape = shapes[series % shapes.length];
  return `<path d="${shape}" transform="translate(${pair(x, y)})" fill="${fill}" stroke="${colour}" stroke-width="1.5"/>`;
}

/** Positions in [0, 1]. Numbers are spaced linearly, unless a short list of them spans orders of magnitude. */
function placesOf({ values }: SweepAxis): { readonly places: readonly number[]; readonly isNumeric: boolean } {
  const numbers = values.flatMap(({ value }) => (typeof value === 'number' ? [value] : []));
  if (numbers.length < Math.max(2, values.length)) {
    return { places: values.map((_, index) => (index + 0.5) / values.length), isNumeric: false };
  }
  const isLog = numbers[0]! > 0 && numbers.at(-1)! - numbers.at(-2)! > 50 * (numbers[1]! - numbers[0]!);
  const spaced = isLog ? numbers.map(Math.log) : numbers;
  return { places: spaced.map((value) => (value - spaced[0]!) / (spaced.at(-1)! - spaced[0]!)), isNumeric: true };
}

/** Leaves out the labels that would overlap. */
function labelsAlong({ values }: SweepAxis, xs: readonly number[], y: number, fill: string): readonly string[] {
  let free = -Infinity;
  return values.flatMap(({ label: text }, index) => {
    const half = widthOf(text) / 2 + 6;
    if (xs[index]! - half < free) return [];
    free = xs[index]! + half;
    return [label(text, xs[index]!, y, fill, 'middle')];
  });
}

/** Values without an order get a bar each instead of a line and a band. */
function curve(marks: readonly Drawn[], series: number, isNumeric: boolean, { series: hues, paper }: Palette): string {
  const colour = hues[series % hues.length]!;
  const band = [...marks.map(({ x, high }) => pair(x, high)), ...marks.toReversed().map(({ x, low }) => pair(x, low))];
  const line = marks.map(({ x, y }) => pair(x, y));
  const bars = marks.map(({ x, low, high }) => `M${pair(x, low)}L${pair(x, high)}`);
  const spread = isNumeric
    ? `<polygon points="${band.join(' ')}" fill="${colour}" fill-opacity="0.16"/>
<polyline points="${line.join(' ')}" fill="none" stroke="${colour}" stroke-width="2" stroke-linejoin="round"/>`
    : `<path d="${bars.join('')}" stroke="${colour}" stroke-opacity="0.3" stroke-width="10"/>`;
  return (
    spread + marks.map(({ x, y, isUnsteady }) => marker(series, x, y, colour, isUnsteady ? paper : colour)).join('')
  );
}

/** The area between the curves with the fewest workers and with the most. */
function shadeBand([, fewest = [], twice = []]: readonly (readonly Mark[])[], { series: [colour] }: Palette): string {
  const corners = [...fewest, ...twice.toReversed()].map(({ x, y }) => pair(x, y));
  return twice.length > 1 ? `<polygon points="${corners.join(' ')}" fill="${colour}" fill-opacity="0.08"/>` : '';
}

function frameOf({ axes: [, across], width, height }: ChartRequest) {
  const names = across?.values.map((value) => value.label) ?? [];
  const isNarrow = width < NARROW;
  const namesWidth = isNarrow || names.length === 0 ? 0 : Math.min(width / 3, 20 + Math.max(...names.map(widthOf)));
  const top = MARGIN.top + (isNarrow ? Math.min(height / 3, names.length * LINE_HEIGHT) : 0);
  const [left, right, bottom] = [MARGIN.left, width - MARGIN.right - namesWidth, height - MARGIN.bottom];
  return { names, isNarrow, top, left, right, bottom };
}

type Chart = {
  readonly svg: string;
  readonly marks: readonly Mark[];
  readonly isLog: boolean;
  readonly allowsLog: boolean;
};

export function sweepChart(request: ChartRequest): Chart {
  const { axes, points, metric, titles, width, height, palette } = request;
  const along = axes[0]!;
  const { names, isNarrow, top, left, right, bottom } = frameOf(request);
  const spreads = points.map((point) => spreadOf(point, metric));
  const extremes = spreads.flatMap((spread) => (spread ? [spread.min, spread.max] : []));
  const limits = (request.expect ?? []).flatMap((text) => {
    const { name, bound } = parseExpectation(text)!;
    return name === metric && typeof bound === 'number' ? [{ text: text.replace(name, '').trim(), bound }] : [];
  });
  const { ticks, at, isLog, allowsLog } = scaleOf([...extremes, ...limits.map(({ bound }) => bound)], request.log);
  const { places, isNumeric } = placesOf(along);
  const xs = places.map((place) => left + 12 + place * (right - left - 24));
  const yOf = (value: number): number => bottom - at(value) * (bottom - top);
  const drawn = (point: number, x: number, { median, min, max }: Spread): Drawn => {
    const isUnsteady = unsteadyRuns(points[point]!) > 0;
    return { point, x, y: yOf(median), low: yOf(min), high: yOf(max), isUnsteady };
  };
  const curves = Array.from({ length: Math.max(1, names.length) }, (_, series) =>
    xs.flatMap((x, index) => {
      const point = series * xs.length + index;
      return spreads[point] ? [drawn(point, x, spreads[point])] : [];
    }),
  );
  const ends = curves.map((marks) => marks.at(-1)?.y ?? bottom);
  const heights = isNarrow
    ? ends.map((_, series) => MARGIN.top + series * LINE_HEIGHT - 4)
    : apart(ends, LINE_HEIGHT, bottom);
  const namesAt = isNarrow ? 8 : right + 12;
  const parts = [
    `<title>${escaped(`${titles.y} / ${titles.x}`)}</title>`,
    `<rect width="${width}" height="${height}" fill="${palette.paper}"/>`,
    label(titles.y, 4, 14, palette.ink),
    `<g font-size="11">${label(titles.key, 4, 29, palette.ink)}</g>`,
    ...ticks.map((tick) => `<path d="M${pair(left, yOf(tick))}H${right}" stroke="${palette.grid}"/>`),
    ...ticks.map((tick) => label(String(tick), left - 6, yOf(tick) + 4, palette.ink, 'end')),
    ...labelsAlong(along, xs, bottom + 18, palette.ink),
    label(titles.x, (left + right) / 2, bottom + 37, palette.ink, 'middle'),
    ...limits.map(
      ({ text, bound }) =>
        `<path d="M${pair(left, yOf(bound))}H${right}" stroke="${palette.ink}" stroke-dasharray="6 4"/>` +
        label(text, left + 6, yOf(bound) + (yOf(bound) < top + LINE_HEIGHT ? 14 : -5), palette.ink),
    ),
    ...(axes[1]?.values[0]?.set ? [shadeBand(curves, palette)] : []),
    ...curves.map((marks, series) => curve(marks, series, isNumeric, palette)),
    ...names.map((name, series) => {
      const [colour, y] = [palette.series[series % palette.series.length]!, heights[series]!];
      return marker(series, namesAt, y, colour) + label(name, namesAt + 10, y + 4, colour);
    }),
  ];
  const size = `width="${width}" height="${height}" viewBox="0 0 ${width} ${height}"`;
  const root = `<svg xmlns="http://www.w3.org/2000/svg" ${size} font-family="sans-serif" font-size="12">`;
  return { svg: `${root}\n${parts.join('\n')}\n</svg>\n`, marks: curves.flat(), isLog, allowsLog };
}

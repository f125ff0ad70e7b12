/** Lays out the parts on the sheet: columns along the flow of requests and messages, and a band for each region. */
import type { Point, Size } from '../../layout/geometry.ts';

export const CARD: Size = { width: 152, height: 84 };
/** The maximum number of endpoints listed on a card, one line each. */
export const ENDPOINTS_SHOWN = 4;
const LINE = 18;
const PADDING = 14;
/** Room for a region's name. */
const HEAD = 30;
/** Room between two regions for their round-trip time. */
const BETWEEN_BANDS = 26;

export type Box = Point & Size;
export type Flow = { readonly from: string; readonly to: string };
/** A part that is spread over regions has a card in each. */
export type Card = Box & { readonly part: string; readonly region: string | null };
export type Band = Box & { readonly region: string | null };
export type Layout = Size & { readonly cards: readonly Card[]; readonly bands: readonly Band[] };

/** A part's column follows those of all its upstream parts. A flow that closes a cycle is ignored. */
function columnsOf(parts: readonly string[], flows: readonly Flow[]): ReadonlyMap<string, number> {
  const finished: string[] = [];
  const seen = new Set<string>();
  const visit = (part: string): void => {
    if (seen.has(part)) return;
    seen.add(part);
    for (const { from, to } of flows) if (from === part) visit(to);
    finished.unshift(part);
  };
  for (const part of [...parts.filter((each) => !flows.some(({ to }) => to === each)), ...parts]) visit(part);
  const columns = new Map<string, number>();
  for (const part of finished) {
    const before = flows.flatMap(({ from, to }) => (to === part ? (columns.get(from) ?? []) : []));
    columns.set(part, Math.max(-1, ...before) + 1);
  }
  return columns;
}

/**
 * @param parts each part with its regions
 * @param downward the flow runs from top to bottom, as on a phone
 */
export function layoutOf(
  parts: ReadonlyMap<string, readonly string[]>,
  regions: readonly string[],
  flows: readonly Flow[],
  downward: boolean,
  countEndpoints: (part: string) => number = () => 0,
): Layout {
  const heightOf = (part: string): number => CARD.height + LINE * Math.min(ENDPOINTS_SHOWN, countEndpoints(part));
  const tallest = Math.max(CARD.height, ...[...parts.keys()].map(heightOf));
  const columns = columnsOf([...parts.keys()], flows);
  const along = downward ? tallest + 48 : CARD.width + 76;
  const head = regions.length > 0 ? HEAD : PADDING;
  const lastColumn = Math.max(0, ...columns.values());
  const isOutside = regions.length === 0 || [...parts.values()].some((own) => own.length === 0);
  const [cards, bands]: [Card[], Band[]] = [[], []];
  let start = 0;
  for (const region of [...(isOutside ? [null] : []), ...regions]) {
    const origin = downward ? { x: start, y: 0 } : { x: 0, y: start };
    // How far each column is filled, across the flow.
    const filled = new Map<number, number>();
    let bottom = head + CARD.height;
    for (const [part, own] of parts) {
      if (region === null ? own.length > 0 : !own.includes(region)) continue;
      const [column, height] = [columns.get(part)!, heightOf(part)];
      const offset = filled.get(column) ?? 0;
      const { x, y } = downward
        ? { x: PADDING + offset, y: head + column * along }
        : { x: PADDING + column * along, y: head + offset };
      filled.set(column, offset + (downward ? CARD.width + 12 : height + 16));
      bottom = Math.max(bottom, y + height);
      cards.push({ part, region, x: origin.x + x, y: origin.y + y, width: CARD.width, height });
    }
    const size = downward
      ? {
          width: 2 * PADDING + Math.max(CARD.width + 12, ...filled.values()) - 12,
          height: Math.max(bottom, head + lastColumn * along + CARD.height) + PADDING,
        }
      : { width: 2 * PADDING + lastColumn * along + CARD.width, height: bottom + PADDING };
    bands.push({ region, ...origin, ...size });
    start += (downward ? size.width : size.height) + BETWEEN_BANDS;
  }
  const { x, y, width, height } = bands.at(-1)!;
  return { cards, bands, width: x + width, height: y + height };
}

/** The curve of an arrow from one card's edge to another's, and its middle. */
export function curveBetween(from: Box, to: Box, downward: boolean): { readonly path: string; readonly middle: Point } {
  const turned = ({ x, y, width, height }: Box): Box =>
    downward ? { x: y, y: x, width: height, height: width } : { x, y, width, height };
  const [a, b] = [turned(from), turned(to)];
  const gap = b.x - a.x - a.width;
  const points = gap > 0 ? forward(a, b, gap) : a.x === b.x ? sideways(a, b) : backward(a, b);
  const [start, first, second, end] = points.map(([x, y]) => (downward ? { x: y, y: x } : { x, y }));
  const mean = (axis: 'x' | 'y'): number => (start![axis] + 3 * first![axis] + 3 * second![axis] + end![axis]) / 8;
  const path = [start, first, second, end].map((point) => `${point!.x} ${point!.y}`);
  return { path: `M${path[0]}C${path.slice(1).join(' ')}`, middle: { x: mean('x'), y: mean('y') } };
}

type Curve = readonly (readonly [number, number])[];

function forward(a: Box, b: Box, gap: number): Curve {
  const [fromY, toY] = [a.y + a.height / 2, b.y + b.height / 2];
  // An arrow that skips a column passes beside the cards there.
  const bend = gap > a.width && a.y === b.y ? a.height * 0.8 : 0;
  const reach = Math.min(gap / 2, 60);
  return [
    [a.x + a.width, fromY],
    [a.x + a.width + reach, fromY + bend],
    [b.x - reach, toY + bend],
    [b.x, toY],
  ];
}

function sideways(a: Box, b: Box): Curve {
  const [fromY, toY] = [a.y + a.height / 2, b.y + b.height / 2];
  return [
    [a.x, fromY],
    [a.x - 30, fromY],
    [b.x - 30, toY],
    [b.x, toY],
  ];
}

function backward(a: Box, b: Box): Curve {
  const [fromX, toX] = [a.x + a.width / 4, b.x + (3 * b.width) / 4];
  return [
    [fromX, a.y + a.height],
    [fromX, a.y + a.height + 30],
    [toX, b.y + b.height + 30],
    [toX, b.y + b.height],
  ];
}

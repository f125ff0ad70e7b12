/**
 * Leads arrows around cards at right angles, by A* on a grid. Dagre's own points would not do: they cut corners of
 * cards, and know nothing of a card that was dragged. Only arrows from the same card share a stretch.
 */
import FlatQueue from 'flatqueue';
import { GRID, isNear, type Box, type Point } from './boxes.ts';
import { joinCards, type Call, type Card } from './layout.ts';

type Arrow = ReturnType<typeof joinCards>[number];
/** `points` are the ends and corners. A text has most room at `middle`, and `label` is on the arrow's own stretch. */
export type Route = Arrow & {
  readonly points: readonly Point[];
  readonly label: Point;
  readonly middle: Point;
  readonly isCrossed: boolean;
};

/** In px of detour. Nothing is forbidden, so that there is a route even while a card is dragged over another. */
const COST = { bend: 30, crossing: 50, besideCard: 5, besideArrow: 2, shortEnd: 90, sharing: 3000, card: 100_000 };
/** The cost of an end that points right, down, left or up. */
const END_COSTS = { across: [0, 40, 80, 40], downward: [40, 0, 40, 80] };
/** The grid reaches this far from the cards, so its size does not depend on their distances. */
const MARGIN = 8 * GRID;

function listLines(ranges: readonly (readonly [start: number, length: number])[]): number[] {
  const lines = ranges.flatMap(([start, length]) =>
    Array.from({ length: (length + 2 * MARGIN) / GRID + 1 }, (_, at) => start - MARGIN + at * GRID),
  );
  return [...new Set(lines)].sort((a, b) => a - b);
}

/** A cell is a point of the grid. A state is `4 × cell + direction`, and a track `2 × cell + direction % 2`. */
class Router {
  readonly #xs: readonly number[];
  readonly #ys: readonly number[];
  readonly #steps: readonly number[];
  readonly #endCosts: readonly number[];
  readonly #cellCosts: Float32Array;
  /** For each track, the number of the bundle of arrows on it, or 0. */
  readonly #bundles: Int32Array;
  readonly #costs: Float64Array;
  readonly #previous: Int32Array;

  constructor(cards: readonly Card[], downward: boolean) {
    this.#xs = listLines(cards.map(({ x, width }) => [x, width]));
    this.#ys = listLines(cards.map(({ y, height }) => [y, height]));
    this.#steps = [1, this.#xs.length, -1, -this.#xs.length];
    this.#endCosts = END_COSTS[downward ? 'downward' : 'across'];
    const cells = this.#xs.length * this.#ys.length;
    this.#cellCosts = new Float32Array(cells).map((_cost, cell) => (cell % this.#xs.length === 0 ? Infinity : 0));
    this.#bundles = new Int32Array(2 * cells);
    this.#costs = new Float64Array(4 * cells);
    this.#previous = new Int32Array(4 * cells);
    for (const card of cards) {
      for (const cell of this.#listCells(card, 1)) this.#cellCosts[cell]! += COST.besideCard;
      for (const cell of this.#listCells(card, 0)) this.#cellCosts[cell] = COST.card;
    }
  }

  /** @returns every point of the grid on the arrow's way */
  add(arrow: Arrow, bundle: number): Point[] {
    const states: number[] = [];
    for (let state = this.#search(arrow, bundle); state >= 0; state = this.#previous[state]!) states.unshift(state);
    for (const [at, state] of states.entries()) {
      for (const each of [state, states[at + 1] ?? state]) this.#bundles[2 * (state >> 2) + (each % 2)] = bundle;
    }
    return states.map((state) => this.#pointOf(state >> 2));
  }

  #pointOf(cell: number): Point {
    return { x: this.#xs[cell % this.#xs.length]!, y: this.#ys[Math.floor(cell / this.#xs.length)]! };
  }

  #listCells({ x, y, width, height }: Box, margin: number): number[] {
    const first = (this.#ys.indexOf(y) - margin) * this.#xs.length + this.#xs.indexOf(x) - margin;
    const [columns, rows] = [width / GRID + 1 + 2 * margin, height / GRID + 1 + 2 * margin];
    return Array.from(
      { length: columns * rows },
      (_, at) => first + Math.floor(at / columns) * this.#xs.length + (at % columns),
    );
  }

  /** The states in which an arrow leaves or enters a card, with their costs. The middle of a side is the cheapest. */
  #listPorts(card: Card, way: 'out' | 'in'): Map<number, number> {
    const ports = new Map<number, number>();
    for (const cell of this.#listCells(card, 0)) {
      const { x, y } = this.#pointOf(cell);
      const sides = [x === card.x + card.width, y === card.y + card.height, x === card.x, y === card.y];
      if (sides.filter(Boolean).length !== 1) continue;
      const direction = (sides.indexOf(true) + (way === 'in' ? 2 : 0)) % 4;
      const aside = direction % 2 === 0 ? y - card.y - card.height / 2 : x - card.x - card.width / 2;
      ports.set(4 * cell + direction, this.#endCosts[direction]! + 1.3 * Math.abs(aside));
    }
    return ports;
  }

  #isTaken(cell: number, direction: number, bundle: number): boolean {
    const owner = this.#bundles[2 * cell + (direction % 2)] ?? 0;
    return owner !== 0 && owner !== bundle;
  }

  /** The cost of a step into a cell. A step along the own bundle is cheaper, so that its arrows form a tree. */
  #costOfStep(cell: number, direction: number, bundle: number): number {
    if (this.#bundles[2 * cell + (direction % 2)] === bundle) return 0.7 * GRID;
    const aside = this.#steps[(direction + 1) % 4]!;
    const isBeside = this.#isTaken(cell + aside, direction, 0) || this.#isTaken(cell - aside, direction, 0);
    return (
      GRID +
      (this.#isTaken(cell, direction, bundle) ? COST.sharing : 0) +
      (this.#isTaken(cell, direction + 1, bundle) ? COST.crossing : 0) +
      (isBeside ? COST.besideArrow : 0)
    );
  }

  /** @returns the last state of the cheapest route */
  #search({ start, end }: Arrow, bundle: number): number {
    const [costs, goals, queue] = [this.#costs.fill(Infinity), this.#listPorts(end, 'in'), new FlatQueue()];
    const [left, top, columns] = [this.#xs.indexOf(end.x), this.#ys.indexOf(end.y), this.#xs.length];
    const reach = (state: number, cost: number, previous: number): void => {
      if (!(cost < costs[state]!)) return;
      costs[state] = cost;
      this.#previous[state] = previous;
      const x = GRID * (((state >> 2) % columns) - left);
      const y = GRID * (Math.floor((state >> 2) / columns) - top);
      queue.push(state, cost + 0.7 * (Math.max(0, -x, x - end.width) + Math.max(0, -y, y - end.height)));
    };
    // Cards that touch share ports, where an arrow would have no length.
    for (const [state, cost] of this.#listPorts(start, 'out')) if (!goals.delete(state)) reach(state, cost, -1);
    for (;;) {
      const state = queue.pop()!;
      if (goals.has(state)) return state;
      for (const turn of [0, 1, 3]) {
        const direction = (state + turn) % 4;
        const cell = (state >> 2) + this.#steps[direction]!;
        const port = goals.get(4 * cell + direction);
        const ground = port === undefined ? (this.#cellCosts[cell] ?? Infinity) : port + (turn && COST.shortEnd);
        // Of equal routes, the one that forks first has the longest stretch of its own, for its label.
        const bend = turn && COST.bend + costs[state]! / 1000;
        const cost = costs[state]! + ground + bend + this.#costOfStep(cell, direction, bundle);
        reach(4 * cell + direction, cost, state);
      }
    }
  }
}

/** The middle one of the points that have the most room for a text, between the cards and the other `labels`. */
function placeLabel(way: readonly Point[], cards: readonly Card[], labels: readonly Point[] = []): Point {
  const free = way.filter(({ x, y }) => labels.every((at) => Math.abs(at.x - x) >= 50 || Math.abs(at.y - y) >= 30));
  const withRoom = (width: number) =>
    free.filter(({ x, y }) => !cards.some((card) => isNear({ x: x - width / 2, y, width, height: 0 }, card, GRID)));
  const best = [...[100, 60, 20].map(withRoom), free, way].find((points) => points.length > 0)!;
  return best[(best.length - 1) >> 1]!;
}

export function routeArrows(cards: readonly Card[], calls: readonly Call[], downward = false): Route[] {
  const router = new Router(cards, downward);
  const lengthOf = ({ start, end }: Arrow): number => Math.abs(start.x - end.x) + Math.abs(start.y - end.y);
  const arrows = joinCards(cards, calls).sort((a, b) => lengthOf(a) - lengthOf(b));
  const ways = arrows.map((arrow) =>
    router.add(arrow, 1 + arrows.findIndex(({ start, kind }) => start === arrow.start && kind === arrow.kind)),
  );
  const callers = new Map<string, readonly Card[]>();
  const callersAt = ({ x, y }: Point) => callers.get(`${x} ${y}`) ?? [];
  for (const [at, way] of ways.entries()) {
    for (const point of way) callers.set(`${point.x} ${point.y}`, [...callersAt(point), arrows[at]!.start]);
  }
  const labels: Point[] = [];
  for (const way of ways) {
    const own = way.filter((point) => callersAt(point).length === 1);
    labels.push(placeLabel(own.length > 0 ? own : way, cards, labels));
  }
  return ways.map((way, index) => ({
    ...arrows[index]!,
    points: way.filter((_point, at) => way[at - 1]?.x !== way[at + 1]?.x && way[at - 1]?.y !== way[at + 1]?.y),
    label: labels[index]!,
    middle: placeLabel(way, cards),
    isCrossed: way.some((point) => new Set(callersAt(point)).size > 1),
  }));
}

/** For a step of a drag: routes only the arrows of the cards that have moved, since all take longer than a frame. */
export function rerouteMoved(routes: readonly Route[], cards: readonly Card[], downward = false): Route[] {
  const moved = routes.filter(({ start, end }) => !cards.includes(start) || !cards.includes(end));
  const calls = new Map(moved.map(({ from, to, kind }) => [`${from} ${to} ${kind}`, { from, to, kind }]));
  const keyOf = ({ start, end, kind }: Arrow): string => `${start.id} ${end.id} ${kind}`;
  const anew = new Map(routeArrows(cards, [...calls.values()], downward).map((route) => [keyOf(route), route]));
  return routes.map((route) => ({ ...(anew.get(keyOf(route)) ?? route), isCrossed: route.isCrossed }));
}

/** The SVG paths of a route: its line with round corners, and its head. */
export function drawRoute({ points }: Route): { readonly line: string; readonly head: string } {
  const toward = (from: Point, to: Point, length: number, aside = 0): string => {
    const [x, y] = [Math.sign(to.x - from.x), Math.sign(to.y - from.y)];
    return `${from.x + x * length + y * aside} ${from.y + y * length + x * aside}`;
  };
  const corners = points.slice(1, -1).map((corner, at) => {
    const [before, after] = [points[at]!, points[at + 2]!];
    const radius = Math.min(16, Math.abs(after.x - before.x), Math.abs(after.y - before.y)) / 2;
    return `L${toward(corner, before, radius)}Q${corner.x} ${corner.y} ${toward(corner, after, radius)}`;
  });
  const [first, tip, last] = [points[0]!, points.at(-1)!, points.at(-2)!];
  return {
    line: `M${first.x} ${first.y}${corners.join('')}L${toward(tip, last, 2)}`,
    head: `M${toward(tip, last, 1.5)}L${toward(tip, last, 7, 2.8)}L${toward(tip, last, 7, -2.8)}z`,
  };
}

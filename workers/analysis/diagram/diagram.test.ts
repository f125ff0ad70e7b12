import fc from 'fast-check';
import { expect, test } from 'vitest';
import { isSample } from '../../dev/testing/scenarios.ts';
import type { Box, Point } from './boxes.ts';
import { listFrames, placeCards, type SystemGraph } from './layout.ts';
import { drawRoute, rerouteMoved, routeArrows, type Route } from './routes.ts';

function graphOf(names: readonly string[], pairs: readonly (readonly string[])[], regions: string[] = []): SystemGraph {
  return {
    parts: names.map((name, at) => ({ name, count: 1, regions: regions.slice(at % 3, (at % 3) + 1 + (at % 2)) })),
    regions,
    calls: pairs.map(([from = '', to = '']) => ({ from, to, kind: 'calls' })),
  };
}

const systems = fc.integer({ min: 2, max: 25 }).chain((count) => {
  const names = Array.from({ length: count }, (_, at) => `${'long-'.repeat(at % 4)}p${at}`);
  const name = fc.constantFrom(...names);
  const pair = fc.tuple(name, name).filter(([from, to]) => from !== to);
  const pairs = fc.uniqueArray(pair, { selector: String, minLength: count - 1, maxLength: Math.floor(1.4 * count) });
  return fc.record({
    graph: fc.tuple(pairs, fc.boolean()).map(([all, has]) => graphOf(names, all, has ? ['eu', 'us'] : [])),
    drags: fc.array(fc.tuple(fc.nat(count - 1), fc.nat(900), fc.nat(600)), { maxLength: 5 }),
    downward: fc.boolean(),
  });
});

/** Walks a route in steps of 5 px. */
function walk({ points }: Route): Point[] {
  return points.slice(1).flatMap((to, at) => {
    const from = points[at]!;
    const length = Math.hypot(to.x - from.x, to.y - from.y) / 5;
    const along = (axis: 'x' | 'y', step: number) => from[axis] + ((to[axis] - from[axis]) / length) * (step + 0.5);
    return Array.from({ length }, (_, step) => ({ x: along('x', step), y: along('y', step) }));
  });
}

const holds = (box: Box, { x, y }: Point) =>
  x >= box.x && x <= box.x + box.width && y >= box.y && y <= box.y + box.height;

test('every call has an arrow that passes behind no card and runs along no other caller’s, also after drags', () => {
  const property = fc.property(systems, ({ graph, drags, downward }) => {
    const tidy = placeCards(graph, {}, downward);
    const moved = [...tidy, ...drags.map(([at, x, y]) => ({ id: tidy[at]!.id, x, y }))];
    const cards = placeCards(graph, Object.fromEntries(moved.map(({ id, x, y }) => [id, [x, y]])), downward);
    const routes = routeArrows(cards, graph.calls, downward);
    const partAt = (point: Point) => cards.find((card) => holds(card, point))?.part;
    const drawn = routes.map(({ points }) => `${partAt(points[0]!)} ${partAt(points.at(-1)!)}`);
    expect(new Set(drawn)).toEqual(new Set(graph.calls.map(({ from, to }) => `${from} ${to}`)));
    const steps = routes.flatMap((route) => walk(route).map((point) => ({ ...point, caller: route.from })));
    expect(steps.filter(partAt)).toEqual([]);
    const callers = new Map(steps.map(({ x, y, caller }) => [`${x} ${y}`, caller]));
    expect(steps.filter(({ x, y, caller }) => callers.get(`${x} ${y}`) !== caller)).toEqual([]);
    for (const frame of listFrames(cards)) {
      expect(cards.filter((card) => holds(frame, card))).toEqual(cards.filter(({ region }) => region === frame.region));
    }
  });
  fc.assert(property, { seed: 1, numRuns: isSample ? 10 : 30, endOnFailure: true });
});

test('a dragged card keeps its arrows while it touches, overlaps or lies within another, or is far away', () => {
  const graph = graphOf(
    ['a', 'b'],
    ['a b', 'b a'].map((pair) => pair.split(' ')),
  );
  const [a, b] = placeCards(graph);
  for (const x of [-1e6, -100, -90, -40, 0, 20, 130]) {
    for (const y of [-50, -40, -10, 0, 20, 80]) {
      const routes = routeArrows(
        [
          { ...a!, x: 0, y: 0, width: 130, height: 80 },
          { ...b!, x, y },
        ],
        graph.calls,
      );
      expect(routes.map((route) => /^M[-\d. LQ]+$/.test(drawRoute(route).line))).toEqual([true, true]);
    }
  }
});

test('during a drag, the arrows of the card follow it, and the others stay', () => {
  const graph = graphOf(
    ['a', 'b', 'c'],
    ['a b', 'b c'].map((pair) => pair.split(' ')),
  );
  const cards = placeCards(graph);
  const [before, dragged] = [routeArrows(cards, graph.calls), { ...cards[2]!, y: 300 }];
  const [kept, moved] = rerouteMoved(before, cards.with(2, dragged));
  expect(kept!.points).toBe(before[0]!.points);
  expect(holds(dragged, moved!.points.at(-1)!)).toBe(true);
});

test.each([
  ['a b', 'a c', 'b a'],
  ['a b', 'a c', 'b c', 'c b'],
])('on a phone, the labels of arrows that run side by side do not cover each other (%#)', (...calls) => {
  const graph = graphOf(
    ['a', 'b', 'c'],
    calls.map((pair) => pair.split(' ')),
  );
  const labels = routeArrows(placeCards(graph, {}, true), graph.calls, true).map(({ label }) => label);
  const covers = (a: Point, b: Point) => a !== b && Math.abs(a.x - b.x) < 40 && Math.abs(a.y - b.y) < 20;
  expect(labels.filter((a) => labels.some((b) => covers(a, b)))).toEqual([]);
});

test('parts stand in the order of the calls, also where these have a cycle', () => {
  const cards = placeCards(
    graphOf(
      ['c', 'b', 'a'],
      ['a b', 'b c', 'c b'].map((pair) => pair.split(' ')),
    ),
  );
  expect(cards.toSorted((one, other) => one.x - other.x).map(({ part }) => part)).toEqual(['a', 'b', 'c']);
});

test('a new part goes behind its caller, and the others stay, however far apart', () => {
  const graph = graphOf(
    ['a', 'b', 'constructor'],
    ['a b', 'b constructor'].map((pair) => pair.split(' ')),
  );
  const cards = placeCards(graph, { a: [1e8, 1e8], b: [0, 300] });
  expect(cards.map(({ x, y }) => `${x} ${y}`)).toEqual(['100000000 100000000', '0 300', '140 300']);
  expect(routeArrows(cards, graph.calls)).toHaveLength(2);
});

test('a part in two regions has one card, at the position that a file gives its first region', () => {
  const parts = [
    { name: 'api', count: 4, regions: ['a', 'b'] },
    { name: 'pay', count: 1, regions: ['outside'] },
  ];
  const graph = { parts, regions: ['a', 'b', 'outside'], calls: [{ from: 'api', to: 'pay', kind: 'calls' }] };
  const cards = placeCards(graph, { 'api/a': [500, 200], 'api/b': [500, 600] });
  expect(cards).toMatchObject([{ part: 'api', x: 500, y: 200 }, { part: 'pay' }]);
  expect(listFrames(cards).map(({ region }) => region)).toEqual(['outside']);
});

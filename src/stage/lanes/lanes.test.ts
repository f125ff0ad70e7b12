import { describe, expect, test } from 'vitest';
import { MILLISECOND } from '../../../workers/core/model/time.ts';
import type { NodeKind } from '../../../workers/core/model/presentation/appearance.ts';
import type { LaneChoice, ProcessView } from '../../../workers/core/model/presentation/process-view.ts';
import type { Frame, NodeAt } from '../../run/state/types.ts';
import { pointAt } from '../layout/geometry.ts';
import { balanceAppearance } from '../../../workers/protocols/balancing/balance/appearance.ts';
import { Scene } from '../scene/scene.ts';
import { link, mesh, node } from '../testing/network.ts';
import { choicesOf, laneRole, outText } from './choices.ts';
import { lanesOf } from './lanes.ts';
import { isLong, lineOf } from './lines.ts';
import { laneSizes, planLanes } from './plan.ts';
import { firstVisibleCell } from './queue-places.ts';
import { fitCells, GAP, fitName } from './queue-cells.ts';
import { shadeOf, slotsOf } from './slots.ts';
import { identity } from '../layout/transform.ts';

const wide = { width: 1424, height: 456 };
const phone = { width: 378, height: 310 };

const clientKind = balanceAppearance.nodes!['client']!;
const balancerKind = balanceAppearance.nodes!['balancer']!;
const serverKind = balanceAppearance.nodes!['server']!;

function kinds(clients: number, balancers: number, servers: number): Map<string, NodeKind> {
  const some = (letter: string, count: number, kind: NodeKind): [string, NodeKind][] =>
    Array.from({ length: count }, (_, at) => [`${letter}${at + 1}`, kind]);
  return new Map([
    ...some('C', clients, clientKind),
    ...some('LB', balancers, balancerKind),
    ...some('S', servers, serverKind),
  ]);
}

/** A scene of clients, balancers and servers in lanes, each balancer linked to all. */
function sceneOf(clients: number, balancers: number, servers: number, size = wide): Scene {
  const each = kinds(clients, balancers, servers);
  const of = (kind: NodeKind): string[] => [...each].flatMap(([id, own]) => (own === kind ? [id] : []));
  const links = of(balancerKind).flatMap((balancer) => [
    ...of(clientKind).map((client) => link(client, balancer)),
    ...of(serverKind).map((server) => link(balancer, server)),
  ]);
  const plan = planLanes(each, links, size);
  if (!plan) throw new RangeError('no lanes');
  const scene = new Scene(
    [...each.keys()].map((id) => node(id)),
    links,
    plan.positions,
  );
  scene.lanes = lanesOf(plan);
  for (const mark of scene.nodes) mark.kind = each.get(mark.spec.id)!;
  scene.detail = scene.lanes.scaled(1);
  scene.place(identity);
  return scene;
}

describe('where clients, balancers and servers stand', () => {
  test.each([
    [3, 1, 4, wide],
    [4, 4, 4, wide],
    [4, 1, 14, { width: 1000, height: 220 }],
    [3, 1, 4, phone],
    [4, 4, 4, phone],
  ] as const)(
    '%i clients, %i balancers, %i servers: in columns, on the stage, none on another',
    (clients, balancers, servers, size) => {
      const scene = sceneOf(clients, balancers, servers, size);
      for (const { box } of scene.nodes) {
        expect(box.x - box.halfWidth).toBeGreaterThanOrEqual(0);
        expect(box.x + box.halfWidth).toBeLessThanOrEqual(size.width);
        expect(box.y - box.halfHeight).toBeGreaterThanOrEqual(0);
        expect(box.y + box.halfHeight).toBeLessThanOrEqual(size.height);
      }
      for (const [at, { box: a }] of scene.nodes.entries()) {
        for (const { box: b } of scene.nodes.slice(at + 1)) {
          expect(
            Math.abs(a.x - b.x) >= a.halfWidth + b.halfWidth || Math.abs(a.y - b.y) >= a.halfHeight + b.halfHeight,
          ).toBe(true);
        }
      }
    },
  );

  test.each([
    [4, 456, 'full'],
    [14, 600, 'full'],
    [10, 178, 'compact'],
    [60, 700, 'small'],
  ] as const)('%i servers on %i px are drawn %s', (servers, height, detail) => {
    const plan = planLanes(kinds(2, 1, servers), [], { width: 1400, height });
    expect(plan && laneSizes(plan, 1).detail).toBe(detail);
  });

  test('there are no columns where all are alike, in a mesh, and for more servers than can be told apart', () => {
    expect(planLanes(kinds(0, 0, 4), [], wide)).toBeNull();
    expect(planLanes(kinds(1, 0, 4), mesh(['C1', 'S1', 'S2', 'S3', 'S4']), wide)).toBeNull();
    expect(planLanes(kinds(3, 1, 61), [], wide)).toBeNull();
  });

  test('there are no columns where the links lead through a router, which the columns would hide', () => {
    const links = ['C1', 'S1', 'S2'].map((end) => link(end, 'R'));
    expect(planLanes(kinds(1, 0, 2), links, wide)).toBeNull();
  });

  test('columns that nobody stands in leave no gap, and more than three share the stage', () => {
    const xs = (columns: readonly number[]): readonly number[] => {
      const plan = planLanes(
        new Map(columns.map((column) => [`n${column}`, { name: '', outline: 'circle', column }])),
        [],
        wide,
      );
      return columns.map((column) => plan?.positions.get(`n${column}`)?.x ?? NaN);
    };
    expect(xs([0, 2])).toEqual(xs([0, 1]));
    const [first = NaN, second = NaN, third = NaN, last = NaN] = xs([0, 1, 2, 3]);
    expect([second - first, third - second, last - third].every((gap) => gap > 150)).toBe(true);
  });
});

describe('frames', () => {
  const broker: NodeKind = { name: '', outline: 'frame', column: 1 };
  const framed = (frames: number, size: typeof wide | typeof phone) =>
    planLanes(
      new Map<string, NodeKind>([
        ['p', { ...serverKind, column: 0 }],
        ...Array.from({ length: frames }, (_, at): [string, NodeKind] => [`b${at}`, broker]),
        ['c', { ...clientKind, column: 2 }],
      ]),
      [],
      size,
      null,
      new Map([['b0', 3]]),
    );

  test.each([
    [1, wide],
    [3, wide],
    [1, phone],
  ] as const)('%i stand between the columns beside them, none on another', (count, size) => {
    const plan = framed(count, size);
    const [left, right] = ['p', 'c'].map((id) => plan?.positions.get(id)?.x ?? NaN);
    const boxes = [...(plan?.frames ?? [])].map(([id, { halfWidth, halfHeight }]) => ({
      ...plan!.positions.get(id)!,
      halfWidth,
      halfHeight,
    }));
    expect(boxes).toHaveLength(count);
    for (const { x, halfWidth } of boxes) expect([x - halfWidth > left!, x + halfWidth < right!]).toEqual([true, true]);
    for (const [at, { y, halfHeight }] of boxes.slice(1).entries()) {
      expect(y - halfHeight).toBeGreaterThan(boxes[at]!.y + boxes[at]!.halfHeight);
    }
  });

  test('are as high as their queues need, where there is room', () => {
    const { frames } = framed(2, wide)!;
    expect(frames.get('b0')!.halfHeight).toBeGreaterThan(frames.get('b1')!.halfHeight);
  });

  test.each([
    ['wide', wide],
    ['phone', phone],
  ] as const)(
    'abreast have a column each, all as high as the highest, between those beside them (%s)',
    (_name, size) => {
      const ids = ['b0', 'b1', 'b2'];
      const plan = planLanes(
        new Map<string, NodeKind>([
          ['p', { ...serverKind, column: 0 }],
          ...ids.map((id): [string, NodeKind] => [id, { ...broker, abreast: true }]),
          ['c', { ...clientKind, column: 2 }],
        ]),
        [],
        size,
        null,
        new Map([['b1', 2]]),
      )!;
      const edges = ids.flatMap((id) =>
        [-1, 1].map((side) => plan.positions.get(id)!.x + side * plan.frames.get(id)!.halfWidth),
      );
      const all = [plan.positions.get('p')!.x, ...edges, plan.positions.get('c')!.x];
      expect(all).toEqual(all.toSorted((a, b) => a - b));
      expect(new Set(ids.map((id) => `${plan.positions.get(id)!.y} ${plan.frames.get(id)!.halfHeight}`)).size).toBe(1);
      expect(['p', ...ids, 'c'].map((id) => plan.places.get(id))).toEqual([0, 1, 2, 3, 4]);
    },
  );
});

describe('lanes', () => {
  test('lead from the point of a balancer to the side of a server, straight on at its height', () => {
    const scene = sceneOf(3, 1, 4);
    const lane = scene.link('LB1-S4')?.curve;
    const [from, to] = [scene.node('LB1')?.box, scene.node('S4')?.box];
    expect(lane?.from).toEqual({ x: (from?.x ?? NaN) + (from?.halfWidth ?? NaN), y: from?.y });
    expect(lane?.to).toEqual({ x: (to?.x ?? NaN) - (to?.halfWidth ?? NaN), y: to?.y });
    expect(lane && pointAt(lane, 0.9).y).toBe(to?.y);
  });

  test('of several balancers lie side by side within the box of their server', () => {
    const scene = sceneOf(2, 4, 3);
    const box = scene.node('S2')?.box;
    const heights = [1, 2, 3, 4].map((balancer) => scene.link(`LB${balancer}-S2`)?.curve.to.y ?? NaN);
    expect(new Set(heights).size).toBe(4);
    expect(heights).toEqual(heights.toSorted((a, b) => a - b));
    for (const y of heights) expect(Math.abs(y - (box?.y ?? NaN))).toBeLessThan(box?.halfHeight ?? NaN);
  });

  test('a server that was dragged to the left of its balancer is linked as everywhere', () => {
    const scene = sceneOf(1, 1, 2);
    const server = scene.node('S1');
    if (server) scene.move(server, { x: 30, y: 30 }, identity);
    expect(scene.link('LB1-S1')?.curve.straight).toBe(true);
  });
});

describe('slots', () => {
  const scene = sceneOf(3, 1, 4);
  const server = scene.node('S4');
  const place = (waiting: number, length = waiting, words = ''): ReturnType<typeof slotsOf> => {
    if (!server) throw new RangeError('no server');
    return slotsOf(server, waiting, length, words);
  };

  test('one for each who waits, the first beside the box, and the lane ends before the last', () => {
    const slots = place(7);
    const box = server?.box ?? { x: NaN, halfWidth: NaN };
    expect(slots.shown).toBe(7);
    expect(slots.first + slots.width).toBeCloseTo(-box.halfWidth - 10);
    expect(slots.tail).toBeLessThan(box.x + slots.first - 6 * slots.pitch);
  });

  test('are as broad in a long line as in a short one; what does not fit is left out', () => {
    const [short, long] = [place(3), place(64, 200)];
    expect(long.pitch).toBe(short.pitch);
    expect(long.shown).toBeLessThan(64);
    const bend = scene.link('LB1-S4')?.curve.bend;
    expect(long.tail).toBeGreaterThanOrEqual(bend?.at.x ?? NaN);
  });

  test('a word about the server stands before them, and the lane ends before the word', () => {
    const [plain, down] = [place(2), place(2, 2, 'ejected')];
    expect(down.wordsEnd).toBe(plain.wordsEnd);
    expect(plain.tail - down.tail).toBeGreaterThan(40);
  });

  test('none where there is no room for any', () => {
    const crowded = sceneOf(1, 1, 2, phone);
    const near = crowded.node('S1');
    if (near) crowded.move(near, { x: 170, y: 30 }, identity);
    expect(near && slotsOf(near, 20, 20, '').shown).toBe(0);
  });

  test('are the darker, the longer one has waited', () => {
    expect([0, 29, 30, 100, 300, 999, 1000, 60_000].map((waited) => shadeOf(waited * MILLISECOND))).toEqual([
      2, 2, 3, 4, 5, 5, 6, 6,
    ]);
  });

  test('a line is long when whoever came last waits a second on average', () => {
    const line = { waiting: [], serving: [], workers: 1 };
    expect([
      isLong({ ...line, length: 23, rate: 24 }),
      isLong({ ...line, length: 24, rate: 24 }),
      isLong({ ...line, length: 99, rate: null }),
    ]).toEqual([false, true, false]);
  });
});

describe('the last choice', () => {
  const balancer = (id: string, choice: LaneChoice, up = true): NodeAt => {
    const view: ProcessView = { glyph: 'balancer', numbers: {}, choice };
    return { spec: node(id), up, processes: [{ process: 'balance', view }] };
  };
  const choices = choicesOf([
    balancer('LB1', { to: 'S1', among: ['S4'], out: [{ node: 'S2', why: 'ejected' }] }),
    balancer('LB2', { to: 'S2', among: [], out: [] }),
    balancer('LB3', { to: 'S3', among: [], out: [] }, false),
  ]);

  test('tells of each lane what it was in it; a balancer that is down chooses nobody', () => {
    expect(['S1', 'S2', 'S3', 'S4'].map((server) => laneRole(choices, ['LB1', server]))).toEqual([
      'pick',
      'out',
      null,
      'cand',
    ]);
    expect(laneRole(choices, ['S1', 'LB1'])).toBe('pick');
    expect(laneRole(choices, ['LB3', 'S3'])).toBeNull();
  });

  test('says for how many balancers a server gets nothing, where not for all', () => {
    expect(outText(choices, 'S1')).toBe('');
    expect(outText(choices, 'S2')).toBe('ejected for 1 of 2');
    expect(
      outText(choicesOf([balancer('LB1', { to: null, among: [], out: [{ node: 'S2', why: 'down' }] })]), 'S2'),
    ).toBe('unhealthy');
  });
});

test('of a name that has no room as a whole, its end is written', () => {
  expect(fitName('/locks/export', 100)).toBe('/locks/export');
  expect(fitName('/locks/export', 60)).toBe('export');
  expect(fitName('/locks/export', 10)).toBe('');
});

test('the parts of a whole fill their strip, where messages leave its rest empty', () => {
  const cells = Array.from({ length: 12 }, (_, at) => ({ text: String(at), state: 'works' as const }));
  const filled = (isWhole?: true): number =>
    12 * (fitCells({ name: '', cells, length: 12, ...(isWhole && { isWhole }) }, 500, 12).width + GAP) - GAP;
  expect(filled(true)).toBeCloseTo(500);
  expect(filled()).toBeLessThan(400);
});

test('where messages stand in places beside the last column, it leaves them room', () => {
  const each = kinds(1, 0, 2);
  const links = ['S1', 'S2'].map((server) => link('C1', server));
  const right = (rows: ReadonlyMap<string, number>): number =>
    planLanes(each, links, wide, null, rows)!.positions.get('S1')!.x;
  expect(wide.width - right(new Map([['S1', 1]]))).toBeGreaterThan(wide.width - right(new Map()));
});

test('a worker with more messages than places still shows the one that it works on', () => {
  const waiting = Array.from({ length: 8 }, () => ({ text: '', state: 'waits' as const }));
  expect([firstVisibleCell(waiting, 5), firstVisibleCell([{ text: '', state: 'works' }, ...waiting], 5)]).toEqual([
    3, 0,
  ]);
});

test('the queue of a paused server includes its unread requests, and no health checks', () => {
  const line = { kind: 'Request', waiting: [1], length: 1, serving: [], workers: 1, rate: 50 };
  const server = { spec: { id: 'S1' }, up: true, paused: true, processes: [{ view: { line } }] } as never;
  const held = (to: string, at: number, kind = 'Request') => ({
    to,
    message: { kind },
    flight: { to, arrive: 5, held: { at, for: null } },
  });
  const flights: Frame['flights'] = [
    held('S1', 5),
    held('S1', 3),
    held('S2', 5),
    held('S1', 5, 'HealthCheck'),
  ] as never;
  expect(lineOf(server, flights)).toMatchObject({ waiting: [1, 5], length: 2 });
});

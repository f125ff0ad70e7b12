import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { boxBetween, overlap, type Box } from '../layout/geometry.ts';
import { identity } from '../layout/transform.ts';
import { Appearance } from '../scene/appearance.ts';
import { Scene } from '../scene/scene.ts';
import { frameOf, link, linkAt, nodeKnowing } from '../testing/network.ts';
import { around } from '../labels/forms.ts';
import { linkLabels } from './link-labels.ts';
import { nodeLabels } from './node-labels.ts';
import { placeLabels, withPlaces, type Body, type Label, type LabelMap, type Room } from '../labels/place.ts';
import { roomOf } from './placer.ts';

const share = fc.integer({ min: 0, max: 100 }).map((percent) => percent / 100);
const spot = fc.record({ x: share, y: share });
const name = fc.constantFrom(
  'a',
  'shop-b',
  'Kansas City',
  'payments-gateway-eu-west-1',
  '北京',
  '乌鲁木齐第二数据中心',
);
const networks = fc.record({
  size: fc.constantFrom({ width: 378, height: 260 }, { width: 950, height: 480 }),
  nodes: fc.array(fc.record({ name, spot, peer: fc.nat(), cost: fc.integer({ min: 1, max: 9999 }) }), {
    minLength: 2,
    maxLength: 24,
    size: 'max',
  }),
  drags: fc.array(fc.record({ node: fc.nat(), spot }), { maxLength: 3 }),
});
type Network = typeof networks extends fc.Arbitrary<infer Value> ? Value : never;

function label({ size, nodes }: Network, before?: LabelMap) {
  const specs = nodes.map((each, at) => ({ id: `n${at}`, label: `n${at}`, name: each.name }));
  const links = nodes.slice(1).map(({ peer, cost }, at) => {
    const plain = link(`n${peer % (at + 1)}`, `n${at + 1}`);
    const direction = { ...plain.directions[0], cost };
    return { ...plain, directions: [direction, direction] as const };
  });
  const homes = nodes.map(({ spot: { x, y } }, at) => [`n${at}`, { x: x * size.width, y: y * size.height }] as const);
  const scene = new Scene(specs, links, new Map(homes));
  scene.place(identity);
  const appearance = new Appearance();
  const states = specs.map((spec) => ({ ...nodeKnowing(spec.id, []), spec }));
  appearance.update(
    frameOf(
      states,
      links.map((spec) => linkAt(spec)),
    ),
    appearance.attention,
  );
  const labels: Label[] = [...nodeLabels(scene, appearance, 'full'), ...linkLabels(scene, appearance, 'full')];
  const room = roomOf(scene, size, [boxBetween(size.width - 180, 8, size.width - 8, 52)]);
  const placement = placeLabels(labels, room, before);
  return { labels, room, placement, placed: withPlaces(labels, placement) };
}

/** Checks a network as it opens, and after each drag. */
function always(check: (picture: ReturnType<typeof label>) => void): void {
  let count = 0;
  fc.assert(
    fc.property(networks, (network) => {
      let { nodes } = network;
      let picture = label(network);
      check(picture);
      for (const drag of network.drags) {
        nodes = nodes.map((node, at, all) => (at === drag.node % all.length ? { ...node, spot: drag.spot } : node));
        picture = label({ ...network, nodes }, picture.placement);
        check(picture);
      }
      count += picture.placed.length;
    }),
    { numRuns: 30, endOnFailure: true },
  );
  // Omitting every label would pass each check.
  expect(count).toBeGreaterThan(300);
}

/** From the label's point that is nearest to the body's middle. */
function distanceTo(text: Box, { box, round }: Body): number {
  const nearest = (to: { x: number; y: number }, { x, y, halfWidth, halfHeight }: Box) => ({
    x: Math.min(x + halfWidth, Math.max(x - halfWidth, to.x)),
    y: Math.min(y + halfHeight, Math.max(y - halfHeight, to.y)),
  });
  const from = nearest(box, text);
  const to = round ? box : nearest(from, box);
  return Math.hypot(from.x - to.x, from.y - to.y) - (round ? box.halfWidth : 0);
}

describe('in any network with long and Chinese names, also after drags', () => {
  test('a label is whole on the stage, and covers no node, control or other label', () => {
    always(({ placed, room }) => {
      const taken = [...room.taken, ...room.bodies.flatMap(({ box, round }) => (round ? [] : box))];
      for (const { box } of placed) {
        expect(overlap(box, boxBetween(0, 0, room.width, room.height))).toBeCloseTo(overlap(box, box));
        expect(taken.filter((other) => overlap(box, other) > 1e-6)).toEqual([]);
        expect(room.bodies.filter((body) => distanceTo(box, body) < -1e-6)).toEqual([]);
        taken.push(box);
      }
    });
  });

  test('no node is nearer to a name than its own', () => {
    always(({ placed, room }) => {
      for (const { box, owners = [] } of placed) {
        const least = Math.min(...room.bodies.map((body) => distanceTo(box, body)));
        for (const owner of owners) expect(distanceTo(box, owner)).toBeCloseTo(least);
      }
    });
  });

  test('a label stays where it is when a less important one appears', () => {
    always(({ labels, room }) => {
      const placement = placeLabels(labels, room);
      const more = labels.map((each): Label => ({ ...each, id: `${each.id} again`, priority: 'extra' }));
      const next = placeLabels([...more, ...labels], room, placement);
      expect([...next].slice(0, placement.size)).toEqual([...placement]);
    });
  });
});

describe('beside one node', () => {
  const box = boxBetween(80, 90, 120, 110);
  const room: Room = { width: 200, height: 200, bodies: [{ box, round: false }], taken: [], lines: [] };
  const form = (halfWidth: number) => around(box, { halfWidth, halfHeight: 7 }, [6]);
  const words: Label = { id: 'words', priority: 'name', forms: [form(20)] };
  const east = { id: 'link', from: box, to: { x: 200, y: 100 }, halfWidth: 1 };

  test('a name keeps off a link, and does not jump back when the link goes', () => {
    const aside = placeLabels([words], { ...room, lines: [east] });
    expect(placeLabels([words], room).get('words')?.box.y).toBe(100);
    expect(aside.get('words')?.box.y).toBeLessThan(90);
    expect(placeLabels([words], room, aside)).toEqual(aside);
  });

  test.each([
    ['beyond', 124],
    ['across', 160],
  ])('a label is omitted rather than placed %s a crack', (_where, x) => {
    const only = { ...words, owners: room.bodies, forms: [{ ...form(20), places: () => [{ x: 150, y: 100 }] }] };
    const line = { id: 'crack', from: { x, y: 0 }, to: { x, y: 200 }, halfWidth: 1 };
    expect(placeLabels([only], { ...room, lines: [line] }).size).toBe(1);
    expect(placeLabels([only], { ...room, lines: [{ ...line, divides: true }] }).size).toBe(0);
  });

  test('a form that must clear the links gives way to a shorter one', () => {
    const long = { ...form(20), mustClearLines: true, places: () => [{ x: 150, y: 100 }] };
    expect(placeLabels([{ ...words, forms: [long, form(9)] }], { ...room, lines: [east] }).get('words')?.form).toBe(1);
  });

  test('no words lie on the line from a label to its node', () => {
    const far: Label = { id: 'far', priority: 'step', forms: [{ ...form(9), places: () => [{ x: 185, y: 100 }] }] };
    expect(placeLabels([far, words], room).get('words')?.box.y).toBe(100);
    expect(placeLabels([{ ...far, tiedTo: box }, words], room).get('words')?.box.y).toBeLessThan(90);
  });

  test('only its own name lies on a step’s arrow', () => {
    const only = { ...words, forms: [{ ...form(20), places: () => [{ x: 150, y: 100 }] }] };
    const withArrow = { ...room, lines: [{ ...east, isSolid: true }] };
    expect(placeLabels([only], withArrow).size).toBe(0);
    expect(placeLabels([{ ...only, on: east.id }], withArrow).size).toBe(1);
  });

  test('a text that is too long takes its shorter form', () => {
    expect(placeLabels([{ ...words, forms: [form(120), form(20)] }], room).get('words')?.form).toBe(1);
  });

  test('the step gets the only place, also from a name that had it', () => {
    const only = { ...words, forms: [{ ...form(20), places: () => [{ x: 150, y: 100 }] }] };
    const placement = placeLabels([only, { ...only, id: 'step', priority: 'step' }], room, placeLabels([only], room));
    expect([...placement.keys()]).toEqual(['step']);
  });
});

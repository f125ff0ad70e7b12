import { expect, test } from 'vitest';
import { gapTo } from '../labels/place.ts';
import { identity } from '../layout/transform.ts';
import { link } from '../testing/network.ts';
import { placeCutMarks } from './cut-marks.ts';
import { Scene } from './scene.ts';

test.each([
  ['far from', 200, false],
  ['beside', 40, true],
  ['behind', 0, true],
])('a cut %s a node has a mark that can be seen whole', (_where, y, isBadge) => {
  const homes = new Map(Object.entries({ a: { x: 0, y: 0 }, b: { x: 400, y: 0 }, c: { x: 200, y } }));
  const scene = new Scene(
    [...homes.keys()].map((id) => ({ id, label: id, name: id })),
    [link('a', 'b')],
    homes,
  );
  scene.place(identity);
  const [mark] = placeCutMarks([{ link: scene.links[0]!, at: 0.5, oneWay: null }], scene);
  expect(mark!.isBadge).toBe(isBadge);
  expect(mark!.area.filter((box) => gapTo(box, scene.node('c')!) < 0)).toEqual([]);
});

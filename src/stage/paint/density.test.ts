import { expect, test } from 'vitest';
import { defaultDirection, type LinkSpec } from '../../../workers/core/model/topology.ts';
import { areAlike, bandsOf } from './density.ts';
import { Scene } from '../scene/scene.ts';
import { identity } from '../layout/transform.ts';

const link = (a: string, b: string): LinkSpec => ({
  id: a + b,
  ends: [a, b],
  directions: [defaultDirection, defaultDirection],
  detection: null,
});
const sceneOfThree = (): Scene =>
  new Scene(
    ['a', 'b', 'c'].map((id) => ({ id, label: id })),
    [link('a', 'b'), link('b', 'c')],
    new Map(),
  );
const probe = (on: string) => ({ flight: { link: on }, process: 'probe', message: { kind: 'Probe' } });
const update = (on: string) => ({ flight: { link: on }, process: 'link-state', message: { kind: 'LinkStateUpdate' } });

test('a band has the hue of most of its packets, and grows with their number', () => {
  const bands = bandsOf([update('ab'), probe('ab'), probe('ab'), update('bc')], sceneOfThree());
  expect(bands.map(({ hue, width }) => [hue, width])).toEqual([
    ['blue', 4.5],
    ['teal', 3],
  ]);
});

test('the picture is the same with other packets in the same numbers, and another after a node has moved', () => {
  const scene = sceneOfThree();
  const before = bandsOf([probe('ab'), probe('bc')], scene);
  expect(areAlike(before, bandsOf([probe('bc'), probe('ab')], scene))).toBe(true);
  expect(areAlike(before, bandsOf([probe('ab'), probe('bc'), probe('bc')], scene))).toBe(false);
  scene.move(scene.nodes[0]!, { x: 90, y: 0 }, identity);
  expect(areAlike(before, bandsOf([probe('ab'), probe('bc')], scene))).toBe(false);
});

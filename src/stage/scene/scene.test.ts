import { expect, test } from 'vitest';
import { nearestOn } from '../layout/geometry.ts';
import { link, node } from '../testing/network.ts';
import { Scene } from './scene.ts';

/** C, S1 and S2 in a row, and a link from C to each. */
function inRow(first: 'circle' | 'disc'): Scene {
  const ids = ['C', 'S1', 'S2'];
  const places = new Map(ids.map((id, at) => [id, { x: at * 200, y: 0 }]));
  const scene = new Scene(
    ids.map((id) => node(id)),
    [link('C', 'S1'), link('C', 'S2')],
    places,
  );
  for (const mark of scene.nodes) mark.kind = { ...mark.kind, outline: mark.spec.id === 'C' ? first : 'disc' };
  scene.place({ k: 1, x: 0, y: 0 });
  return scene;
}

test('a client’s link bends around a server in its way, and is straight otherwise', () => {
  const scene = inRow('circle');
  const [near, far] = scene.links;
  const { box } = scene.node('S1')!;
  expect(near!.curve.straight).toBe(true);
  expect(nearestOn(far!.curve, box).distance).toBeGreaterThanOrEqual(box.halfWidth);
});

test('links between servers stay straight', () => {
  expect(inRow('disc').links.map(({ curve }) => curve.straight)).toEqual([true, true]);
});

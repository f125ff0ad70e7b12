import { expect, test } from 'vitest';
import { Appearance } from './appearance.ts';
import { VersionSpread } from './version-spread.ts';
import { NodeAppearances } from './node-appearance.ts';
import { Scene } from './scene.ts';
import { frameOf, node, nodeKnowing } from '../testing/network.ts';
import type { SearchView } from './search-view.ts';

/** A search that has just found a shorter path to every node. */
function searchAt(distance: number): SearchView {
  return {
    search: { nodes: [], ways: [], tried: null },
    costSize: null,
    resize() {},
    draw() {},
    sizeOf: () => null,
    classOfNode: () => 'searched queued now',
    description: () => `distance ${distance}`,
    tag: () => '',
    distance: () => String(distance),
    sumOf: () => null,
    classOfLink: () => '',
  };
}

test('a node is named by its new distance, also after a jump between two steps at which it looks the same', () => {
  const [mark] = new Scene([node('w')], [], new Map()).nodes;
  const appearance = new Appearance();
  const nodeAppearances = new NodeAppearances(appearance, new VersionSpread());
  const nameAt = (distance: number): string => {
    appearance.update(frameOf([nodeKnowing('w', [])], []), { ...appearance.attention, search: searchAt(distance) });
    return nodeAppearances.of(mark!, null, undefined).name;
  };
  expect(nameAt(5)).toContain('distance 5');
  expect(nameAt(4)).toContain('distance 4');
});

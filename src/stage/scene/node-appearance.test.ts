import { expect, test } from 'vitest';
import { loadProtocols } from '../../base/i18n/text.ts';
import { AccessibleNames } from './accessible-names.ts';
import { Appearance } from './appearance.ts';
import { VersionSpread } from './version-spread.ts';
import { NodeAppearances } from './node-appearance.ts';
import { Scene } from './scene.ts';
import { frameOf, node, nodeKnowing } from '../testing/network.ts';
import type { LaneView } from './lane-view.ts';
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

test('a crashed node has no standing in a search', () => {
  const [mark] = new Scene([node('w')], [], new Map()).nodes;
  const appearance = new Appearance();
  const crashed = { ...nodeKnowing('w', []), up: false };
  appearance.update(frameOf([crashed], []), { ...appearance.attention, search: searchAt(5) });
  const { name } = new NodeAppearances(appearance, new VersionSpread()).of(mark!, null, undefined);
  expect(name).not.toContain('distance');
});

test('a member that has left says so beside its circle, and the others say nothing', async () => {
  await loadProtocols(['gossip']);
  const [mark] = new Scene([node('m')], [], new Map()).nodes;
  const wordsOf = (role: { readonly role?: string }): string => {
    const processes = [{ process: 'gossip', view: { glyph: 'member', numbers: {}, ...role } }];
    const appearance = new Appearance();
    appearance.update(frameOf([{ spec: node('m'), up: true, processes }], []), appearance.attention);
    return new AccessibleNames(appearance).of(mark!, 'full')?.value ?? '';
  };
  expect([wordsOf({ role: 'left' }), wordsOf({})]).toEqual(['Has left', '']);
});

test('a node whose queues have captions still says that it is paused', () => {
  const [mark] = new Scene([node('w')], [], new Map()).nodes;
  const processes = [{ process: 'service', view: { glyph: 'service', numbers: {}, queues: [] } }];
  const appearance = new Appearance();
  const attention = {
    ...appearance.attention,
    lanes: { description: () => '' } as Pick<LaneView, 'description'> as LaneView,
  };
  appearance.update(frameOf([{ spec: node('w'), up: true, paused: true, processes }], []), attention);
  const frame = new NodeAppearances(appearance, new VersionSpread()).of(
    { ...mark!, outline: 'frame' },
    null,
    undefined,
  );
  const beside = new AccessibleNames(appearance).of({ ...mark!, outline: 'diamond' }, 'full');
  expect([frame.badge, beside?.value]).toEqual(['paused', 'paused']);
  expect(frame.name.match(/paused/g)).toHaveLength(1);
});

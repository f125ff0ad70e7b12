import { describe, expect, test } from 'vitest';
import type { BranchInfo } from '../../../workers/service/contract.ts';
import { raftAppearance } from '../../../workers/protocols/consensus/raft/appearance.ts';
import { meshLayout } from '../layout/mesh.ts';
import { placeLabels, withPlaces } from '../labels/place.ts';
import { roomOf } from '../paint/placer.ts';
import { pillLabels } from '../paint/cut-pills.ts';
import { islandLabels } from '../paint/island-notes.ts';
import { boxBetween, overlap, type Box } from '../layout/geometry.ts';
import { Appearance } from './appearance.ts';
import { islandsOf } from './islands.ts';
import { Scene } from './scene.ts';
import { countIslands, splitter } from './split.ts';
import { frameOf, linkAt, mesh, node, server } from '../testing/network.ts';

const five = ['S1', 'S2', 'S3', 'S4', 'S5'];
const links = mesh(five);
const size = { width: 1076, height: 456 };
const cut = links
  .filter(({ ends: [a, b] }) => ['S1', 'S2'].includes(a) !== ['S1', 'S2'].includes(b))
  .map(({ id }) => id);

/** Five servers, with these links cut in their middles. */
function drawn(ids: readonly string[], labels: readonly Box[] = [], place?: number) {
  const scene = new Scene(
    five.map((id) => node(id)),
    links,
    meshLayout(
      five.map((id) => node(id)),
      links,
      new Set(),
    ) ?? new Map<string, never>(),
  );
  for (const mark of scene.nodes) mark.kind = raftAppearance.nodes!['disc']!;
  scene.place({ k: 1.6, x: 520, y: 220 });
  // Left of the middle, so that all cuts lie on one upright line.
  const at = (id: string): number => {
    const curve = scene.link(id)?.curve;
    return place ?? (curve ? (430 - curve.from.x) / (curve.to.x - curve.from.x) : 0.5);
  };
  const frame = frameOf(
    five.map((id) => server(id, five)),
    links.map((spec) => linkAt(spec, ids.includes(spec.id) ? [at(spec.id), 1 - at(spec.id)] : [null, null])),
    10,
  );
  const appearance = new Appearance();
  appearance.update(frame, {
    selection: null,
    hover: null,
    focus: null,
    preview: new Set(),
    culprits: null,
    lanes: null,
    search: null,
    outlined: null,
  });
  const branch: BranchInfo = {
    branch: 0,
    parent: null,
    forkEvent: 0,
    forkTime: 0,
    edit: null,
    interventions: [
      { id: 'i1', at: { time: 5, done: 0, order: 0 }, do: { kind: 'partition', cuts: ids.map((link) => ({ link })) } },
    ],
  };
  const splits = splitter()(
    frame,
    { branches: [branch], branch: 0 },
    { scene, version: 0, size, controls: [] },
    appearance,
  );
  const pills = pillLabels(splits, new Map(scene.links.map((link) => [link, link.curve.from])), null, false);
  const notes = islandLabels(appearance.islands, frame, scene);
  const placement = placeLabels([...pills, ...notes], roomOf(scene, size, labels));
  return { splits, pill: withPlaces(pills, placement)[0], notes: withPlaces(notes, placement) };
}

describe('a partition of five servers', () => {
  test('is one crack from edge to edge, and its links have none of their own', () => {
    const { splits } = drawn(cut);
    expect(splits.list[0]?.crack?.through).toBe(true);
    expect(splits.inSheet.size).toBe(6);
  });

  test('is told of on both sides of the crack', () => {
    const sides = drawn(cut).notes.map(({ island, box }) => [
      island.up,
      island.majority,
      box.x < 430 ? 'left' : 'right',
    ]);
    expect(sides).toEqual([
      [2, false, 'left'],
      [3, true, 'right'],
    ]);
  });

  test('is told of beside the words of nodes, not on them', () => {
    const words = drawn(cut).notes[0]!.box;
    expect(drawn(cut, [words]).notes.map(({ box }) => overlap(box, words))).toEqual([0, 0]);
  });

  test('has two majorities where the leaders of its sides know different voters', () => {
    const nodes = five.map((id) => {
      if (id === 'S1') return server(id, ['S1', 'S2', 'S3'], { role: 'leader', numbers: { currentTerm: 5 } });
      return server(id, five, id === 'S3' ? { role: 'leader' } : {});
    });
    const frame = frameOf(
      nodes,
      links.map((spec) => linkAt(spec, cut.includes(spec.id) ? [0.5, 0.5] : [null, null])),
      10,
    );
    expect(countIslands(islandsOf(nodes, frame.links)!, frame)).toMatchObject([
      { island: { up: 2, majority: true }, of: 3 },
      { island: { up: 3, majority: true }, of: 5 },
    ]);
  });

  test('has its label farther up the crack where the key is in the way', () => {
    const key = boxBetween(0, size.height - 90, 480, size.height);
    expect(overlap(drawn(cut).pill!.box, key)).toBeGreaterThan(0);
    expect(overlap(drawn(cut, [key]).pill!.box, key)).toBe(0);
  });

  test('that leaves a way round divides nothing: its crack ends on the sheet, and no majorities are told', () => {
    const { notes, splits } = drawn(cut.slice(0, 4));
    expect(splits.list[0]?.crack?.through).toBe(false);
    expect(notes).toEqual([]);
  });
});

test('a link is open where its packets are lost, also if a jagged crack crosses it elsewhere too', () => {
  const sides = five.flatMap((one, at) => five.slice(at + 1).map((other) => [one, other]));
  const places = sides.flatMap((side) => {
    const ids = links.filter(({ ends: [a, b] }) => side.includes(a) !== side.includes(b)).map(({ id }) => id);
    return [...drawn(ids, [], 0.5).splits.inSheet.values()];
  });
  expect(new Set(places)).toEqual(new Set([0.5]));
});

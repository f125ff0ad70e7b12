import { expect, test } from 'vitest';
import type { NodeKind } from '../../../workers/core/model/presentation/appearance.ts';
import type { Ticket, ProcessView } from '../../../workers/core/model/presentation/process-view.ts';
import type { NodeAt } from '../../run/state/types.ts';
import { anyOverlap } from '../layout/geometry.ts';
import { Scene } from '../scene/scene.ts';
import { planRows, rowsOf } from './rows.ts';
import { ticketLineIn } from './tickets.ts';

const ticket = (owner: string, number: number): Ticket => ({ owner, number, name: `${owner}-${number}` });
const at = (id: string, view: Partial<ProcessView>, up = true): NodeAt => ({
  spec: { id, label: id },
  up,
  processes: [{ process: 'lock', view: { glyph: '', numbers: {}, ...view } }],
});
const server = (id: string, version: number, ...list: readonly Ticket[]): NodeAt =>
  at(id, { tickets: { title: { key: '' }, version, list } });
const owner = (id: string, number: number, version: number, watches?: string): NodeAt =>
  at(id, { ticket: { ...ticket(id, number), version, watchesAll: false }, ...(watches && { watches }) });
const cardsOf = (...nodes: readonly NodeAt[]) =>
  ticketLineIn(nodes)?.cards.map(({ name, state, isOrphan }) => `${name} ${state}${isOrphan ? ' orphan' : ''}`);

test('the newest copy counts, and a ticket that it no longer has is gone while its owner believes in it', () => {
  expect(
    cardsOf(
      server('S1', 2, ticket('A', 0), ticket('B', 1)),
      server('S2', 3, ticket('B', 1)),
      owner('A', 0, 1),
      owner('B', 1, 3),
    ),
  ).toEqual(['A-0 gone', 'B-1 first']);
});

test('a copy that is behind an owner does not make its ticket gone', () => {
  expect(cardsOf(server('S1', 1, ticket('A', 0)), owner('A', 0, 1), owner('B', 1, 2))).toEqual(['A-0 first']);
});

test('of two tickets of a node that has restarted, the one before the watcher is watched, and the older has no owner', () => {
  const nodes = [
    server('S1', 3, ticket('A', 0), ticket('B', 1), ticket('A', 2)),
    owner('A', 2, 3, 'B'),
    owner('B', 1, 2, 'A'),
  ];
  expect(cardsOf(...nodes)).toEqual(['A-0 first orphan', 'B-1 waits', 'A-2 waits']);
  expect(ticketLineIn(nodes)?.watches.map(({ node, card }) => `${node} ${card?.name}`)).toEqual(['A B-1', 'B A-0']);
});

const kinds = new Map<string, NodeKind>([
  ...['A', 'B', 'C', 'D', 'E', 'F'].map((id): [string, NodeKind] => [
    id,
    { name: '', outline: 'circle', column: 1, end: true },
  ]),
  ...['S1', 'S2', 'S3', 'storage'].map((id): [string, NodeKind] => [id, { name: '', outline: 'frame', column: 2 }]),
]);

test.each([
  [378, 310],
  [948, 330],
  [1424, 710],
])('on a stage of %i × %i px the rows have room below their line', (width, height) => {
  const plan = planRows(kinds, { width, height })!;
  const scene = new Scene(
    [...kinds.keys()].map((id) => ({ id, label: id })),
    [],
    plan.positions,
  );
  for (const node of scene.nodes) node.kind = kinds.get(node.spec.id)!;
  scene.lanes = rowsOf(plan);
  scene.place(scene.camera);
  const boxes = scene.nodes.map(({ box }) => box);
  expect(anyOverlap(boxes)).toBe(false);
  expect(
    boxes.every(
      ({ x, y, halfWidth, halfHeight }) => x >= halfWidth && x + halfWidth <= width && y + halfHeight <= height,
    ),
  ).toBe(true);
  expect(plan.band.above).toBeGreaterThan(scene.node('A')!.box.halfHeight);
});

test('half a stage is too low for rows', () => {
  expect(planRows(kinds, { width: 1264, height: 170 })).toBeNull();
});

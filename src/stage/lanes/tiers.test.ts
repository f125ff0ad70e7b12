import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { placeInLayers } from '../../../workers/analysis/diagram/layout.ts';
import { shortFormOf } from '../../../workers/io/scenarios/short/describe.ts';
import { findPartNode } from '../../../workers/io/scenarios/short/part-nodes.ts';
import { readShort } from '../../../workers/io/scenarios/short/yaml.ts';
import { registry } from '../../../workers/protocols/registry.ts';
import { kindsIn, loadAppearances } from '../../base/protocols/appearance.ts';
import { graphOf } from '../editor/system/positions.ts';
import { pointAt, type Point, type Size } from '../layout/geometry.ts';
import { identity } from '../layout/transform.ts';
import { Scene, type NodeMark } from '../scene/scene.ts';
import { layOutLanes, loadLayout } from './mount-lanes.ts';

const files = [
  ...Object.keys(import.meta.glob(['/workers/protocols/systems/scenarios/*.yaml', '!**/raft-regions.yaml'])),
  ...['before', 'after', 'three-zones'].map((name) => `/examples/${name}.yaml`),
  ...['shop', 'twenty-parts', 'store-and-bus'].map((name) => `/e2e/fixtures/${name}.yaml`),
];

const read = (file: string) => readShort(readFileSync(`.${file}`, 'utf8'), registry).scenario;

async function draw(file: string, size: Size, scenario = read(file)): Promise<Scene> {
  await Promise.all([loadAppearances(), loadLayout(scenario)]);
  const [{ nodes, links }, kinds] = [scenario.topology, kindsIn(scenario)];
  const { positions, lanes } = layOutLanes(
    scenario,
    kinds,
    links,
    size,
    new Map(),
    (node) => findPartNode(node, scenario)?.part ?? node,
  )!;
  const scene = new Scene(nodes, links, positions);
  for (const node of scene.nodes) node.kind = kinds.get(node.spec.id)!;
  scene.lanes = lanes;
  scene.detail = lanes.scaled(1);
  scene.place(identity);
  return scene;
}

const covers = ({ box }: NodeMark, { x, y }: Point): boolean =>
  Math.abs(x - box.x) < box.halfWidth - 0.5 && Math.abs(y - box.y) < box.halfHeight - 0.5;

/** Walks each link in 500 steps. */
function listHiddenLinks({ nodes, links }: Scene): string[] {
  return links.flatMap(({ spec, curve, ends }) => {
    const steps = Array.from({ length: 500 }, (_, at) => pointAt(curve, at / 500));
    const hiding = nodes.find((node) => !ends.includes(node) && steps.some((step) => covers(node, step)));
    return hiding ? `${spec.id} behind ${hiding.spec.id}` : [];
  });
}

describe.each([
  { width: 1076, height: 644 },
  { width: 948, height: 438 },
  { width: 378, height: 300 },
])('on a stage of $width × $height', (size) => {
  test.each(files)('all nodes of %s are in view, and no link passes behind one', async (file) => {
    const scene = await draw(file, size);
    const isOutside = ({ box: { x, y, halfWidth, halfHeight } }: NodeMark): boolean =>
      !(Math.min(x, size.width - x) >= halfWidth && Math.min(y, size.height - y) >= halfHeight);
    expect(scene.nodes.filter(isOutside).map(({ spec }) => spec.id)).toEqual([]);
    expect(listHiddenLinks(scene)).toEqual([]);
  });
});

test('the servers of a Raft store stand clear of each other and of the frames', async () => {
  const { nodes } = await draw('/e2e/fixtures/store-and-bus.yaml', { width: 1076, height: 372 });
  const overlap = ({ box: a }: NodeMark, { box: b }: NodeMark): boolean =>
    Math.abs(a.x - b.x) < a.halfWidth + b.halfWidth && Math.abs(a.y - b.y) < a.halfHeight + b.halfHeight;
  const hidden = nodes.filter((node) => nodes.some((other) => other !== node && overlap(node, other)));
  expect(hidden.map(({ spec }) => spec.id)).toEqual([]);
});

test('in a scenario without a source, the replicas of a database stand in one column', async () => {
  const text = 'parts: { users: { is: clients, calls: db }, db: { is: database, count: 2 } }';
  const { source: _source, ...scenario } = readShort(text, registry).scenario;
  const scene = await draw('', { width: 1076, height: 644 }, scenario);
  expect(scene.node('db-1')!.home.x).toBe(scene.node('db-2')!.home.x);
});

test('the servers of a shard stand with their database, although another part is named like the shard', async () => {
  const scene = await draw('/e2e/fixtures/named-like-a-shard.yaml', { width: 1076, height: 644 });
  const columnOf = (node: string): number => scene.node(node)!.home.x;
  expect(columnOf('db-1-1')).toBe(columnOf('db-2-1'));
  expect(columnOf('db-1-1')).toBeGreaterThan(columnOf('db-1'));
});

test.each(files)('the nodes of %s stand in the order of the cards in its diagram', async (file) => {
  const [form, scene] = [shortFormOf(read(file), registry), await draw(file, { width: 1076, height: 644 })];
  const { cards } = placeInLayers(graphOf(form));
  const nodes = cards.map((card) => {
    const { id } = form.instances.find(({ part, region }) => part === card.part && region === card.region)!;
    return { ...card, ...scene.node(id)!.home };
  });
  const inOrder = (all: typeof cards) => all.toSorted((a, b) => a.x - b.x || a.y - b.y).map(({ id }) => id);
  expect(inOrder(nodes)).toEqual(inOrder(cards));
});

import { expect, test } from 'vitest';
import { brokenTreeLinks, routeLooks, routingBadge } from './routes.ts';

test('among paths of equal cost, a link beyond a cut is broken although another path reaches its far end', () => {
  const links = ['ab', 'ac', 'bd', 'cd'];
  const settled = Object.entries({ a: 0, b: 1, c: 1, d: 2 }).map(([node, distance]) => ({ node, distance }));
  const broken = brokenTreeLinks({
    nodes: settled.map(({ node }) => ({ spec: { id: node }, up: true })),
    links: links.map((id) => ({
      spec: { id, ends: [id[0]!, id[1]!] },
      state: { cut: id === 'ab' ? [0.5, 0.5] : [null, null] },
    })),
    panels: [{ panels: [{ kind: 'tree', id: 'tree', title: { key: '' }, root: 'a', links, settled }] }],
  });
  expect(broken).toEqual(['ab', 'bd']);
});

test('a route that is severed for good is an earlier one as soon as the routers at the cut have noticed', () => {
  const before = { nodes: ['a', 'b', 'c'], links: ['ab', 'bc'] };
  const story = { from: 'a', to: 'c', before, paths: [{ event: 10, time: 0, path: null }], lostFor: 1 };
  const neighbours = [
    { node: 'b', noticesAt: 11 },
    { node: 'c', noticesAt: 12 },
  ];
  const looksAt = (event: number): unknown =>
    Object.fromEntries(
      routeLooks(story, neighbours, event, {
        nodes: before.nodes.map((id) => ({ spec: { id }, up: true })),
        links: before.links.map((id) => ({
          spec: { id, ends: [id[0]!, id[1]!] },
          state: { cut: id === 'bc' ? [0.5, 0.5] : [null, null] },
        })),
      }),
    );
  expect(looksAt(11)).toEqual({ ab: 'taken', bc: 'broken' });
  expect(looksAt(12)).toEqual({ ab: 'old', bc: 'old' });
});

test('after a new cost, the badge speaks of broken routes only while a loop lasts', () => {
  const rerouting = { example: null, carriesTraffic: false, neighbours: [], breaks: [{ from: 20, to: 30 }] };
  const action = { kind: 'set-link', link: 'ab', set: { cost: 5000 } } as const;
  const keys = [10, 25, 30].map((event) => routingBadge(rerouting, action, event)?.key);
  expect(keys).toEqual([undefined, 'consequence.still-broken', undefined]);
});

import { expect, test } from 'vitest';
import { brokenTreeLinks } from './routes.ts';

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

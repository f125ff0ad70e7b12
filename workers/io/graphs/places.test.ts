// Where nodes are: on Earth, or on a drawing, the right way up for the tool that wrote the file.
import { describe, expect, test } from 'vitest';
import { registry } from '../../protocols/registry.ts';
import { scenarioOf } from '../scenarios/graph-scenario.ts';
import { bytesOf, openGraph } from '../testing/read.ts';

function placesIn(nodes: readonly object[], others: object = {}): unknown[] {
  const document = { ...others, nodes: nodes.map((node, id) => ({ id, ...node })), links: [] };
  return openGraph('p.json', bytesOf(JSON.stringify(document)), []).nodes.map(
    ({ position, drawn }) => position ?? drawn,
  );
}

const zurich = { longitude: 8.54, latitude: 47.37 };

describe('Zürich', () => {
  test.each([
    { longitude: 8.54, latitude: 47.37 },
    { Longitude: '8.54', Latitude: '47.37' },
    { lon: 8.54, lat: 47.37 },
    { lng: 8.54, Lat: 47.37 },
    { geo: { lat: 47.37, lng: 8.54 } },
    { geo: '47.37, 8.54' },
    { pos: [8.54, 47.37] },
    { location: [8.54, 47.37, 400] },
    { data: { lat: 47.37, lon: 8.54 } },
  ])('%j', (node) => {
    expect(placesIn([node])).toEqual([zurich]);
  });
});

describe('a drawing', () => {
  test('is what the file holds where one position cannot be degrees, for all nodes alike', () => {
    expect(placesIn([{ pos: [20, 30] }, { pos: [300, 400] }, {}])).toEqual([
      { x: 20, y: -30 },
      { x: 300, y: -400 },
      undefined,
    ]);
    expect(
      placesIn([
        { lon: 180.69, lat: 135.63 },
        { lon: 79, lat: 30 },
      ]),
    ).toEqual([
      { x: 180.69, y: -135.63 },
      { x: 79, y: -30 },
    ]);
  });

  test('is what NetworkX lays out between −1 and 1: off Ghana there is sea', () => {
    expect(placesIn([{ pos: [0.5, -1] }, { pos: [-0.25, 0] }])).toEqual([
      { x: 0.5, y: 1 },
      { x: -0.25, y: 0 },
    ]);
  });

  test('is what Graphviz writes as a text', () => {
    expect(placesIn([{ pos: '27,18!' }, { pos: '27.5,-90' }])).toEqual([
      { x: 27, y: -18 },
      { x: 27.5, y: 90 },
    ]);
  });

  test('has y downwards, as a screen, unless Gephi, graphology or NetworkX wrote it', () => {
    expect(placesIn([{ x: 1, y: 2 }])).toEqual([{ x: 1, y: 2 }]);
    expect(placesIn([{ attributes: { x: 1, y: 2 } }])).toEqual([{ x: 1, y: -2 }]);
    expect(placesIn([{ x: 1, y: 2 }], { multigraph: false })).toEqual([{ x: 1, y: -2 }]);
  });

  test('has no effect on latencies', () => {
    const graph = openGraph(
      'p.json',
      bytesOf(
        '{"nodes": [{"id": "a", "pos": [20, 20]}, {"id": "b", "pos": [170, 80]}, {"id": "c", "pos": [300, 400]}], "links": [{"source": "a", "target": "b"}]}',
      ),
      [],
    );
    expect(scenarioOf(graph, { protocol: 'link-state' }, registry).topology.links[0]?.directions[0].latency).toBe(
      1_000_000,
    );
  });
});

// Directed edges: two that lead there and back are one link with a cost each way.
import { describe, expect, test } from 'vitest';
import { registry } from '../../protocols/registry.ts';
import { scenarioOf } from '../scenarios/graph-scenario.ts';
import { bytesOf, openGraph } from '../testing/read.ts';

type Edge = readonly [string, string, number?];

/** Ends and costs of the links, and how many edges are used both ways. */
function links(edges: readonly Edge[], directed: unknown = true): unknown {
  const document = {
    directed,
    nodes: ['a', 'b', 'c'],
    links: edges.map(([source, target, cost]) => ({ source, target, cost, id: `${source}${target}` })),
  };
  const graph = openGraph('d.json', bytesOf(JSON.stringify(document)), []);
  const { topology } = scenarioOf(graph, { protocol: 'dijkstra', cost: 'cost' }, registry);
  return {
    links: topology.links.map(({ id, directions }) => [id, ...directions.map((direction) => direction.cost)]),
    oneWay: graph.oneWay,
  };
}

test('an edge and its opposite are one link', () => {
  expect(
    links([
      ['a', 'b', 1],
      ['b', 'c', 7],
      ['b', 'a', 2],
      ['c', 'b', 7],
    ]),
  ).toEqual({
    links: [
      ['a-b', 1, 2],
      ['b-c', 7, 7],
    ],
    oneWay: 0,
  });
});

test('an edge without an opposite is used both ways, and counted', () => {
  expect(links([['b', 'a', 4]])).toEqual({ links: [['b-a', 4, 4]], oneWay: 1 });
});

test('parallel edges stay parallel: those that cost the same belong together, then they follow the file', () => {
  expect(
    links([
      ['a', 'b', 10],
      ['a', 'b', 20],
      ['b', 'a', 20],
      ['b', 'a', 10],
    ]),
  ).toEqual({
    links: [
      ['a-b', 10, 10],
      ['a-b.2', 20, 20],
    ],
    oneWay: 0,
  });
  expect(
    links([
      ['b', 'a', 1],
      ['a', 'b', 2],
      ['a', 'b', 3],
      ['a', 'b', 4],
    ]),
  ).toEqual({
    links: [
      ['b-a', 1, 2],
      ['b-a.2', 3, 3],
      ['b-a.3', 4, 4],
    ],
    oneWay: 2,
  });
});

test('a loop leads nowhere, so it has no opposite', () => {
  expect(
    links([
      ['a', 'a', 1],
      ['a', 'a', 1],
    ]),
  ).toEqual({
    links: [
      ['a-a', 1, 1],
      ['a-a.2', 1, 1],
    ],
    oneWay: 0,
  });
});

describe('whether a graph is directed', () => {
  test.each([
    [true, 1],
    ['true', 1],
    [1, 1],
    [false, 0],
    ['false', 0],
    [null, 0],
  ])('may be said as %j', (directed, oneWay) => {
    expect(links([['a', 'b', 1]], directed)).toMatchObject({ oneWay });
  });

  test('is said by each edge of GraphML, whatever the graph says, as Cytoscape does', () => {
    const text =
      '<graphml><graph edgedefault="directed"><node id="a"/><node id="b"/><edge source="a" target="b" directed="false"/><edge source="b" target="a" directed="false"/><edge source="a" target="b"/></graph></graphml>';
    const graph = openGraph('f', bytesOf(text), []);
    expect([graph.links.map((link) => link.id), graph.oneWay]).toEqual([['a-b', 'a-b.2', 'a-b.3'], 1]);
  });
});

// Graphs as JSON in the dialects of the tools that write it: each a few bytes with what is particular to it.
import { describe, expect, test } from 'vitest';
import { findNode } from '../scenarios/graph-scenario.ts';
import { loaded } from '../testing/load.ts';
import { bytesOf, complaint, openGraph } from '../testing/read.ts';

const open = (document: unknown) => openGraph('net.json', bytesOf(JSON.stringify(document)), []);
const names = ['a', 'b'];
const edge = { source: 'a', target: 'b' };
/** A relationship leads one way; two of them make a link. */
const neo4j = { type: 'relationship', label: 'LINK', start: { id: 'a', labels: ['Router'] }, end: { id: 'b' } };

describe('the same two nodes and their link', () => {
  test.each<[string, unknown]>([
    ['NetworkX', { directed: false, multigraph: false, graph: {}, nodes: [{ id: 'a' }, { id: 'b' }], edges: [edge] }],
    [
      'NetworkX 1, which names ends by their number',
      { directed: false, graph: [], nodes: [{ id: 'a' }, { id: 'b' }], links: [{ source: 0, target: 1 }] },
    ],
    ['D3 3, with names and numbers', { nodes: [{ name: 'a' }, { name: 'b' }], links: [{ source: 0, target: 1 }] }],
    [
      'D3 after it laid the graph out',
      {
        nodes: [
          { id: 'a', index: 0 },
          { id: 'b', index: 1 },
        ],
        links: [{ source: { id: 'a', index: 0 }, target: { id: 'b', index: 1 } }],
      },
    ],
    ['Cytoscape.js', { elements: { nodes: [{ data: { id: 'a' } }, { data: { id: 'b' } }], edges: [{ data: edge }] } }],
    ['Cytoscape.js in one list', [{ data: { id: 'a' } }, { data: { id: 'b' } }, { data: { id: 'ab', ...edge } }]],
    [
      'graphology and sigma.js',
      {
        options: { type: 'undirected' },
        attributes: {},
        nodes: [{ key: 'a' }, { key: 'b' }],
        edges: [{ key: 'x', ...edge }],
      },
    ],
    ['JSON Graph Format', { graph: { nodes: { a: { label: 'a' }, b: {} }, edges: [edge] } }],
    ['JSON Graph Format with several graphs, if it has one', { graphs: [{ nodes: { a: {}, b: {} }, edges: [edge] }] }],
    ['vis.js', { nodes: [{ id: 'a' }, { id: 'b' }], edges: [{ from: 'a', to: 'b' }] }],
    ['ngraph', { nodes: [{ id: 'a' }, { id: 'b' }], links: [{ fromId: 'a', toId: 'b' }] }],
    [
      'Graphviz, whose clusters are no nodes',
      {
        objects: [
          { _gvid: 0, name: 'cluster', nodes: [1, 2] },
          { _gvid: 1, name: 'a', label: '\\N' },
          { _gvid: 2, name: 'b' },
        ],
        edges: [{ _gvid: 0, tail: 1, head: 2 }],
      },
    ],
    [
      'NetJSON, which has a version',
      { type: 'NetworkGraph', version: '0.6', nodes: [{ id: 'a' }, { id: 'b' }], links: [edge] },
    ],
    [
      'containerlab’s topology-data',
      {
        name: 'lab',
        nodes: { a: { kind: 'srl' }, b: {} },
        links: [{ endpoints: { a: { node: 'a', interface: 'e1' }, z: { node: 'b' } } }],
      },
    ],
    [
      'a GNS3 project, but for its ids',
      {
        project_id: 'x',
        version: '2.2',
        topology: {
          nodes: [{ node_id: 'a' }, { node_id: 'b' }],
          links: [{ nodes: [{ node_id: 'a' }, { node_id: 'b' }] }],
        },
      },
    ],
    [
      'Neo4j, as one object',
      {
        nodes: [
          { type: 'node', id: 'a', labels: ['Router'] },
          { type: 'node', id: 'b' },
        ],
        rels: [
          { id: '0', ...neo4j },
          { id: '1', ...neo4j, start: { id: 'b' }, end: { id: 'a' } },
        ],
      },
    ],
    [
      'Neo4j, by ids',
      {
        nodes: { a: { type: 'node', id: 'a' }, b: { type: 'node', id: 'b' } },
        rels: { 0: { id: '0', ...neo4j }, 1: { id: '1', ...neo4j, start: { id: 'b' }, end: { id: 'a' } } },
      },
    ],
    ['lists written by hand', { nodes: names, edges: [names] }],
  ])('%s', (_, document) => {
    const { nodes, links, oneWay } = open(document);
    expect([nodes.map((node) => node.id), links.map((link) => link.ends), oneWay]).toEqual([names, [names], 0]);
  });
});

test('Neo4j exports an object a line: nodes have the names in their properties, and relationships a cost each way', () => {
  const lines = [
    { type: 'node', id: '7', labels: ['Router'], properties: { name: 'Bern' } },
    { type: 'node', id: '8', labels: ['Router'], properties: { name: 'Basel' } },
    {
      id: '0',
      type: 'relationship',
      label: 'LINK',
      properties: { cost: 4 },
      start: { id: '7', labels: ['Router'] },
      end: { id: '8' },
    },
    { id: '1', type: 'relationship', label: 'LINK', properties: { cost: 9 }, start: { id: '8' }, end: { id: '7' } },
  ];
  const { nodes, links, costs } = openGraph(
    'all.json',
    bytesOf(lines.map((line) => JSON.stringify(line)).join('\n')),
    [],
  );
  expect(nodes.map(({ id, label }) => [id, label])).toEqual([
    ['7', 'Bern'],
    ['8', 'Basel'],
  ]);
  expect(
    links.map(({ ends, attributes, back }) => [ends, attributes.get('cost'), back?.attributes.get('cost')]),
  ).toEqual([[['7', '8'], 4, 9]]);
  expect(costs).toEqual(['cost']);
});

test('ids that are lists, as those of a grid in NetworkX, are written with a comma', () => {
  const { nodes, links } = open({
    nodes: [{ id: [0, 0] }, { id: [0, 1] }],
    links: [{ source: [0, 0], target: [0, 1] }],
  });
  expect([nodes.map((node) => node.id), links[0]?.id]).toEqual([['0,0', '0,1'], '0,0-0,1']);
});

test('a name is found however its accents are written, in the file and by whoever looks for it', () => {
  const graph = open({ nodes: ['Zu\u0308rich', 'Bern'], links: [['Z\u00FCrich', 'Bern']] });
  expect(['Z\u00FCrich', 'Zu\u0308rich'].map((name) => findNode(graph, name))).toEqual(['Z\u00FCrich', 'Z\u00FCrich']);
});

test('a mistyped id is an error, though a node has that number in the list', () => {
  expect(
    complaint(() => open({ nodes: [{ id: 1 }, { id: 2 }, { id: 30 }], links: [{ source: 1, target: 0 }] })),
  ).toContain('names the node "0", which the file does not have');
});

test('an edge written as a list may have its cost behind its ends', () => {
  expect(open({ nodes: names, edges: [['a', 'b', 5]] }).costs).toEqual(['weight']);
});

test('attributes that are kept in an object of their own count too, and positions of edges do not', () => {
  const graph = open({
    elements: {
      nodes: [{ data: { id: 'a', label: 'Bern' }, position: { x: 1, y: 2 } }, { data: { id: 'b' } }],
      edges: [{ data: { ...edge, cost: 3 }, position: { x: 0, y: 0 } }],
    },
  });
  expect([graph.nodes[0], graph.costs]).toEqual([{ id: 'a', label: 'Bern', drawn: { x: 1, y: 2 } }, ['cost']]);
});

test.each([
  ['source,target\nBERN,Basel\nBern,Basel', true],
  ['graph { "St Gallen" -- Chur -- StGallen }', true],
  ['source,target\nR1,Chur\nＲ１,Chur', true],
  ['graph { aB [label=Bern]; Ab [label=Chur]; aB -- Ab }', false],
])('%j has two spellings of one name: %s', async (text, isAlike) => {
  const opened = await loaded('net.txt', text);
  expect(opened.kind === 'graph' && opened.graph.notes.some(({ key }) => key === 'warning.graph-alike')).toBe(isAlike);
});

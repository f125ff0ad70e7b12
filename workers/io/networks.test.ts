// Networks that people write as text.
import { expect, test } from 'vitest';
import { asGraph } from './file.ts';
import { loaded } from './testing/load.ts';

const graphOf = async (name: string, text?: string) => asGraph(await loaded(name, text));

/** Each link by the labels of its ends, with its first cost. */
async function linksOf(name: string, text?: string): Promise<string> {
  const { nodes, links, costs } = await graphOf(name, text);
  const labels = new Map(nodes.map(({ id, label }) => [id, label]));
  const costOf = (link: (typeof links)[number]) => (costs[0] ? `=${link.attributes.get(costs[0])}` : '');
  return links.map((link) => link.ends.map((end) => labels.get(end)).join('-') + costOf(link)).join(' ');
}

test.each([
  ['edges.csv', 'Bern-Basel=5 Basel-Chur=2 Bern-Chur=9'],
  ['lab.clab.yml', 'r1-r2 r2-r3 r3-r1'],
  ['mermaid-with-brace.mmd', 'A-B B-Router'],
  ['commented.dot', 'a-b b-c'],
])('%s', async (name, links) => {
  expect(await linksOf(name)).toBe(links);
});

test.each([
  ['x', 'Our links\n\nFrom;To;km\nBern;Basel;1,5\n\nBasel;Chur;2', 'Bern-Basel=1.5 Basel-Chur=2'],
  ['x.csv', 'node_a,node_b\na,b\nb,a', 'a-b'],
  ['x.edgelist', '# a remark\n1 2 7\n2 3 8', '1-2=7 2-3=8'],
  [
    'x',
    '/* lab */ strict graph "my net" { edge [weight=2]; a -- {b c}; a -- b; subgraph s { c -- d [weight=3] } d [label="D\\n1"] }',
    'a-b=2 a-c=2 c-D 1=3',
  ],
  ['x', 'digraph { a:p -> b -> a; b -> c [style=invis] }', 'a-b'],
  [
    'x',
    '%% lab\nflowchart TD\n a[One] -->|5| b((Two)) -- 7 --- c[("Three [3]")]\n style a fill:#f9f',
    'One-Two=5 Two-Three [3]=7',
  ],
  ['x', 'graph LR; a & b-1-.->c==>d;subgraph eu [Europe]\nd<-->end1:::x\nend\nd ~~~ a', 'a-c b-1-c c-d d-end1'],
  [
    'x',
    'graph LR\nu --> edge\nsubgraph edge\np\nend\nsubgraph apps\na\nsubgraph new\nb\nend\nend\nedge --> apps --> d',
    'u-p p-a p-b a-d b-d',
  ],
  ['x', 'S -> A：7\nS -> B：2\nB -> A：3', 'S-A=7 S-B=2 B-A=3'],
  ['x', 'S→A:7\nS→B:2\nB→A:3', 'S-A=7 S-B=2 B-A=3'],
  ['x', '# Lab\n\n```mermaid\ngraph TD\n  a@{ shape: cyl, label: "Store" } --- b\n```\nMore text.', 'Store-b'],
  [
    'x.yml',
    'topology:\n  nodes: {a: , b: }\n  links:\n    - {type: veth, endpoints: [{node: a}, {node: b}]}\n    - endpoints: ["a:e2", "host:x"]',
    'a-b a-host',
  ],
  [
    'x',
    '{"nodes": [{"id": 1, "Vertex Label": "Bern"}, {"id": 2, "Vertex Label": "Chur"}], "links": [[1, 2]]}',
    'Bern-Chur',
  ],
])('%s: %j', async (name, text, links) => {
  expect(await linksOf(name, text)).toBe(links);
});

test.each([
  ['x', 'sequenceDiagram\n  a->>b: hello', 'This Mermaid diagram is of the type sequenceDiagram'],
  ['x', 'graph LR\n  a --> b\n  b --> ?', 'Line 3 of this Mermaid flowchart'],
  ['x', '// lab\ngraph {\n  a -- ;\n}', /^Line 3, column \d+: this Graphviz file .* gv2gml/],
  ['x', 'hello', 'This file format is not supported. Graphs: draw.io, GEXF, GraphML, '],
  ['x.csv', 'name,price\ntea,3', 'Line 1: the columns are "name,price"'],
  ['x.csv', 'source,target\na,b\nc,', 'Line 3: the edge'],
  ['recorded/access.log', undefined, 'This access log does not say how long requests took'],
  ['recorded/maelstrom-console.log', undefined, 'netsplit check'],
])('%s: %j is refused with its cause', async (name, text, cause) => {
  await expect(loaded(name, text)).rejects.toThrow(cause);
});

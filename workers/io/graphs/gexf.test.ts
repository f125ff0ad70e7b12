// GEXF as Gephi writes it (gexf.net, versions 1.2 and 1.3).
import { expect, test } from 'vitest';
import { bytesOf, complaint, openGraph } from '../testing/read.ts';

const gexf = (graph: string): Uint8Array =>
  bytesOf(
    `<?xml version="1.0"?><gexf xmlns:viz="v" version="1.3"><meta><creator>Gephi</creator></meta>${graph}</gexf>`,
  );

test('nodes have labels and places, with y upwards; a weight that is left out is 1', () => {
  const { nodes, links, costs } = openGraph(
    'net.gexf',
    gexf(`<graph defaultedgetype="undirected">
    <attributes class="edge"><attribute id="0" title="cost" type="integer"/></attributes>
    <nodes><node id="a" label="Bern"><viz:position x="1.5" y="2"/></node><node id="b" label="Basel"/></nodes>
    <edges><edge id="0" source="a" target="b" weight="3"><attvalues><attvalue for="0" value="7"/></attvalues></edge>
    <edge id="1" source="b" target="a"><attvalues><attvalue for="0" value="8"/></attvalues></edge></edges></graph>`),
    [],
  );
  expect(nodes).toEqual([
    { id: 'a', label: 'Bern', drawn: { x: 1.5, y: -2 } },
    { id: 'b', label: 'Basel' },
  ]);
  expect([costs, links.map((link) => [link.id, link.attributes.get('weight'), link.attributes.get('cost')])]).toEqual([
    ['weight', 'cost'],
    [
      ['a-b', '3', '7'],
      ['a-b.2', 1, '8'],
    ],
  ]);
});

test('an edge says itself whether it is directed, where the graph says otherwise', () => {
  const { links, oneWay } = openGraph(
    'net.gexf',
    gexf(
      '<graph defaultedgetype="directed"><nodes><node id="a"/><node id="b"/></nodes><edges><edge source="a" target="b"/><edge source="b" target="a"/><edge source="a" target="b" type="undirected"/></edges></graph>',
    ),
    [],
  );
  expect([links.length, oneWay]).toEqual([2, 0]);
});

test('a node that holds others is a frame around them', () => {
  expect(
    openGraph(
      'net.gexf',
      gexf('<graph><nodes><node id="site"><nodes><node id="a"/><node id="b"/></nodes></node></nodes></graph>'),
      [],
    ).nodes.map((node) => node.id),
  ).toEqual(['a', 'b']);
});

test('what is wrong is said with its place', () => {
  expect(complaint(() => openGraph('n', gexf(''), []))).toBe('There is no <graph> inside <gexf>.');
  expect(
    complaint(() =>
      openGraph('n', gexf('\n<graph><nodes><node id="a"/></nodes><edges><edge source="a"/></edges></graph>'), []),
    ),
  ).toBe('Line 2, column 44: found null; an id is expected, a text or a number.');
});

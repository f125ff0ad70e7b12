// GML as the tools write it: Himsolt's grammar, and what each of them adds.
import { describe, expect, test } from 'vitest';
import { bytesOf, complaint, openGraph } from '../testing/read.ts';

const open = (text: string) => openGraph('net.gml', bytesOf(text), []);
const graph = (inside: string, before = ''): string => `${before}\ngraph [\n  ${inside}\n]\n`;
const two = 'node [ id 0 label "Bern" ] node [ id 1 label "Basel" ]';

describe('GML', () => {
  test('has nodes with ids and labels, and edges with numbers', () => {
    const { name, nodes, links, costs } = open(
      graph(
        `label "CH" ${two} edge [ source 0 target 1 value 2.5 speed NAN ]`,
        '# a comment\nCreator "somebody"\nVersion 1',
      ),
    );
    expect([name, nodes, links.map((link) => link.id), costs]).toEqual([
      'CH',
      [
        { id: '0', label: 'Bern' },
        { id: '1', label: 'Basel' },
      ],
      ['0-1'],
      ['value'],
    ]);
  });

  test('may be directed, as NetworkX writes a DiGraph', () => {
    const { links, oneWay } = open(
      graph(`directed 1 ${two} edge [ source 0 target 1 w 1 ] edge [ source 1 target 0 w 2 ]`),
    );
    expect([links.map((link) => [link.attributes.get('w'), link.back?.attributes.get('w')]), oneWay]).toEqual([
      [[1, 2]],
      0,
    ]);
  });

  test('has places on Earth, as the Topology Zoo', () => {
    expect(open(graph('node [ id 0 Longitude 8.54 Latitude 47.37 ]')).nodes[0]?.position).toEqual({
      longitude: 8.54,
      latitude: 47.37,
    });
  });

  test('draws on a screen, and in Gephi and Graphviz upwards', () => {
    const node = 'node [ id 0 graphics [ x 10 y 20.5 w 5 ] LabelGraphics [ text "Bern" ] ]';
    const drawn = (text: string) => open(text).nodes[0]?.drawn;
    expect(open(graph(node)).nodes).toEqual([{ id: '0', label: '0', drawn: { x: 10, y: 20.5 } }]);
    expect([drawn(graph(`Creator "Gephi" ${node}`)), drawn(graph(`bb "0,0,10,20" ${node}`))]).toEqual([
      { x: 10, y: -20.5 },
      { x: 10, y: -20.5 },
    ]);
  });

  test('writes what is not ASCII as entities or as it is, and Graphviz leaves quotes alone', () => {
    const labels = ['Z&uuml;rich', 'S&#227;o Paulo', '北京', 'A &quot;B&quot; &amp; C', 'D "E"'];
    const nodes = open(graph(labels.map((label, id) => `node [ id ${id} label "${label}" ]`).join(' '))).nodes;
    expect(nodes.map((node) => node.label)).toEqual(['Zürich', 'São Paulo', '北京', 'A "B" & C', 'D "E"']);
  });

  test('may repeat a key, which makes a list', () => {
    const { nodes, costs } = open(
      graph('node [ id 0 pos 8.54 pos 47.37 ] node [ id 1 ] edge [ source 0 target 1 w 1 w 2 x 3 ]'),
    );
    expect([nodes[0]?.position?.latitude, costs]).toEqual([47.37, ['x']]);
  });

  test('keeps every digit of an id', () => {
    expect(open(graph('node [ id 12345678901234567890 ] node [ id 12345678901234567891 ]')).nodes).toHaveLength(2);
  });

  test.each([
    [
      graph('node [ id 0 ] node [ id 0 ]'),
      'Line 3, column 22: the id "0" belongs to two nodes; every node needs its own.',
    ],
    [graph('node [ id 0 label "Bern ]'), 'Line 3, column 21: the text that begins here has no closing quote.'],
    [
      graph('node [ id ]'),
      'Line 3, column 13: found "]"; a number, a text in quotes or an opening bracket is expected.',
    ],
    [graph('node [ "id" 0 ]'), 'Line 3, column 10: found "\\"id\\""; a name or a closing bracket is expected.'],
    [graph('node [ id 0'), 'Line 5, column 1: the GML ends too early.'],
    [`${graph('node [ id 0 ]')}]`, 'Line 5, column 1: found "]"; a name or a closing bracket is expected.'],
    [graph(two) + graph(two), 'Line 6, column 7: a second graph begins; a file can hold only one.'],
    [graph('node [ id 0 ] edge [ source 0 ]'), 'Line 3, column 22: found null; an id is expected, a text or a number.'],
    ['Creator "x"', 'The GML holds no graph; graph [ … ] is expected.'],
  ])('%j', (text, sentence) => {
    expect(complaint(() => open(text))).toBe(sentence);
  });
});

// `netsplit routes` on graphs as exercises have them: what each is read as, and what is said of it.
import { deflateRawSync, gzipSync } from 'node:zlib';
import { expect, test } from 'vitest';
import type { RouteLine } from '../../testing/oracle.ts';
import { say, temporaryFile } from '../../testing/terminal.ts';

/** The costs from the first node, and after a semicolon the codes of the warnings. */
async function read(file: string, ...options: string[]): Promise<string> {
  const { out, error, status } = await say(['routes', file, '--json', ...options]);
  if (status !== 0) return error;
  const found = JSON.parse(out) as { nodes: string[]; routes: RouteLine[]; warnings: { code: string }[] };
  const costs = found.routes
    .filter(({ from, to }) => from === found.nodes[0] && to !== from)
    .map(({ to, cost }) => `${to}=${cost}`);
  return `${costs.join(' ')}; ${found.warnings.map(({ code }) => code).join(' ')}`.trim();
}

const weight = ['--cost', 'weight'];

test.each<[string, string[], string]>([
  ['0,5,8\n5,0,1\n8,1,0', [], '1=5 2=6; matrix-or-list'],
  [',P,Q,R,S\nP,0,5,8,0\nQ,5,0,1,0\nR,8,1,0,2\nS,0,0,2,0', [], 'Q=5 R=6 S=8;'],
  ['  u v w\nu 0 5 ∞\nv 5 0 1\nw ∞ 1 0', [], 'v=5 w=6;'],
  [',1,2,3\n1,,5,\n2,5,,1\n3,,1,', [], '2=5 3=6; matrix-numbered'],
  [',5,8\n5,,1\n8,1,', [], '1=5 2=6; matrix-or-list'],
  ['[[null, 5, 8], [5, null, 1], [8, 1, null]]', [], '1=5 2=6; matrix-or-list'],
  ['A;B;C\n0;1,5;-1\n1,5;0;1\n-1;1;0', [], 'B=1.5 C=2.5;'],
  ['| | A | B | C |\n|---|---|---|---|\n| A | - | 5 | - |\n| B | 5 | - | 1 |\n| C | - | 1 | - |', [], 'B=5 C=6;'],
  [',A,B,C\nA,0\nB,5,0\nC,8,1,0', [], 'B=5 C=6; both-ways'],
  ['4\n0 5 999 999\n5 0 1 999\n999 1 0 2\n999 999 2 0\n0', [], '1=5 2=6 3=8; graph-lines matrix-unnamed matrix-large'],
  ['[[0, 5, 0], [0, 0, 1], [1, 0, 0]]', [], '1=5 2=6; matrix-or-list read-directed'],
  ['[[0, 5, 0], [0, 0, 1], [1, 0, 0]]', ['--undirected'], '1=2 2=1; matrix-or-list'],
  ["graph = [\n  [0, 4],  # a\n  [float('inf'), 0],\n]", [], '1=4; matrix-unnamed read-directed'],
  ['int g[V][V] = { { 0, 4 }, { 4, 0 } };', [], '1=4; matrix-unnamed'],
  ['P Q 5\nQ R 1\nP R 8', weight, 'Q=5 R=6;'],
  ['0 1 5\n1 2 1\n0 2 8', weight, '1=5 2=6;'],
  ['1 2 3\n2 3 4\n3 1 9', weight, '2=3 3=7;'],
  ['source,target,weight\nP,Q,5\nQ,R,1\nP,R,8', [], 'Q=1 R=1; cost-unused'],
  ['u,x,1\nu,v,5\nx,v,1', weight, 'x=1 v=2;'],
  ['u v w\nP Q 5\nQ R 1\nP R 8', ['--cost', 'w'], 'Q=5 R=6;'],
  ["P Q {'weight': 5}\nQ R {'weight': 1, 'color': 'red'}\nP R {'weight': 8}", weight, 'Q=5 R=6;'],
  ['起点,终点,权重\nP,Q,5\nQ,R,1\nP,R,8', ['--cost', '权重'], 'Q=5 R=6;'],
  ['von,nach,km\nP,Q,5\nQ,R,1\nP,R,8', ['--cost', 'km'], 'Q=5 R=6; edge-list-ends'],
  ['4 3\n1 2 5\n2 3 1\n3 1 1\n1 3', ['--directed'], '2=5 3=6; graph-lines edge-list-counts'],
  ['3\n3\n0 1 5\n1 2 1\n0 2 8', [], '1=5 2=6; edge-list-counts both-ways'],
  ['3 2 1\n1 2 5\n2 3 1', [], '2=5 3=6; edge-list-counts both-ways'],
  ['3\nP Q R\nP Q 5\nQ R 1\nEND', [], 'Q=5 R=6; graph-lines edge-list-counts both-ways'],
  ['P,Q,5\nQ,R,1\nP,R,8\nP,10\nQ,8', weight, 'Q=5 R=6; graph-lines'],
  ['P Q 5 R 8\nQ R 1\nR', [...weight, '--directed'], 'Q=5 R=6;'],
  ['3 2\n1 2\n2 3', [], '2=1 3=2; edge-list-counts'],
  ['c a test\np sp 3 3\na 1 2 5\na 2 3 1\na 3 1 1', ['--directed'], '2=5 3=6; edge-list-counts'],
  ['P -> Q: 5\nQ -> R: 1\nR -> P: 1', [...weight, '--directed'], 'Q=5 R=6;'],
  ['leaf-a core 5\ncore leaf-b 1\nleaf-a leaf-b 8', weight, 'core=5 leaf-b=6;'],
  ["edges = [('P', 'Q', 5), ('Q', 'R', 1), ('P', 'R', 8)]", weight, 'Q=5 R=6; both-ways'],
  ["graph = {'P': {'Q': 5}, 'Q': {'R': 1}, 'R': {'P': 1}}", [], 'Q=5 R=6; read-directed'],
  ['{"P": [["Q", 5]], "Q": [["P", 5]]}', [], 'Q=5;'],
  ['source,target,weight\nQ,P,7\nP,Q,2\nQ,R,1', weight, 'P=7 R=1; both-ways'],
  ['digraph { P -> Q [weight=5]; Q -> R [weight=1]; R -> P [weight=1] }', weight, 'Q=2 R=1; one-way-edges'],
  ['digraph { P -> Q [weight=5]; Q -> R [weight=1]; R -> P [weight=1] }', [...weight, '--directed'], 'Q=5 R=6;'],
  ['graph { Q; P -- Q }', ['--directed'], 'P=1; no-directions'],
  ['{"nodes": ["P", "Q", "R"], "edges": [["P", "Q"], ["Q", "R"], ["R", "P"]]}', ['--directed'], 'Q=1 R=2;'],
  ['P Q 5\nQ R -1\nP R 8', [], 'Q=1 R=1; cost-negative'],
])('%j with %j', async (text, options, expected) => {
  expect(await read(temporaryFile('graph.txt', text), ...options)).toBe(expected);
});

test.each<[string, string[], string]>([
  ['0 5 -2\n5 0 1\n-2 1 0', [], 'negative costs need Bellman–Ford'],
  ['0 1 2 3 4\n1 0 2 3 4\n1 2 0 3\n1 2 3 0 4\n1 2 3 4 0', [], 'Line 3: this row of the matrix has 4 entries'],
  ['0,5,8,0\nabc,0,1,0\n8,1,0,2\n0,0,2,0', [], 'neither a square matrix nor a list of edges'],
  ['digraph { P -> Q }', ['--directed', '--protocol', 'link-state'], 'link-state needs links that carry both ways'],
])('%j with %j is refused', async (text, options, cause) => {
  expect(await read(temporaryFile('graph.txt', text), ...options)).toContain(cause);
});

const shape = (id: string, x: number): string =>
  `<mxCell id="_${id}" value="&lt;b&gt;${id}&lt;/b&gt;" vertex="1" parent="1"><mxGeometry x="${x}" width="40" height="40"/></mxCell>`;
const model = `<mxGraphModel><root><mxCell id="1"/>${shape('P', 0)}${shape('Q', 200)}${shape('R', 400)}
<mxCell id="a" value="5" edge="1" source="_P" target="_Q" parent="1"/>
<mxCell id="b" style="endArrow=none;startArrow=classic" edge="1" source="_R" target="_Q" parent="1"/>
<mxCell id="c" value="1" style="edgeLabel" vertex="1" parent="b"/></root></mxGraphModel>`;

test.each([
  ['plain', model],
  ['compressed', deflateRawSync(encodeURIComponent(model)).toString('base64')],
])('a diagram of draw.io, %s, has the labels and the arrows of its connectors', async (_, page) => {
  const file = temporaryFile('net.drawio', `<mxfile><diagram>${page}</diagram></mxfile>`);
  expect(await read(file, '--cost', 'label', '--directed')).toBe('Q=5 R=6;');
});

test('a file in gzip is read whole, or not at all', async () => {
  const packed = gzipSync('P Q 5\nQ R 1\nP R 8');
  expect(await read(temporaryFile('graph.txt.gz', packed), ...weight)).toBe('Q=5 R=6;');
  expect(await read(temporaryFile('graph.txt.gz', packed.subarray(0, 20)))).toContain('cut off or damaged');
});

test('--steps has a row for each settled node, and keeps the distances that were replaced later', async () => {
  const file = temporaryFile('graph.txt', 'u v 2\nu w 7\nv w 1\nw x 4');
  const steps = async (format: string) => (await say(['routes', file, ...weight, '--steps', '--format', format])).out;
  expect((await steps('markdown')).split('\n')).toEqual([
    '| step | N′ | D(v), p(v) | D(w), p(w) | D(x), p(x) |',
    '| --- | --- | --- | --- | --- |',
    '| 0 | u | 2, u | 7, u | ∞ |',
    '| 1 | uv |  | 3, v | ∞ |',
    '| 2 | uvw |  |  | 7, w |',
    '| 3 | uvwx |  |  |  |',
    '',
  ]);
  expect(await steps('latex')).toContain(String.raw`0 & u & 2, u & 7, u & $\infty$ \\`);
  expect(await steps('csv')).toContain('"1","uv","","3, v","∞"');
});

test('a history may be a list in parentheses', async () => {
  const history = '({:process 0, :type :invoke, :f :write, :value 7}\n {:process 0, :type :ok, :f :write, :value 7})';
  expect(await say(['check', temporaryFile('history.edn', history)])).toMatchObject({ status: 0, error: '' });
});

test.each([
  'run balance --until 1s',
  'sweep balance --until 1s --seeds 1..2 --vary rate=10,20',
  'explore balance --states 10',
])('%s names a column of a trace that is not used', async (line) => {
  const file = temporaryFile('trace.csv', 'time,duration\n0.1,900ms');
  expect((await say([...line.split(' '), '--set', `trace=@${file}`])).error).toContain('not used: "duration"');
});

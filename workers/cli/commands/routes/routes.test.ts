// `netsplit routes` against an independent computation; the golden tables are in `routes.slow.test.ts`.
import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { settingsFor } from '../../testing/check-routes.ts';
import { expectedLines, oracleOf } from '../../testing/oracle.ts';
import type { RouteLine } from '../../testing/oracle.ts';
import { say, temporaryFile } from '../../testing/terminal.ts';

/** Two nodes with three links, one apart, and a self-loop; labels `Bern`, `Basel`, `Basel` and `Chur`. */
const parallel = JSON.stringify({
  nodes: [
    { id: 'a', label: 'Bern' },
    { id: 'b', label: 'Basel' },
    { id: 'c', label: 'Basel' },
    { id: 'd', label: 'Chur' },
  ],
  links: [
    { source: 'a', target: 'b', w: 5 },
    { source: 'b', target: 'a', w: 2 },
    { source: 'a', target: 'b', w: 9 },
    { source: 'a', target: 'a', w: 1 },
    { source: 'b', target: 'c', w: 1 },
  ],
});

describe.each(['dijkstra', 'link-state', 'distance-vector', 'path-vector'])('with %s', (protocol) => {
  const routes = (...args: string[]) =>
    say(['routes', temporaryFile('p.json', parallel), '--protocol', protocol, ...settingsFor(protocol), ...args]);

  test('the cheapest of parallel links serves, a self-loop leads nowhere, and who cannot be reached is left out', async () => {
    const { out } = await routes('--cost', 'w');
    expect(out.split('\n').slice(0, -2).join('\n')).toBe(
      [
        'from  to         cost  next       path',
        'Bern  Basel (b)     2  Basel (b)  Bern > Basel (b)',
        'Bern  Basel (c)     3  Basel (b)  Bern > Basel (b) > Basel (c)',
        '',
        'from       to         cost  next       path',
        'Basel (b)  Bern          2  Bern       Basel (b) > Bern',
        'Basel (b)  Basel (c)     1  Basel (c)  Basel (b) > Basel (c)',
        '',
        'from       to         cost  next       path',
        'Basel (c)  Bern          3  Basel (b)  Basel (c) > Basel (b) > Bern',
        'Basel (c)  Basel (b)     1  Basel (b)  Basel (c) > Basel (b)',
        '',
      ].join('\n'),
    );
  });

  test('a cut takes all links between two nodes', async () => {
    const { out } = await routes('--cost', 'w', '--cut', 'Bern,b', '--json');
    const { nodes, routes: left } = JSON.parse(out) as {
      readonly nodes: string[];
      readonly routes: { readonly from: string; readonly to: string }[];
    };
    expect([nodes, left.map(({ from, to }) => from + to)]).toEqual([
      ['a', 'b', 'c', 'd'],
      ['bc', 'cb'],
    ]);
  });

  test('only the routes of one node, which may be named by its label', async () => {
    const { out } = await routes('--from', 'Bern', '--json');
    const { routes: left, events, time, messages } = JSON.parse(out) as { readonly [key: string]: unknown };
    expect(left).toEqual([
      { from: 'a', to: 'b', cost: 1, next: ['b'], path: ['a', 'b'] },
      { from: 'a', to: 'c', cost: 2, next: ['b'], path: ['a', 'b', 'c'] },
    ]);
    expect([typeof events, typeof time, typeof messages]).toEqual(['number', 'number', 'number']);
  });

  test('a node that nobody reaches has no routes', async () => {
    expect((await routes('--from', 'd', '--json')).out).toContain('"routes":[\n],');
  });
});

describe('a direct link of cost 20 beside three links that cost 16 together', () => {
  const links = [
    ['A', 'D', 20],
    ['A', 'B', 1],
    ['B', 'C', 1],
    ['C', 'D', 14],
  ].map(([source, target, w]) => ({ source, target, w }));
  const graph = JSON.stringify({ nodes: ['A', 'B', 'C', 'D'].map((id) => ({ id })), links });

  test.each([
    [['path-vector'], 'A D', ['link-costs-ignored']],
    [['path-vector', '--set', 'aigp=true'], 'A B C D', []],
    [['distance-vector'], undefined, ['beyond-infinity']],
    [['distance-vector', '--set', 'infinity=17'], 'A B C D', []],
    [['distance-vector', '--set', 'infinity=17', '--cut', 'B,C'], undefined, ['beyond-infinity']],
  ])('%j takes the path %s, with the warnings %j', async (args, path, codes) => {
    const file = temporaryFile('square.json', graph);
    const { status, out } = await say(['routes', file, '--cost', 'w', '--from', 'A', '--json', '--protocol', ...args]);
    const { routes, warnings } = JSON.parse(out) as { routes: RouteLine[]; warnings: { code: string }[] };
    const found = routes.find(({ to }) => to === 'D')?.path.join(' ');
    expect([status, found, warnings.map(({ code }) => code)]).toEqual([0, path, codes]);
  });
});

test('0.1 + 0.2 is as long as 0.3: both ways are kept, and the sums are shown as people write them', async () => {
  const links = [
    ['a', 'b', 0.1],
    ['b', 'd', 0.2],
    ['a', 'c', 0.2],
    ['c', 'd', 0.1],
    ['a', 'd', 0.3],
  ].map(([source, target, w]) => ({ source, target, w }));
  const file = temporaryFile(
    'decimal.json',
    JSON.stringify({ nodes: ['a', 'b', 'c', 'd'].map((id) => ({ id })), links }),
  );
  const { status, out } = await say(['routes', file, '--cost', 'w', '--from', 'a', '--json']);
  expect([status, (JSON.parse(out) as { readonly routes: readonly RouteLine[] }).routes.at(-1)]).toEqual([
    0,
    { from: 'a', to: 'd', cost: 0.3, next: ['b', 'c', 'd'], path: ['a', 'b', 'd'] },
  ]);
});

test('a directed edge that is used both ways is said on standard error, and the document stays one', async () => {
  const file = temporaryFile(
    'd.json',
    '{"directed":true,"nodes":["a","b","c"],"links":[["a","b",1],["b","a",4],["c","b",9]]}',
  );
  const { status, out, error } = await say(['routes', file, '--cost', 'weight', '--json']);
  const { routes: found } = JSON.parse(out) as { readonly routes: readonly RouteLine[] };
  expect([status, error]).toEqual([
    0,
    'netsplit: 1 edge is one-way in the file; it is used in both directions, unless --directed is given\n',
  ]);
  expect(found.map(({ from, to, cost }) => `${from}${to}${cost}`)).toEqual([
    'ab1',
    'ac10',
    'ba4',
    'bc9',
    'ca13',
    'cb9',
  ]);
});

/** Small networks with parallel links, self-loops, parts of their own and many equal ways. */
const anyNetwork = fc.integer({ min: 1, max: 7 }).chain((size) =>
  fc.record({
    size: fc.constant(size),
    edges: fc.array(
      fc.record({ ends: fc.tuple(fc.nat(size - 1), fc.nat(size - 1)), cost: fc.integer({ min: 1, max: 4 }) }),
      { maxLength: 14 },
    ),
    cut: fc.nat(13),
  }),
);

test.each(['dijkstra', 'link-state', 'distance-vector', 'path-vector'])(
  'any network, before and after a cut, with %s',
  async (protocol) => {
    await fc.assert(
      fc.asyncProperty(anyNetwork, async ({ size, edges, cut }) => {
        const ids = Array.from({ length: size }, (_, index) => `n${index}`);
        const links = edges.map(({ ends: [source, target], cost }) => ({
          source: ids[source],
          target: ids[target],
          w: cost,
        }));
        const file = temporaryFile('any.json', JSON.stringify({ nodes: ids.map((id) => ({ id })), links }));
        const lines = async (...args: string[]) =>
          (
            JSON.parse(
              (
                await say([
                  'routes',
                  file,
                  '--protocol',
                  protocol,
                  ...(links.length > 0 ? ['--cost', 'w'] : []),
                  '--json',
                  ...settingsFor(protocol).map((arg) => arg.replace('1000000', '50')),
                  ...args,
                ])
              ).out,
            ) as { readonly routes: readonly RouteLine[] }
          ).routes;
        expect(await lines()).toEqual([...expectedLines(oracleOf(ids, edges))]);
        const [a, b] = edges[cut]?.ends ?? [0, 0];
        if (a === b) return;
        const left = edges.filter(({ ends }) => !(ends.includes(a) && ends.includes(b)));
        expect(await lines('--cut', `n${a},n${b}`)).toEqual([...expectedLines(oracleOf(ids, left))]);
      }),
      { numRuns: 40 },
    );
  },
);

describe('what is wrong is said in one line, with exit status 2', () => {
  test.each([
    [['--from', 'Basel'], '--from: Several nodes are labelled "Basel": b, c. Name the one you mean by its id.'],
    [['--from', 'Churr'], '--from: There is no node "Churr" (did you mean "Chur"?).'],
    [['--cut', 'a'], '--cut is "a"; two nodes with a comma between them are expected'],
    [['--cut', 'a,Churr'], '--cut "a,Churr": There is no node "Churr" (did you mean "Chur"?).'],
    [['--cut', 'a,d'], '--cut "a,d": no link joins these two nodes'],
    [['--protocol', 'rip'], '--protocol is "rip"; link-state, dijkstra, distance-vector or path-vector is expected'],
    [
      ['--protocol', 'distance-vector', '--set', 'infinty=30'],
      'The scenario has no parameter "infinty" (did you mean infinity?).',
    ],
    [['--cost-divide', 'x'], '--cost-divide is "x"; a number above zero is expected'],
    [['--cost-divide', '0'], '--cost-divide is "0"; a number above zero is expected'],
  ])('%j', async (args, sentence) => {
    expect(await say(['routes', temporaryFile('p.json', parallel), ...args])).toEqual({
      status: 2,
      out: '',
      error: `netsplit: ${sentence}\n`,
    });
  });

  test.each([
    [['--cost', 'v'], 'No edge has the attribute "v" (did you mean w?).'],
    [
      ['--cost', 'w', '--protocol', 'link-state', '--cost-divide', '0.0001'],
      'links[2]: the edge "a–b" has w = 90000; this protocol carries costs up to 65535',
    ],
  ])('%j names the file', async (args, sentence) => {
    const { status, out, error } = await say(['routes', temporaryFile('p.json', parallel), ...args]);
    expect([status, out]).toEqual([2, '']);
    expect(error).toMatch(/^netsplit: .*p\.json: .*\n$/);
    expect(error).toContain(sentence);
  });

  test('a cost that OSPF cannot carry names --cost-divide, which mends it', async () => {
    const file = temporaryFile(
      'far.json',
      '{"nodes":[{"id":"a"},{"id":"b"}],"links":[{"source":"a","target":"b","w":65536}]}',
    );
    const run = ['routes', file, '--protocol', 'link-state', '--cost', 'w', '--from', 'a'];
    expect((await say(run)).error).toContain(
      'links[0]: the edge "a–b" has w = 65536; this protocol carries costs up to 65535, --cost-divide N makes them smaller.',
    );
    expect((await say([...run, '--cost-divide', '2', '--json'])).out).toContain('"cost":32768');
  });
});

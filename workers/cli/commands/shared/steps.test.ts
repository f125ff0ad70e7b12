// The expected values are worked out by hand from the rules in the books, or by the small oracles here.
import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { say, temporaryFile } from '../../testing/terminal.ts';

type Table = { readonly title: string; readonly columns: readonly string[]; readonly rows: readonly string[][] };

const ran = (file: object | string, ...flags: string[]) =>
  say([
    'run',
    temporaryFile('exercise.yaml', typeof file === 'string' ? file : JSON.stringify(file)),
    '--steps',
    ...flags,
  ]);

async function tablesOf(file: object | string): Promise<readonly Table[]> {
  const { out, error, status } = await ran(file, '--json');
  expect({ error, status }).toEqual({ error: '', status: 0 });
  return JSON.parse(out).tables;
}

const column = (table: Table | undefined, name: string): string[] =>
  table!.rows.map((cells) => cells[table!.columns.indexOf(name)]!);

describe('the command line', () => {
  const ring = 'nodes: [a, b]\nrun: ring-election';

  test.each([
    ['markdown', 'Messages\n\n| message | sent |\n| --- | --- |\n| Elect | 3 |\n'],
    ['csv', '"Elect","3"'],
    ['latex', String.raw`Elect a $\rightarrow$ b`],
  ])('writes several tables as %s', async (format, part) => {
    expect((await ran(ring, '--format', format)).out).toContain(part);
  });

  test('refuses a scenario without tables before it runs', async () => {
    expect(await ran('run: gossip')).toMatchObject({
      status: 2,
      out: '',
      error: expect.stringContaining('no table of steps'),
    });
  });

  test('says where the tables end before the run does', async () => {
    const { out, error } = await ran('nodes: 2\nrun: { go-back-n: { packets: 600 } }', '--json');
    expect([JSON.parse(out).tables[0].rows.length, error]).toEqual([1000, expect.stringContaining('end early')]);
  });
});

test.each([
  ['run: { raft: { logs: { n1: [1, 4, 2] } } }\nuntil: 1ms', 0, 'its terms fall at index 3, from 4 to 2'],
  ['run: { raft: { logs: { s9: [1] } } }', 2, '"s9"'],
  [
    'run: { paxos: { initial: { acceptor: n2, promised: 2, accepted: 3, value: x } } }\nworkload: []',
    0,
    'n2 cannot arise in Paxos',
  ],
  ['run: paxos\nevents: { at: 0s, drop-next: Acept }', 0, 'still waits for {"kind":"Acept"}'],
  ['links: line\nrun: { distance-vector: { tables: { n1: { N: [2, n3] } } } }', 0, 'n1 has no link to n3'],
  ['run: { distance-vector: { tables: { n1: { N: [40, n3] } } } }', 0, 'the scenario has 40'],
  ['run: { distance-vector: { tables: { n1: { N: far } } } }', 2, 'A distance is expected'],
  ['run: { distance-vector: { tables: { n1: { N: [1, direct] } } } }', 2, 'alone for an attached network'],
  ['run: { distance-vector: { tables: { n1: { N: [2, R9] } } } }', 2, 'a next hop that is in "nodes"'],
  ['links: [[a, b, 150], [b, c, 150]]\nrun: bellman-ford', 0, 'the scenario has 300'],
  ['links: { latency: 90ms }\nrun: { tcp-rounds: { rounds: 99, rwnd: 1 } }', 0, 'the run was not over yet'],
  ['run: { tcp-rounds: { rounds: 4, timeoutIn: 9 } }', 0, 'round 9 has no effect'],
  ['run: { vector-clocks: { diagram: { n1: [a -> z] } } }', 2, 'is sent to "z"'],
  ['run: { vector-clocks: { diagram: { n1: [a], n2: [a] } } }', 2, 'already taken'],
  ['run: { vector-clocks: { diagram: { n1: [a, b -> c], n2: [c, d -> a] } } }', 2, 'cannot happen'],
])('unfit givens are named: %s', async (file, status, words) => {
  expect(await ran(file)).toMatchObject({ status, error: expect.stringContaining(words) });
});

test('round k has the cheapest paths of up to k + 1 links', async () => {
  const size = 5;
  const nodes = Array.from({ length: size }, (_node, at) => `n${at}`);
  const pairs = nodes.flatMap((_node, a) => nodes.slice(0, a).map((_other, b) => [a, b] as const));
  const anyLinks = fc.tuple(fc.subarray(pairs, { minLength: 1 }), fc.infiniteStream(fc.integer({ min: 1, max: 20 })));
  for (const [chosen, costs] of fc.sample(anyLinks, { numRuns: 8, seed: 1 })) {
    const links = chosen.map(([a, b]) => [a, b, costs.next().value as number] as const);
    const ways = links.flatMap(([a, b, cost]) => [[a, b, cost] as const, [b, a, cost] as const]);
    const cheapest = (from: number, to: number, hops: number): number =>
      from === to
        ? 0
        : Math.min(
            ...ways.map(([a, b, cost]) => (a === from && hops > 0 ? cost + cheapest(b, to, hops - 1) : Infinity)),
          );
    const [table] = await tablesOf({
      nodes,
      links: links.map(([a, b, cost]) => [nodes[a], nodes[b], cost]),
      run: 'bellman-ford',
    });
    const last = Number(table!.rows.at(-1)![0]);
    for (const [round, router, ...cells] of table!.rows) {
      const hops = Number(round) === last ? size : Number(round) + 1;
      const distances = cells.map((cell) => (cell === '∞' ? Infinity : Number.parseInt(cell)));
      expect(distances).toEqual(nodes.map((_node, to) => cheapest(nodes.indexOf(router!), to, hops)));
    }
  }
});

test('when the end of a line dies, its distance grows by 2 every other round, unless the reverse is poisoned', async () => {
  const distancesOfB = async (poisonedReverse: boolean) => {
    const run = { 'bellman-ford': { destination: 'A', infinity: 8, poisonedReverse } };
    const tables = await tablesOf({ nodes: ['A', 'B', 'C'], links: 'line', run, events: { at: '1s', crash: 'A' } });
    return column(tables[1], 'B').map((cell) => cell.split(' ')[0]);
  };
  expect((await distancesOfB(false)).join(' ')).toBe('1 3 3 5 5 7 7 ∞');
  expect((await distancesOfB(true)).join(' ')).toBe('1 ∞ ∞');
});

test.each([
  [{}, '1 2 4 8 9 10 5 6 1 2 3 4'],
  [{ plusThree: true }, '1 2 4 8 9 10 8 9 1 2 4 5'],
  [{ congestionControl: 'tahoe' }, '1 2 4 8 9 10 1 2 1 2 3 4'],
])('cwnd with three duplicate ACKs in round 6 and a timeout in round 8: %o', async (variant, windows) => {
  const given = { ssthresh: 8, rounds: 12, duplicateAcksIn: 6, timeoutIn: 8, ...variant };
  const [table] = await tablesOf({ nodes: 2, run: { 'tcp-rounds': given } });
  expect(column(table, 'cwnd').join(' ')).toBe(windows);
});

test('the send window is the smaller of cwnd and rwnd', async () => {
  const [table] = await tablesOf({ nodes: 2, run: { 'tcp-rounds': { ssthresh: 4, rwnd: 5, rounds: 6 } } });
  expect(column(table, 'cwnd').join(' ')).toBe('1 2 4 5 6 7');
  expect(column(table, 'send window').join(' ')).toBe('1 2 4 5 5 5');
});

test('with every fourth packet lost, 6 packets take 11 transmissions in Go-Back-N and 7 in Selective Repeat', async () => {
  const sent = async (protocol: string, nth: readonly number[]) => {
    const events = { at: 0, 'drop-next': 'Data', nth };
    return (await tablesOf({ nodes: 2, run: { [protocol]: { window: 3, packets: 6, first: 1 } }, events }))[1]!.rows[0];
  };
  // Go-Back-N sends 1 2 3 (4) 5 6, 4 (5) 6, 5 6: the window of three never reaches beyond 6.
  expect(await sent('go-back-n', [4, 8])).toEqual(['Data', '11']);
  expect(await sent('selective-repeat', [4])).toEqual(['Data', '7']);
});

test('a message that arrives early waits for its event in the diagram', async () => {
  const diagram = { A: ['a -> e', 'b -> d f'], B: ['c', 'd', 'e'], C: ['f'] };
  const [table] = await tablesOf({ nodes: ['A', 'B', 'C'], run: { 'lamport-clocks': { diagram } } });
  expect(table!.rows.map((cells) => `${cells[0]}${cells[3]}`).join(' ')).toBe('a1 b2 c1 d3 e4 f3');
});

test('a ring election that the successor of the winner begins takes 3N − 1 messages (Coulouris, section 15.3)', async () => {
  const [, counts] = await tablesOf({ nodes: [3, 8, 5, 20], run: { 'ring-election': { initiators: 3 } } });
  expect(column(counts, 'sent').map(Number)).toEqual([2 * 4 - 1, 4]);
});

test('a low node that restarts learns again who the bully is', async () => {
  const events = [
    { at: '1s', crash: 'n1' },
    { at: '2s', restart: 'n1' },
  ];
  const [table] = await tablesOf({ nodes: 3, run: { bully: { initiators: 'n2' } }, events });
  expect(table!.rows.slice(-2).map((cells) => cells.slice(1, 3).join(' '))).toContain(
    'n1 receives Coordinator from n3',
  );
});

test('a longer log with an older last term gets no vote (Raft paper, section 5.4.1)', async () => {
  const logs = { n1: [1, 1, 1, 1], n2: [1, 5], n3: [1, 1] };
  const events = { at: '1ms', on: 'n1', request: 'campaign' };
  const [votes] = await tablesOf({ nodes: 3, run: { raft: { logs } }, events, until: '100ms' });
  expect(column(votes, 'answer')).toEqual(['no: its log is more up to date', 'yes']);
});

test('a Paxos proposer needs a majority, and then takes over the value that was chosen', async () => {
  const steps = [
    ['n1', { kind: 'prepare', ballot: 1, value: 'x', to: ['n1', 'n2'] }],
    ['n1', { kind: 'accept', to: ['n1', 'n2'] }],
    ['n3', { kind: 'prepare', ballot: 2, value: 'y', to: 'n3' }],
    ['n3', 'accept'],
    ['n3', { kind: 'prepare', ballot: 2, value: 'y', to: 'n2' }],
    ['n3', 'accept'],
  ] as const;
  const events = steps.map(([on, request], at) => ({ at: `${10 * at + 10}ms`, on, request }));
  const [table] = await tablesOf({ nodes: 3, run: 'paxos', events });
  expect(column(table, 'message').slice(3)).toEqual(['no Accept: too few promises', 'Prepare(2)', 'Accept(2, x)']);
  expect(column(table, 'chosen').join('')).toBe('–xxxxx');
});

describe('a graph as it is typed', () => {
  const stepsOf = (text: string, ...flags: string[]) =>
    say(['routes', temporaryFile('graph.txt', text), '--steps', '--format', 'markdown', ...flags]);

  test.each([
    'c(a,b)=4\nc(b,c)=1\nc(a,c)=9\nc(c,d)=∞',
    'Exercise 3\nc(a, b) = 4, c(b, c) = 1; c（a，c）＝9',
    '<a,b,4>,<b,c,1>,<a,c,9>',
    '```\n(a,b,4)\n(b,c,1)\n(a,c,9)\n```',
    'V = {a, b, c}\nE = {(a,b,4), (c,b,1),\n (a,c,9)}',
    'a: b(4), c(9)\r\nb: c(1)\r\nc:\r\n',
    'a -> (b, 4) -> (c, 9)\nb -> (c, 1)',
    'a b 4\nb c 1\na c 9',
    'FROM,TO,COST\na,b,4\nb,c,1\na,c,9',
  ])('has its costs: %j', async (text) => {
    expect((await stepsOf(text, '--from', 'a')).out).toContain('| 1 | ab |  | 5, b |');
  });

  test.each([
    ['c(a,b)=4\nc(b,c)=one', 'Line 2'],
    ['c[a,b]=4\nc[b,c]=1\nc[a,c]=2', 'not'],
    ['3\n2\n1 10.0.0.1 4001\n2 10.0.0.2 4002\n3 10.0.0.3 4003\n1 2 6\n1 3 4', 'name 6 nodes'],
  ])('is refused where it is not understood: %j', async (text, words) => {
    expect(await stepsOf(text)).toMatchObject({ status: 2, error: expect.stringContaining(words) });
  });

  test('has R2 before R10, in ties and in columns', async () => {
    const { out } = await stepsOf('R1 R10 1\nR1 R2 1\nR10 R3 1\nR2 R3 1', '--from', 'R1');
    expect(out).toMatch(/D\(R2\).*D\(R3\).*D\(R10\)[^]*R1, R2 \|  \| 2, R2/);
  });

  test('gives the rounds of distance vectors, also with costs beyond RIP’s 15', async () => {
    const { out } = await stepsOf('a b 40\nb c 1\na c 90', '--protocol', 'distance-vector', '--from', 'a');
    expect(out).toContain('| 0 | a | 0 | 40 (b) | 90 (c) |\n| 1 | a | 0 | 40 (b) | 41 (b) |');
  });
});

test('a capture of ZooKeeper’s servers reopens with their votes and packets', async () => {
  const file = temporaryFile('servers.pcapng', '');
  await say(['run', 'coordination-old-read', '--until', '1s', '--pcapng', file]);
  const { error } = await say(['run', file]);
  expect(error).toMatch(/ZooKeeper election \d+.*ZooKeeper quorum \d+/);
  expect(error).not.toContain('malformed');
});

describe('a slip in an exercise', () => {
  const dijkstra = (links: string, source = 'A') => `links: ${links}\nrun: { dijkstra: { source: ${source} } }`;
  const rip = (event: string) =>
    `links: [[p, q, 3], [q, r, 1], [p, r, 30]]\nrun: distance-vector\nevents: [{ at: 1s, ${event} }]`;

  test.each([
    [dijkstra('[[A, B, 2], [B, A, 9]]'), ['pair-twice']],
    [dijkstra('[[A, B, 2], [B, A, 2]]'), []],
    [dijkstra('[[A, B, 4], [B, C，1], [A, C, 7]]'), ['joined-node']],
    [dijkstra('[[A, B, 4], [B, C 1], [A, C, 7]]'), ['joined-node']],
    [dijkstra('[[A, B, 4], [b, C, 1], [B, C, 7]]'), ['similar-node']],
    [dijkstra('[[A, Denver], [Denvr, C], [Denver, C]]'), ['similar-node']],
    [dijkstra('[[A, RouterB], [A, RouterC], [A, router1], [A, router2]]'), []],
    [dijkstra('[[A, B, 4]]', 'S'), ['unlinked-node']],
    [rip('set-link: [p, q], cost: 40'), ['beyond-infinity']],
    [rip('cut: [p, q]'), ['beyond-infinity']],
    [rip('crash: q'), ['beyond-infinity']],
    [rip('cut: [p, r]'), []],
  ])('%j warns of %j', async (file, codes) => {
    expect(JSON.parse((await ran(file, '--json')).out).warnings).toMatchObject(codes.map((code) => ({ code })));
  });
});

test('RIP’s changes of routes are those to every destination', async () => {
  const [table] = await tablesOf('links: [[a, b], [b, c]]\nrun: distance-vector');
  expect(table!.rows.map(([, router, to]) => `${router}${to}`).toSorted()).toEqual([
    'ab',
    'ac',
    'ba',
    'bc',
    'ca',
    'cb',
  ]);
});

test('no row in LaTeX begins with what the line break before it would take as an argument', async () => {
  const { out } = await ran(
    'nodes: [P, Q]\nrun: { lamport-clocks: { diagram: { P: [a, "[b]", "*c"] } } }',
    '--format',
    'latex',
  );
  expect(out).toMatch(/^\{\[\}b\] .*\n\{\*\}c /m);
});

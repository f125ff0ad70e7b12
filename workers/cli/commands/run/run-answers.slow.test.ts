// What `netsplit run` says of systems that fail, and of those that do not.
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { describe, expect, test } from 'vitest';
import { say, temporaryFile, temporaryFolder } from '../../testing/terminal.ts';

const fixture = (name: string): string => path.join(import.meta.dirname, `../../fixtures/metrics/${name}.yaml`);
const json = async (...args: string[]) => JSON.parse((await say([...args, '--json'])).out);
const run = (name: string, ...more: string[]) => json('run', fixture(name), '--no-digest', ...more);
const system = (parts: object, more: object = {}): string =>
  temporaryFile('system.json', JSON.stringify({ parts, until: '5s', ...more }));
const users = { is: 'clients', rate: '20/s', calls: 'api' };
const calm = { users, api: { is: 'service', work: '5ms' } };

describe('the headline', () => {
  test('counts requests that hang as overdue, with the time that they have waited', async () => {
    const { headline, outages } = await run('stall-cut');
    expect(headline).toMatchObject({ state: 'stalled', offered: 188, done: 20, failed: 0 });
    expect([headline.reliability < 0.15, headline.delayP99Ms > 8000]).toEqual([true, true]);
    expect(outages).toMatchObject([{ from: expect.closeTo(1.1e9, -8), to: null }]);
  });

  test('says Stalled by the backlog, long before the deadline of slow work', async () => {
    const slow = { users: { ...users, rate: '2/s', timeout: '60s' }, api: { is: 'service', work: '1s', workers: 8 } };
    const file = system(slow, { events: [{ at: '20s', cut: ['users', 'api'] }], until: '40s' });
    expect((await json('run', file)).headline.state).toBe('stalled');
  });

  test('names a silence in which nothing is overdue yet, and none of a calm run', async () => {
    const firstLine = async (...args: string[]) => (await say(['run', ...args])).out.split('\n')[0];
    expect(await firstLine(system(calm, { events: [{ at: '3.5s', pause: 'api' }], until: '4.5s' }))).toMatch(
      /^Healthy .* But \d+ are pending, and none has been done since 3\.\d+ s/,
    );
    expect(await firstLine(system(calm))).toBe('Healthy at the end, no outage.');
  });

  test('counts a timeout with its time, so a slower backend does not look faster', async () => {
    const [slow, stuck] = [await run('timeouts-hidden', '--set', 'stuck.work=500ms'), await run('timeouts-hidden')];
    expect(stuck.headline).toMatchObject({ delayP99Ms: 1000, state: 'failing' });
    expect(slow.headline.delayP99Ms).toBeLessThan(1000);
  });

  test('counts a request that can never be answered as failed', async () => {
    expect((await run('balance-balancer-crash')).headline).toMatchObject({ done: 20, failed: 180 });
    expect((await run('balance-loss')).headline.reliability).toBeCloseTo(0.9 ** 4, 1);
  });

  test('of a cluster is about its leader and its entries, never about its packets', async () => {
    const { headline, outages } = await run('raft-never-elects');
    expect([headline.reliability, headline.state, outages]).toMatchObject([null, 'stalled', [{ from: 0, to: null }]]);
    expect((await run('raft-propose-event')).headline).toMatchObject({ offered: 1, done: 1, state: 'healthy' });
  });

  test('gives a cluster time for its first election, whatever happens at 0 s', async () => {
    const file = temporaryFile('cluster.yaml', '{ nodes: 5, run: raft, events: [{ at: 0s, crash: n5 }], until: 2s }');
    expect((await json('run', file)).outages).toEqual([]);
  });

  test('counts a probe once, whatever becomes of its copies', async () => {
    const { headline, metrics } = await run('probe-copies', '--until', '10s');
    expect([headline.offered, metrics.probesReceived, headline.done]).toEqual([451, 370, 370]);
    expect(metrics.probesLost).toBeLessThanOrEqual(451 - 370);
  });

  test('covers the whole time up to a stated until', async () => {
    expect((await run('until-ignored-ospf')).headline).toMatchObject({ offered: 581, failed: 31 });
  });

  test('and the metrics have one p99, and count an outage that lasts', async () => {
    const { headline, metrics } = await run('kv-dead-gap');
    expect(metrics).toMatchObject({ operationLatencyP99Ms: headline.delayP99Ms, commitsPerSecond: 2.1 });
    expect(metrics.operationGapMaxMs / 1000).toBeCloseTo(18, 1);
  });

  test('takes the limit that a scenario states', async () => {
    const slow = { users, api: { is: 'service', work: '200ms', distribution: 'constant', workers: 100 } };
    expect((await json('run', system(slow))).outages).toEqual([]);
    expect((await json('run', system(slow, { overdueAfter: '100ms' }))).headline.state).toBe('falling-behind');
  });
});

describe('groups', () => {
  test('show a small group of clients that always fails', async () => {
    const { headline, groups } = await run('two-groups');
    expect([headline.state, groups.buy.reliability, groups.browse.state]).toEqual(['failing', 0, 'healthy']);
  });

  test("show a consumer's backlog as its queue", async () => {
    const { groups, parts, bottleneck } = await run('backlog');
    expect([groups.worker.state, bottleneck, parts[0].waiting]).toEqual(['falling-behind', 'worker', 356]);
  });

  test('of consumers suffer when their broker is down', async () => {
    const parts = {
      users,
      api: { is: 'service', publishes: 'bus' },
      bus: { is: 'mqtt' },
      worker: { is: 'service', consumes: 'bus' },
    };
    const { groups } = await json('run', system(parts, { events: [{ at: '2s', crash: 'bus' }] }));
    expect([groups.users.state, groups.worker.reliability < 0.6]).toEqual(['healthy', true]);
  });

  test('count a message whose handling has failed as failed', async () => {
    const parts = {
      users: { is: 'clients', rate: '20/s', publishes: 'bus' },
      bus: { is: 'mqtt' },
      worker: { is: 'service', consumes: 'bus', errors: '100%' },
    };
    const { headline, metrics } = await json('run', system(parts));
    expect(headline).toMatchObject({ done: 0, failed: metrics.messagesSkipped, reliability: 0 });
  });
});

describe('the bottleneck', () => {
  test.each([
    ['overload', 'api'],
    ['late-overload', 'api'],
    ['balancer-limit', 'lb'],
    ['dead-part', null],
  ])('of %s is %s', async (name, bottleneck) => {
    expect((await run(name)).bottleneck).toBe(bottleneck);
  });

  test('is a link that is full', async () => {
    const file = system(
      { users, api: { is: 'service', work: '1ms', responseBytes: 20_000 } },
      { links: { bandwidth: '3Mb/s' } },
    );
    expect((await json('run', file)).bottleneck).toMatch(/^(users-api|api-users)$/);
  });

  test('is no part that was down: `places` has the failures there, and not at the caller that passed them on', async () => {
    const parts = { users, api: { is: 'service', calls: 'db' }, db: { is: 'database' } };
    const events = [
      { at: '1s', crash: 'db' },
      { at: '2s', restart: 'db' },
    ];
    const { bottleneck, places, headline } = await json('run', system(parts, { events }));
    expect([bottleneck, places]).toMatchObject([null, [{ name: 'db', failed: headline.failed }]]);
  });

  test.each([
    ['db', 2],
    ['api', 100],
  ])('behind blocked workers is %s where the database has %i connections', async (name, connections) => {
    const parts = {
      users: { is: 'clients', rate: '150/s', calls: 'api', timeout: '60s' },
      api: { is: 'service', workers: connections === 2 ? 10 : 2, blocking: true, work: '1ms', calls: 'db' },
      db: { is: 'database', connections, work: '20ms' },
    };
    expect((await json('run', system(parts))).bottleneck).toBe(name);
  });

  test('is null where nothing waits', async () => {
    expect(await json('run', system(calm))).toMatchObject({
      bottleneck: null,
      outages: [],
      headline: { state: 'healthy' },
    });
  });

  test('and a part keeps its counts through a restart', async () => {
    expect((await run('restart-counts')).parts).toMatchObject([{ name: 'api', done: 175 }]);
  });
});

describe('expectations', () => {
  test('of the file and of the command line are judged, and a miss gives status 1', async () => {
    const file = system(calm, { expect: ['reliability >= 99.9%', 'state == healthy'] });
    expect((await say(['run', file, '--expect', 'users.delayP99Ms<0.3s', '--expect', 'outages=0'])).status).toBe(0);
    const { status, out } = await say([
      'run',
      file,
      '--expect',
      'requestsDone>1000',
      '--expect',
      'nobody.done>0',
      '--json',
    ]);
    expect([status, JSON.parse(out).expectations.map(({ met }: { met: boolean }) => met)]).toEqual([
      1,
      [true, true, false, false],
    ]);
  });

  test.each([
    ['reliabilty>=99%', 'did you mean reliability?'],
    ['reliability', 'a condition such as'],
    ['reliability>=99', 'at most 1'],
    ['delayP99Ms<3%', 'a condition such as'],
  ])('such as %s are refused', async (text, says) => {
    expect(await say(['run', system(calm), '--expect', text])).toMatchObject({
      status: 2,
      error: expect.stringContaining(says),
    });
  });

  test('are broken by the faults of a hunt, whose recording misses them again', async () => {
    const out = path.join(temporaryFolder(), 'failure.json');
    const hunted = await json(
      'hunt',
      system(calm, { until: '2s' }),
      '--seeds',
      '1..4',
      '--faults',
      'crash',
      '--expect',
      'reliability>=99%',
      '--out',
      out,
    );
    expect(hunted.violations[0].invariant).toBe('reliability>=99%');
    expect((await say(['run', out])).out).toContain('Missed: reliability>=99%');
  });

  test('are a line in a sweep, which names the last value that meets them', async () => {
    const svg = path.join(temporaryFolder(), 'curve.svg');
    const file = system({ users, api: { is: 'service', work: '20ms', workers: 1 } }, { until: '3s' });
    const { status, out } = await say([
      'sweep',
      file,
      '--vary',
      'users.rate=5/s,10/s,150/s',
      '--seeds',
      '1..1',
      '--expect',
      'delayP99Ms<500',
      '--svg',
      svg,
    ]);
    expect([status, out.trim().split('\n').at(-1)]).toEqual([1, 'delayP99Ms<500: met up to users.rate=10/s']);
    expect(readFileSync(svg, 'utf8')).toMatch(/stroke-dasharray="6 4".*>&#60;500</);
  });
});

test('the short form of a scenario that comes to rest is the same run', async () => {
  const file = temporaryFile('short.yaml', (await say(['show', 'raft-election', '--short'])).out);
  expect((await json('run', file)).digest).toBe((await json('run', 'raft-election')).digest);
});

test('the first line names a stalled consumer, and does not call a run without failures failing', async () => {
  const text = `
parts:
  users: { is: clients, rate: 20/s, calls: api }
  api: { is: service, publishes: jobs }
  jobs: { is: rabbitmq }
  worker: { is: service, consumes: jobs }
events: [{ at: 3s, crash: worker }]
until: 8s`;
  const { out } = await say(['run', temporaryFile('dead-consumer.yaml', text)]);
  expect(out).toMatch(/^Outage since 3\.\d+ s: worker is stalled\.\n/);
});

test('a run whose async callee is dead has no outage, but is not called healthy', async () => {
  const text = `
parts:
  users: { is: clients, rate: 20/s, calls: api }
  api: { is: service, steps: [{ call: mail, async: true }] }
  mail: { is: service }
events: [{ at: 3s, crash: mail }]
until: 8s`;
  const { out } = await say(['run', temporaryFile('dead-callee.yaml', text)]);
  expect(out).toMatch(/^No outage\.\n(.*\n){3} +mail +\d+ +0 +[1-9]/);
});

test('groups with late work name their deadlines, by which an endpoint may have more of it than its clients', async () => {
  const text = `
parts:
  users: { is: clients, rate: 20/s, calls: { api/view: 90%, api/export: 10% } }
  api: { is: service, distribution: constant, endpoints: { view: [{ work: 2ms }], export: [{ work: 200ms }] } }
events: [{ at: 3s, pause: api }, { at: 9s, resume: api }]
until: 12s`;
  const { out } = await say(['run', temporaryFile('endpoints.yaml', text)]);
  expect(out).toMatch(/^ +api\/view .* 1 s$/m);
  expect(out).toMatch(/^ +api\/export .* 4[.\d]* s$/m);
});

test('--timeseries has a row for each window, and the rows add up to the run', async () => {
  const file = path.join(temporaryFolder(), 'windows.csv');
  const { headline } = await run('restart-counts', '--timeseries', file);
  const [names, ...rows] = readFileSync(file, 'utf8')
    .trim()
    .split(/\r?\n/)
    .map((line) => line.replaceAll('"', '').split(','));
  const column = (name: string): string[] => rows.map((row) => row[names!.indexOf(name)]!);
  const sum = (name: string): number => column(name).reduce((total, cell) => total + Number(cell), 0);
  expect([sum('offered'), sum('done'), sum('failed')]).toEqual([headline.offered, headline.done, headline.failed]);
  expect(column('state').slice(7)).toEqual(['healthy', 'stalled', 'healthy']);
});

test('--timeseries and expectations know the instances, the queue and the utilisation of a part', async () => {
  const parts = { users: { ...users, rate: '50/s' }, api: { is: 'service', count: 2, workers: 1, work: '20ms' } };
  const file = path.join(temporaryFolder(), 'windows.csv');
  const events = [{ at: '3.5s', crash: 'api-2' }];
  await json('run', system(parts, { events, until: '5s' }), '--timeseries', file);
  const [names, ...rows] = readFileSync(file, 'utf8')
    .trim()
    .replaceAll('"', '')
    .split(/\r?\n/)
    .map((line) => line.split(','));
  expect(names!.slice(-3)).toEqual(['api.instances', 'api.waiting', 'api.busy']);
  expect(rows.map((row) => row.at(-3)).join('')).toBe('22211');
  const judged = async (more: object) =>
    (await json('run', system(parts, more), '--expect', 'api.busy < 70%')).expectations;
  // 50 requests a second of 20 ms each keep one of the two workers busy.
  expect(await judged({ until: '20s' })).toMatchObject([{ value: expect.closeTo(0.52, 1), met: true }]);
  const dead = [...events, { at: '3.5s', crash: 'api-1' }];
  expect(await judged({ events: dead, until: '5s' })).toMatchObject([{ value: null, met: false }]);
});

test('an outage of a lock is not told as one without a leader', async () => {
  const { out } = await say(['run', 'coordination-session', '--no-digest']);
  expect(out).toContain('after crash A at 5 s: no running client held the lock.');
});

test.each([
  ['paxos-round', /^Outcome: tea, known at 0\.17 s\.\n\n/],
  ['commit-blocked', /^No outcome: awaited since/m],
  ['algorithm-ring-election', /^Leader: n\d\. informed: 6\. \d+ of \d+ messages arrived, the last at [\d.]+ s\.\n\n/],
  ['message-wait-or-send', /^5 of 5 messages arrived, the last at [\d.]+ s\.\n\n/],
])('the text of the finite job %s begins with its result, and has no state', async (id, result) => {
  const { out } = await say(['run', id]);
  expect(out).toMatch(result);
  expect(out).not.toMatch(/Healthy|Outage|p50/);
});

test('a probe whose copy arrives is neither lost nor late', async () => {
  const file =
    'nodes: [a, b, c]\nlinks: { shape: line, duplication: 50%, loss: 20% }\nrun: { dijkstra: {}, probe: { from: a, to: c } }';
  const { out } = await say(['run', temporaryFile('copies.yaml', file), '--until', '10s', '--json']);
  const { headline, outages } = JSON.parse(out);
  expect(headline.state).toBe('failing');
  expect(outages.map(({ late }: { late: number }) => late)).toEqual(outages.map(() => 0));
});

test('a value at a Paxos node that is no proposer gets a warning', async () => {
  const file = 'nodes: 3\nrun: paxos\nevents: [{ at: 1s, request: { kind: propose, value: teal }, on: n2 }]';
  const { out } = await say(['run', temporaryFile('paxos.yaml', file), '--json']);
  expect(JSON.parse(out).warnings).toMatchObject([{ code: 'paxos-no-proposer' }]);
});

test.each([
  [49, { at: '2883ms', crash: 'bus' }],
  [66, { at: '2601ms', stop: 'bus' }],
])('a publish that is in flight when RabbitMQ goes down breaks no check: seed %i', async (seed, event) => {
  const parts = {
    u: { is: 'clients', rate: '150/s', calls: 'api' },
    api: { is: 'service', count: 2, work: '3ms', publishes: 'bus/t' },
    bus: { is: 'rabbitmq' },
    w: { is: 'service', count: 2, consumes: 'bus/t', work: '8ms' },
  };
  expect((await json('run', system(parts, { seed, events: [event], until: '3s' }))).violations).toEqual([]);
});

test("the clients' wait for a store's first election is not the cause of a consumer's later backlog", async () => {
  const parts = {
    users: { is: 'clients', users: 20, think: '500ms', calls: 'api' },
    api: { is: 'service', count: 2, work: '5ms', calls: 'kv', publishes: 'bus/t' },
    kv: { is: 'raft', count: 3 },
    bus: { is: 'rabbitmq' },
    indexer: { is: 'service', work: '5ms', consumes: 'bus/t' },
  };
  const events = [
    { at: '4s', pause: 'indexer' },
    { at: '7s', resume: 'indexer' },
  ];
  const { out } = await say(['run', system(parts, { events, until: '15s' })]);
  expect(out).toMatch(/^Outage .*\(indexer\)/m);
  expect(out).not.toMatch(/^kv: /m);
});

test('a Raft store whose servers have all crashed is down, and not slow', async () => {
  const parts = { users, api: { is: 'service', calls: 'kv' }, kv: { is: 'raft', count: 3 } };
  const { out } = await say(['run', system(parts, { events: [{ at: '2s', crash: 'kv' }], until: '12s' })]);
  expect(out).toMatch(/^kv: 0 of 3 servers are up/m);
});

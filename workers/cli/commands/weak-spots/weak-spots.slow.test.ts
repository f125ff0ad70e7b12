import { describe, expect, test } from 'vitest';
import type { Spot } from '../../../core/contract/weak-spots.ts';
import { allSingleFaults } from '../../../core/model/fault.ts';
import { separates } from '../../testing/separation-oracle.ts';
import { say, temporaryFile } from '../../testing/terminal.ts';
import type { WeakSpotsResult } from './weak-spots-result.ts';

async function find(scenario: string, ...options: string[]) {
  const name = scenario.includes('\n') ? temporaryFile('design.yaml', scenario) : scenario;
  const { status, out } = await say(['weak-spots', name, ...options, '--json']);
  const result: WeakSpotsResult = JSON.parse(out);
  const spot = (fault: string, target: string) =>
    result.spots.find((each) => each.fault === fault && each.target === target)!;
  return { status, out, spot, ...result };
}

const threeTiers = `
parts:
  users: { is: clients, rate: 20/s, arrivals: constant, calls: lb, timeout: 1s }
  lb: { is: balancer, like: nginx, calls: api }
  api:
    is: service
    count: 3
    workers: 8
    steps: [{ work: 5ms }, { call: db }, { call: ads, optional: true, timeout: 100ms }]
  ads: { is: service, work: 5ms }
  db: { is: database, connections: 10, work: 10ms }
  spare: { is: service }
`;

const pair = (users = '', api = ''): string => `
parts:
  users: { is: clients, rate: 20/s, calls: api${users} }
  api: { is: service${api} }
`;

describe('a system', () => {
  test('single points of failure come first, a hung instance is worse than a dead one, and a spare part does nothing', async () => {
    const { status, spot, spots } = await find(threeTiers, '--faults', 'crash,pause');
    expect(status).toBe(0);
    expect(
      spots
        .slice(0, 4)
        .map(({ target }) => target)
        .toSorted(),
    ).toEqual(['db', 'db', 'lb', 'lb']);
    expect(spots[3]!.failedShare).toBeGreaterThan(0.8);
    expect(spot('crash', 'api-1')).toMatchObject({ failedShare: 0, alike: ['api-2', 'api-3'] });
    expect(spot('pause', 'api-1').failedShare).toBeGreaterThan(0.25);
    expect(spot('pause', 'ads').failedShare).toBe(0);
    expect(spot('pause', 'ads').addedDelayMs).toBeGreaterThan(50);
    expect(spot('crash', 'spare')).toMatchObject({ failedShare: 0, addedDelayMs: 0, recoversAfterMs: 0 });
    expect(spots.map(({ target }) => target)).not.toContain('users');
  });

  test('the events line of each row makes the same run', async () => {
    const design = pair(', timeout: 400ms, requests: 70', ', steps: [{ work: { p50: 20ms, p99: 60ms } }]');
    const { spots, baseline } = await find(design, '--for', '2500ms');
    const text = (await say(['weak-spots', temporaryFile('design.yaml', design), '--for', '2500ms', '--verbose'])).out;
    expect(spots).toHaveLength(4);
    for (const { events, failedShare, recoversAfterMs, untilMs, outageMs } of spots) {
      const file = temporaryFile('again.yaml', `${design}${events}\n`);
      const { headline, outages } = JSON.parse((await say(['run', file, '--until', `${untilMs}ms`, '--json'])).out);
      expect(text).toContain(`${events}  # --seed 1 --until ${untilMs / 1000}s`);
      expect((outages.at(-1).to - outages[0].from) / 1e6).toBeCloseTo(outageMs);
      expect(Math.max(0, outages.at(-1).to / 1e6 - baseline.fromMs - 2500)).toBeCloseTo(recoversAfterMs!);
      // Requests from just before and after the failure fail too.
      expect(headline.failed).toBeGreaterThanOrEqual(Math.round(failedShare * baseline.offered));
      expect(failedShare * baseline.offered).toBeGreaterThan(0.6 * headline.failed);
    }
  });

  test('a request that is answered after its deadline counts, and one that times out counts once', async () => {
    // Of evenly spaced requests, those of the first four of five seconds wait longer than the deadline of 1 s.
    const quick = ', work: 1ms';
    for (const timeout of ['10s', '3s']) {
      const { spot } = await find(pair(`, arrivals: constant, timeout: ${timeout}`, quick), '--faults', 'pause');
      expect(spot('pause', 'api').failedShare).toBeCloseTo(0.8, 1);
    }
  });

  test('a metastable system does not recover from a slow service', async () => {
    const { spot, baseline } = await find('system-metastable', '--faults', 'slow,crash');
    expect(spot('slow', 'api').recoversAfterMs).toBeNull();
    expect(spot('crash', 'api').recoversAfterMs).toBeLessThan(1000);
    expect(baseline).toMatchObject({ eventsLeftOut: 2, isLoadExtended: true });
  });

  test('an instance with another share of the load is tried by itself', async () => {
    const weighted = `
parts:
  users: { is: clients, rate: 50/s, calls: lb }
  lb: { is: balancer, policy: smooth-wrr, weights: [1, 1, 8], calls: api }
  api: { is: service, count: 3 }`;
    const { spot } = await find(weighted, '--faults', 'crash', '--for', '1s');
    expect([spot('crash', 'api-1').alike, spot('crash', 'api-3').alike]).toEqual([['api-2'], []]);
  });

  test('the status is 1 if a single failure breaks an expectation', async () => {
    const expected = ['--expect', 'reliability>=99%'];
    const [broken, kept] = [
      await find(pair(), '--faults', 'crash', ...expected),
      await find(pair(), '--faults', 'slow', ...expected),
    ];
    expect([broken.status, broken.spots[0]!.missed]).toEqual([1, ['reliability>=99%']]);
    expect(kept.status).toBe(0);
  });

  test('the shards of several seeds merge into the result of the whole', async () => {
    const options = ['--seeds', '1..2', '--for', '1s'];
    const files = [];
    for (const shard of ['1/2', '2/2']) {
      files.push(temporaryFile('shard.json', (await find(pair(), ...options, '--shard', shard)).out));
    }
    const merged = JSON.parse((await say(['weak-spots', '--merge', ...files, '--json'])).out);
    expect(merged).toMatchObject({ tried: 8, total: 8, spots: (await find(pair(), ...options)).spots });
  });
});

test.each([
  ['dead', `${pair()}events: [{ at: 0s, crash: api }]`, 'It stalls at api'],
  ['cut off', `${pair()}events: [{ at: 0s, cut: [users, api] }]`, 'It stalls at users-api'],
  ['overloaded', pair('', ', workers: 1, work: 70ms'), 'It falls behind at api'],
])('a run that is %s without any failure is not ranked', async (_state, design, sentence) => {
  const { status, out } = await say(['weak-spots', temporaryFile('design.yaml', design)]);
  expect([status, out]).toEqual([1, `${sentence} without any failure, so failures cannot be ranked.\n`]);
});

test.each([1, 2, 3, 4])('in random network %i, just the bridges and cut vertices stop the probes', async (seed) => {
  let state = seed;
  const below = (limit: number): number => (state = (state * 48_271) % 2_147_483_647) % limit;
  const tree = Array.from({ length: 7 }, (_link, at) => [Math.max(0, at - below(2)), at + 1]);
  const chords = Array.from({ length: 2 }, () => below(6)).map((from) => [from, from + 2]);
  const ids = new Set([...tree, ...chords].map(([a, b]) => `r${a}-r${b}`));
  const links = [...ids].map((id) => id.split('-') as [string, string]);
  const network = `links: { shape: none, pairs: ${JSON.stringify(links)} }
run: { link-state: {}, probe: { from: r0, to: r7, interval: 100ms } }`;
  const { spots } = await find(network, '--faults', 'crash,cut');
  expect(spots).toHaveLength(6 + links.length);
  const stopping = spots.filter(({ target }) => separates(links, target, 'r0', 'r7'));
  expect(stopping.length).toBeGreaterThan(0);
  for (const spot of spots) expect(spot.failedShare).toBeCloseTo(stopping.includes(spot) ? 1 : 0, 1);
});

test('in a Raft cluster the leader is tried beside one follower, and a region with the majority stops it', async () => {
  const { spots } = await find('regions: { eu: 3, us: 2 }\nrun: raft', '--faults', 'crash');
  expect(spots[0]).toMatchObject({ kind: 'region', target: 'eu' });
  expect(spots[0]!.failedShare).toBeCloseTo(1);
  const leader = spots.find(({ kind }) => kind === 'leader')!;
  expect(leader.outageMs).toBeGreaterThan(100);
  expect(leader.outageMs).toBeLessThan(1000);
  expect(spots.filter(({ kind }) => kind === 'node').map(({ outageMs }) => outageMs)).toEqual([0, 0]);
});

test('a lone broker is a weak spot, and its producer is not tried', async () => {
  const { spots } = await find('broker-session', '--faults', 'crash');
  expect(spots).toHaveLength(2);
  expect(spots[0]!.failedShare).toBeGreaterThan(0.5);
});

test.each([
  [['paxos-count'], 'it does one job and ends'],
  [['raft-election', '--faults', 'slow'], 'Nothing in this scenario can fail in these ways: slow'],
  [['raft-election', '--faults', 'fire'], 'there are: crash, pause, slow, cut'],
  [['raft-election', '--for', '5'], 'a time from 100ms to 300s is expected'],
])('%j is refused in one sentence', async (args, sentence) => {
  const { status, out, error } = await say(['weak-spots', ...args]);
  expect([status, out, error.split('\n').length]).toEqual([2, '', 2]);
  expect(error).toContain(sentence);
});

test('the balancer that stands for a Kubernetes Service is no weak spot', async () => {
  const imported = `${threeTiers}imported: { from: Kubernetes, selectors: [lb] }`;
  const { spot } = await find(imported, '--faults', 'crash');
  expect([spot('crash', 'lb'), spot('crash', 'db')]).toEqual([undefined, expect.any(Object)]);
});

test('the list names the faults that were tried, and the option that matches the page', async () => {
  const { out } = await say(['weak-spots', temporaryFile('design.yaml', pair())]);
  expect(out).toContain('Faults tried: crash, pause, slow, cut. The page uses --faults all.');
});

const inTwoZones = `
parts:
  users: { is: clients, rate: 10/s, calls: lb }
  lb: { is: balancer, calls: orders, retries: 1 }
  orders: { is: service, count: 2, region: [a, b], publishes: mq/o }
  mq: { is: rabbitmq, brokers: 3, region: [a, b], default_queue_type: quorum }
  mailer: { is: service, count: 2, region: [a, b], consumes: mq/o }
`;

test('a lost zone has the brokers’ majority as its reason, and the brokers alone do the harm', async () => {
  const { spot, spots } = await find(inTwoZones, '--faults', 'crash');
  const { cause, alone } = spot('crash', 'a');
  expect(cause!.statements![0]).toMatchObject({ kind: 'no-majority', part: 'mq' });
  expect(alone!.map(({ target, harmed }) => [target, harmed > 0])).toEqual([
    ['mq', true],
    ['orders', false],
    ['mailer', false],
  ]);
  expect(spots.filter((each) => each.alone && each.kind !== 'region')).toEqual([]);
});

test('the table has a row for each part', async () => {
  const { out } = await say(['weak-spots', temporaryFile('design.yaml', inTwoZones), '--faults', 'crash']);
  expect(out).toMatchInlineSnapshot(`
    "When region b is lost, 100% of messages to mailer are dropped.

    failure           harms   how much   how long  condition
    region b is lost  mailer  100% lost  5.1 s     Publishers do not keep messages to send them to mq again
                                                   Each part alone harms: mq 48, others 0
    mq-2 (b) crashes  mailer  100% lost  5 s       Publishers do not keep messages to send them to mq again
    lb crashes        users   100% fail  5 s       lb has no other instance
    region a is lost  mailer  96% late   5.6 s     mq: 1 of 3 brokers is up, and 2 are needed
                                                   Each part alone harms: mq 46, others 0

    Without a row: 5 without a clear difference.
    --verbose lists every failure, with its whole reason and the line that repeats it.
    Faults tried: crash. The page uses --faults all.
    Each failure begins at 3 s and is repaired after 5 s. Of equal instances and links, one is tried.
    "
  `);
});

test('long names are wrapped to 120 columns, and Markdown has the same rows', async () => {
  const name = 'payment-authorisation-gateway-for-the-european-storefront';
  const file = temporaryFile('design.yaml', pair().replaceAll('api', name));
  const ask = async (...options: string[]) => (await say(['weak-spots', file, '--faults', 'pause', ...options])).out;
  const lines = (await ask()).split('\n');
  expect(Math.max(...lines.map(({ length }) => length))).toBeLessThanOrEqual(120);
  expect(await ask('--format', 'markdown')).toMatch(new RegExp(`^\\| ${name} hangs +\\| users +\\| \\d+% late `, 'm'));
});

test('all faults include the partition of a region', async () => {
  const design = `${pair('', ', calls: db')}  db: { is: database, region: far }`;
  const { spots } = await find(design, '--faults', 'all', '--for', '1s');
  expect(new Set(spots.map(({ fault }) => fault))).toEqual(new Set(allSingleFaults));
});

test('no fault hits a control plane or its links, which the file does not have', async () => {
  const { status, spots } = await find(pair('', ', restartBackOff: 1s'), '--for', '2s');
  expect([status, new Set(spots.map(({ target }) => target))]).toEqual([0, new Set(['api', 'users-api'])]);
});

describe('a share that a failure meets on too few requests', () => {
  const CRASH = ['--faults', 'crash'];
  /** With one instance down, a retry cannot mend an error. */
  const twins = (errors: string, share = '99.9%'): string =>
    `${pair(', timeout: 1s, retries: 1', `, count: 2, work: 10ms, errors: ${errors}`)}expect: [reliability >= ${share}]\nuntil: 10s`;

  test('is judged with further seeds, also in shards, unless the seeds are given', async () => {
    const alone = await find(twins('0.5%'), ...CRASH, '--seeds', '1');
    expect(alone).toMatchObject({ status: 0, spots: [{ shares: [{ value: 1, needed: 3000, seeds: 1 }] }] });
    const shards = [
      await find(twins('0.5%'), ...CRASH, '--shard', '1/2'),
      await find(twins('0.5%'), ...CRASH, '--shard', '2/2'),
    ];
    const [{ shares, missed, findings }] = shards[0]!.spots as [Spot];
    expect([missed, findings]).toEqual([['reliability >= 99.9%'], alone.spots[0]!.findings]);
    expect(shares![0]!.count).toBeGreaterThanOrEqual(3000);
    expect(shares![0]!.value).toBeCloseTo(0.995, 2);
    const files = shards.map(({ out }) => temporaryFile('shard.json', out));
    const { status, out } = await say(['weak-spots', '--merge', ...files]);
    expect(status).toBe(1);
    expect(out).toMatchInlineSnapshot(`
      "When api-1 crashes, requests take 18 ms on average instead of 10 ms.

      failure        harms  how much       how long   condition
      api-1 crashes  users  10 ms → 18 ms  no outage  api: callers still send to api-1, which cannot answer

      It misses reliability >= 99.9% (on time during the failure: 99.58% of 3096 requests in 31 seeds) in 1 of 1 failures,
      such as when api-1 crashes.
      --verbose lists every failure, with its whole reason and the line that repeats it.
      Faults tried: crash. The page uses --faults all.
      Each failure begins at 3 s and is repaired after 5 s. Of equal instances and links, one is tried. Each failure was
      judged on at least 3096 requests; reliability >= 99.9% takes 3000.
      "
    `);
  });

  test('passes on enough requests', async () => {
    const { status, spots } = await find(twins('0%', '99%'), ...CRASH);
    expect([status, spots[0]!.shares![0]!.count >= 300]).toEqual([0, true]);
  });

  test('gets no further seeds in a search that fails anyway', async () => {
    const { status, spots } = await find(twins('0%'), ...CRASH, '--expect', 'delayP50Ms<1');
    expect([status, spots[0]!.shares![0]!.seeds]).toEqual([1, 1]);
  });
});

test('the verdict says so if most requests fail and only their delay is expected', async () => {
  const file = temporaryFile('design.yaml', `${pair()}expect: [delayP50Ms < 500]\nuntil: 3s`);
  const { status, out } = await say(['weak-spots', file, '--faults', 'crash']);
  expect([status, out.split('\n\n')[0]]).toMatchInlineSnapshot(`
    [
      0,
      "When api crashes, 100% of requests fail. The expectations are only about delay or throughput, and do not cover failures.",
    ]
  `);
});

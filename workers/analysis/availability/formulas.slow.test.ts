// Each expected figure is worked out by hand. A month has 43,200 minutes.
import { describe, expect, test, vi } from 'vitest';
import { localRunner } from '../../dev/testing/availability.ts';
import { readYaml } from '../../dev/testing/short-run.ts';
import { judgeGoals } from './report/estimate.ts';
import { AvailabilitySearch, type Runner } from './report/search.ts';

const MONTH = 43_200;
/** Down for a twelfth of the time. */
const [OFTEN, DOWN] = ['every: 1d, for: 2h', 1 / 12];
/** With a crash of each instance a day: each loses its share for 2.5 s, until the third health check has failed. */
const DETECTIONS = (30 * 2.5) / 60;
const MONTHLY = 'every: 30d, for: 1h';

const design = (parts: readonly string[], failures: readonly string[], users = 'rate: 20/s') => `parts:
  users: { is: clients, calls: ${parts[0]!.split(':')[0]}, timeout: 1s, ${users} }
  ${parts.join('\n  ')}
failures: [${failures.map((failure) => `{ ${failure} }`).join(', ')}]
`;

const API = 'api: { is: service }';
const CACHED_FOR_A_DAY = ['redis: { is: cache, calls: db, keys: 20, ttl: 86400s }', 'db: { is: database }'];
/** In a panic, the balancer would send to dead instances once most are dead. */
const balanced = (count: number) => [
  'lb: { is: balancer, calls: api, panicThreshold: 0 }',
  `api: { is: service, count: ${count} }`,
];

const search = new AvailabilitySearch(localRunner);
const measure = (file: string) => search.measure(readYaml(file));

/** Empty if the estimate is near the formula's minutes, its interval holds them, and nothing is left open. */
async function listMisses(file: string, minutes: number, { tolerance = 0.03, group = '' } = {}) {
  const { groups, gaps } = await measure(file);
  const { badMinutesPerMonth: estimated, low, high } = groups.find((each) => each.group.name === group)!;
  const [fewest, most] = [MONTH * (1 - high), MONTH * (1 - low)];
  return [
    ...gaps,
    ...(Math.abs(estimated - minutes) <= tolerance * minutes ? [] : [{ minutes, estimated }]),
    ...(fewest <= minutes && minutes <= most ? [] : [{ minutes, fewest, most }]),
  ];
}

describe('the formulas of reliability', () => {
  test('one instance costs the time that it is down, and misses 99.9% with an hour a month', async () => {
    const file = design([API], [`crash: api, ${MONTHLY}`]);
    expect(await listMisses(file, 60)).toEqual([]);
    const verdicts = judgeGoals(await measure(file), ['availability >= 99.9%', 'availability >= 99.8%']);
    expect(verdicts.map(({ met }) => met)).toEqual([false, true]);
  });

  test('parts in series multiply their availabilities', async () => {
    const parts = ['api: { is: service, calls: db }', 'db: { is: database }'];
    const file = design(parts, [`crash: api, ${OFTEN}`, 'crash: db, every: 1d, for: 6h']);
    expect(await listMisses(file, MONTH * (1 - (1 - DOWN) * 0.75), { tolerance: 0.01 })).toEqual([]);
  });

  test.each([2, 3])('%i instances in parallel multiply their times down', async (count) => {
    const file = design(balanced(count), [`crash: api, ${OFTEN}`]);
    expect(await listMisses(file, MONTH * DOWN ** count + DETECTIONS)).toEqual([]);
  });

  test('two stacks in parallel fail when any part of each is down', async () => {
    const parts = [
      'lb: { is: balancer, calls: [east, west], retries: 1, retryBudget: 100% }',
      ...['east', 'west'].flatMap((name) => [
        `${name}: { is: service, calls: ${name}db }`,
        `${name}db: { is: database }`,
      ]),
    ];
    const { groups } = await measure(design(parts, ['crash: [east, west, eastdb, westdb], every: 1d, for: 15min']));
    expect(groups[0]!.badMinutesPerMonth / (MONTH * (1 - (95 / 96) ** 2) ** 2)).toBeCloseTo(1, 1);
  });

  test('a quorum needs two of three', async () => {
    const parts = [
      'api: { is: service, calls: store }',
      'store: { is: raft, heartbeatInterval: 500ms, electionTimeoutMin: 1s, electionTimeoutMax: 2s }',
    ];
    const file = design(parts, [`crash: store, ${OFTEN}`], 'rate: 10/s, writes: 100%');
    expect(await listMisses(file, MONTH * (3 * DOWN ** 2 * (1 - DOWN) + DOWN ** 3))).toEqual([]);
  });

  test('two regions fail together only by chance', async () => {
    const parts = ['lb: { is: balancer, calls: api, region: edge }', 'api: { is: service, count: 2, region: [a, b] }'];
    const file = design(parts, [`crash: [a, b], ${OFTEN}`], 'rate: 20/s, region: edge');
    expect(await listMisses(file, MONTH * DOWN ** 2 + DETECTIONS)).toEqual([]);
  });

  test('the errors of the healthy run count', async () => {
    const file = design(['api: { is: service, errors: 1% }'], [`crash: api, ${MONTHLY}`]);
    expect(await listMisses(file, MONTH * (1 - 0.99 * (1 - 60 / MONTH)), { tolerance: 0.15 })).toEqual([]);
  });

  test('requests that come in bursts cost no more than the time down', async () => {
    expect(await listMisses(design([API], [`crash: api, ${MONTHLY}`], 'rate: 20/s, arrivals: bursty'), 60)).toEqual([]);
  });
});

describe('reactions', () => {
  test('a failover costs its own time, however long the primary is down', async () => {
    const parts = ['api: { is: service, calls: db, timeout: 500ms }', 'db: { is: database, count: 2, failover: 30s }'];
    const file = design(parts, ['crash: db, every: 1d, for: 5min']);
    expect(await listMisses(file, (30 * 30) / 60 + MONTH * (5 / 1440) ** 2, { tolerance: 0.1 })).toEqual([]);
  });

  test('a deploy costs the time that its only instance is down', async () => {
    const file = design([API], ['rolling-restart: api, down: 20s, every: 1d']);
    expect(await listMisses(file, (30 * 20) / 60, { tolerance: 0.1 })).toEqual([]);
  });

  test('a consumer at half its capacity is late for as long again, and its clients notice nothing', async () => {
    const parts = [
      'api: { is: service, publishes: mq/mails }',
      'mq: { is: rabbitmq, prefetch: 10 }',
      'mailer: { is: service, consumes: mq/mails, workers: 1, work: 50ms, distribution: constant }',
    ];
    const file = design(parts, [`crash: mailer, ${MONTHLY}`], 'rate: 10/s, arrivals: constant');
    expect(await listMisses(file, 120, { tolerance: 0.05, group: 'mailer' })).toEqual([]);
    expect((await measure(file)).groups[0]!.badMinutesPerMonth).toBe(0);
  });

  test('a cache hides a dead database until its entries have expired', async () => {
    const parts = ['redis: { is: cache, calls: db, keys: 200, ttl: 10min }', 'db: { is: database }'];
    expect(await listMisses(design(parts, [`crash: db, ${MONTHLY}`]), 60 - 10 / 2)).toEqual([]);
  });

  // At 102% the wait grows by a second in fifty, and reaches the timeout after 500 s.
  test('a survivor that is slightly overloaded fails in the end', async () => {
    const file = `parts:
  users: { is: clients, rate: 20/s, arrivals: constant, calls: lb, timeout: 10s }
  lb: { is: balancer, calls: api, healthCheck: tcp }
  api: { is: service, count: 2, workers: 1, work: 51ms, distribution: constant }
overdueAfter: 10s
failures: [{ crash: api, ${MONTHLY} }]`;
    expect(await listMisses(file, 2 * (60 - 500 / 60), { tolerance: 0.05 })).toEqual([]);
  });
});

test.each([
  [
    'a storm of retries that outlasts its cause',
    'no-recovery',
    design(
      ['api: { is: service, workers: 1, work: 30ms, distribution: constant }'],
      ['pause: api, every: 30d, for: 10s'],
      'rate: 20/s, retries: 3',
    ),
  ],
  [
    'entries that expire after the trial',
    'unreached',
    design(CACHED_FOR_A_DAY, ['crash: db, every: 30d, for: 2d'], 'rate: 100/s'),
  ],
  [
    'entries of which only some expire',
    'unreached',
    design(CACHED_FOR_A_DAY, ['crash: db, every: 30d, for: 12h'], 'rate: 100/s'),
  ],
])('%s: the few minutes that were watched pass no goal', async (_title, kind, file) => {
  const result = await measure(file);
  expect(result.gaps).toMatchObject([{ kind, failures: [0] }]);
  expect(result.groups[0]!.availability).toBeGreaterThan(0.999);
  expect(judgeGoals(result, ['availability >= 99.9%'])).toMatchObject([{ met: false }]);
});

test('another `every` runs no new trial', async () => {
  const sample = vi.fn<Runner['sample']>(async (...args) => localRunner.sample(...args));
  const counting = new AvailabilitySearch({ ...localRunner, sample });
  await counting.measure(readYaml(design([API], [`crash: api, ${MONTHLY}`])));
  expect(sample).toHaveBeenCalled();
  sample.mockClear();
  const { groups } = await counting.measure(readYaml(design([API], ['crash: api, every: 10d, for: 1h'])));
  expect(groups[0]!.badMinutesPerMonth).toBeCloseTo(180, 0);
  expect(sample).not.toHaveBeenCalled();
});

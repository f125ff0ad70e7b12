// The oracle knows nothing of charges: it repairs and enlarges one place at a time, and looks at what the users get.
import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { isSample } from '../../../dev/testing/scenarios.ts';
import { runYaml } from '../../testing/system-yaml.ts';

const NAMES = ['a', 'b', 'c', 'd'] as const;
const FAULTS = ['crash', 'pause', 'slow', 'errors', 'small', 'slow link', 'cut'] as const;

const systems = fc.record({
  seed: fc.integer({ min: 1, max: 1000 }),
  /** For each service after the first, which of the earlier ones calls it. */
  callers: fc.tuple(fc.constant(0), fc.nat(1), fc.nat(2)),
  styles: fc.array(
    fc.constantFrom(
      {},
      { blocking: true },
      { pool: 4 },
      { retries: 1, timeout: '300ms' },
      { blocking: true, queueLimit: 3 },
    ),
    { minLength: 4, maxLength: 4 },
  ),
  hasBalancer: fc.boolean(),
  fault: fc.constantFrom(...FAULTS),
  at: fc.integer({ min: 1, max: 3 }),
  isOver: fc.boolean(),
  /** A lesser evil elsewhere. */
  decoy: fc.constantFrom({ crash: 'ads' }, { pause: 'ads' }, { configure: 'a', set: { errors: '1%' } }),
});
type System = typeof systems extends fc.Arbitrary<infer Value> ? Value : never;

const linkTo = ({ callers }: System, at: number): string[] => [NAMES[callers[at - 1]!]!, NAMES[at]!];

function listEvents(system: System): readonly (readonly [place: string, event: object])[] {
  const [part, link] = [NAMES[system.at]!, linkTo(system, system.at)];
  const [begin, end] = {
    crash: [{ crash: part }, { restart: part }],
    pause: [{ pause: part }, { resume: part }],
    slow: [{ configure: part, set: { work: '2s' } }],
    errors: [{ configure: part, set: { errors: '40%' } }],
    small: [{ configure: part, set: { workers: 1, work: '80ms' } }],
    'slow link': [{ 'set-link': link, latency: '700ms' }],
    cut: [{ cut: link }, { restore: link }],
  }[system.fault];
  const place = ['slow link', 'cut'].includes(system.fault) ? link.join('-') : part;
  return [
    ['configure' in system.decoy ? 'a' : 'ads', { at: '1s', ...system.decoy }],
    [place, { at: '2s', ...begin }],
    ...(end && system.isOver ? [[place, { at: '4s', ...end }] as const] : []),
  ];
}

function run(system: System, helped?: string) {
  const { seed, callers, styles, hasBalancer } = system;
  const services = NAMES.map((name, at) => {
    const calls = NAMES.filter((_callee, other) => callers[other - 1] === at);
    const steps = [
      { work: '5ms' },
      { call: 'ads', optional: true, timeout: '50ms' },
      ...calls.map((call) => ({ call })),
    ];
    const own = {
      ...(at === 0 ? { steps } : { work: '5ms' }),
      ...(calls.length > 0 && { ...styles[at], ...(at > 0 && { calls }) }),
    };
    const larger = name === helped && { workers: 64, ...('pool' in own && { pool: 64 }) };
    return [name, { is: 'service', workers: 8, ...own, ...larger }];
  });
  const parts = {
    users: { is: 'clients', rate: '20/s', timeout: '1s', calls: hasBalancer ? 'lb' : 'a' },
    ...(hasBalancer && { lb: { is: 'balancer', calls: 'a' } }),
    ...Object.fromEntries(services),
    ads: { is: 'service' },
  };
  const events = listEvents(system).flatMap(([place, event]) => (place === helped ? [] : [event]));
  return runYaml(JSON.stringify({ parts, events, seed, until: '6s' }));
}

/** The place at which most requests failed, or without failures the one for which they waited longest. */
function worstOf({ places }: ReturnType<typeof runYaml>): string {
  return places.toSorted((a, b) => b.failed - a.failed || b.waited - a.waited)[0]!.name;
}

/** The sample has the first system with each fault. */
const tested = (drawn: readonly System[]): System[] =>
  drawn.filter((system) => !isSample || system === drawn.find(({ fault }) => fault === system.fault));

test.each(tested(fc.sample(systems, { seed: 1, numRuns: 14 })))(
  'helping the place with most failures does most: $fault at service $at',
  (system) => {
    const harmWithHelp = (place: string): number => {
      const { failed, overdue } = run(system, place).headline;
      return failed + overdue;
    };
    const named = worstOf(run(system));
    const others = [...NAMES, 'ads', linkTo(system, system.at).join('-')].filter((place) => place !== named);
    expect(harmWithHelp(named)).toBeLessThan(Math.min(...others.map(harmWithHelp)));
  },
);

test.each(tested(fc.sample(systems, { seed: 2, numRuns: 24, unbiased: true })))(
  'most requests fail at the injected fault: $fault at service $at',
  (system) => {
    const [name] = listEvents(system)[1]!;
    expect(worstOf(run(system))).toBe(name);
  },
);

test('errors and a queue are both counted, and the queue is the bottleneck', () => {
  const { places, limit, headline } = runYaml(`parts:
  users: { is: clients, rate: 90/s, calls: api }
  api: { is: service, workers: 100, steps: [auth, db] }
  auth: { is: service, work: 1ms, errors: 2% }
  db: { is: service, workers: 1, work: 10ms }
until: 15s`);
  expect(places.filter(({ failed }) => failed > 0)).toMatchObject([{ name: 'auth', failed: headline.failed }]);
  expect([places.toSorted((a, b) => b.waited - a.waited)[0]!.name, limit?.name]).toEqual(['db', 'db']);
});

test('no time is counted at the sound link that late answers cross', () => {
  const { places } = runYaml(`parts:
  users: { is: clients, rate: 5/s, calls: api }
  api: { is: service, workers: 1, distribution: constant, work: 204ms }
until: 10s`);
  expect(places.map(({ name }) => name)).toEqual(['api']);
});

describe('the bottleneck', () => {
  const find = (parts: string, events = '', until = '8s') =>
    runYaml(
      `{ parts: { users: { is: clients, rate: 40/s, timeout: 1s, calls: api }, ${parts} }, events: [${events}], until: ${until} }`,
    ).limit;

  test('is a part whose queue does no harm yet', () => {
    const parts = 'users: { is: clients, rate: 80/s, calls: api }, api: { is: service, workers: 1, work: 10ms }';
    expect(runYaml(`parts: { ${parts} }`)).toMatchObject({ limit: { name: 'api' } });
  });

  test('is the shard that stands out, behind blocked workers', () => {
    const parts = 'api: { is: service, blocking: true, calls: db }, db: { is: database, shards: 2, workers: 2 }';
    expect(find(parts, '{ at: 100ms, configure: db-1, set: { work: 300ms } }')).toMatchObject({
      name: 'db',
      instance: 'db-1',
    });
  });

  test('is a consumer that its calls keep busy, before any message is late', () => {
    const parts = `api: { is: service, work: 72ms, publishes: bus }, bus: rabbitmq,
      worker: { is: service, work: 1ms, consumes: bus, calls: db }, db: { is: database, work: 90ms }`;
    expect(find(parts, '')).toMatchObject({ name: 'worker', reason: 'busy' });
  });

  test('is the database behind a cache that misses', () => {
    const parts = `api: { is: cache, keys: 1, ttl: 1s, coalescing: false, calls: db }, db: { is: database, connections: 2 }`;
    expect(find(parts, '{ at: 2s, configure: db, set: { work: 5s } }')).toMatchObject({ name: 'db' });
  });

  test('is a callee that nobody waits for, if it falls behind', () => {
    const parts = 'api: { is: service, async: true, calls: mail }, mail: { is: service, workers: 1, work: 100ms }';
    expect(find(parts)).toMatchObject({ name: 'mail', reason: 'waiting' });
  });

  test('is not a dead optional part, nor long work with workers to spare', () => {
    const parts =
      'api: { is: service, workers: 99, steps: [{ work: 100ms }, { call: ads, optional: true }] }, ads: service';
    expect(find(parts, '{ at: 1s, crash: ads }')).toBeNull();
  });
});

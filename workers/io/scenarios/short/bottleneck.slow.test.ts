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

/** The sample has the first system with each fault. */
const tested = (drawn: readonly System[]): System[] =>
  drawn.filter((system) => !isSample || system === drawn.find(({ fault }) => fault === system.fault));

test.each(tested(fc.sample(systems, { seed: 1, numRuns: 14 })))(
  'helping the named place does most: $fault at service $at',
  (system) => {
    const harmWithHelp = (place: string): number => {
      const { failed, overdue } = run(system, place).headline;
      return failed + overdue;
    };
    const named = run(system).cause!.name;
    const others = [...NAMES, 'ads', linkTo(system, system.at).join('-')].filter((place) => place !== named);
    expect(harmWithHelp(named)).toBeLessThan(Math.min(...others.map(harmWithHelp)));
  },
);

const MET = {
  crash: /down/,
  pause: /paused/,
  slow: /slow/,
  errors: /erring/,
  small: /waiting|refusing|slow/,
  'slow link': /slow/,
  cut: /unreachable|slow/,
};

test.each(tested(fc.sample(systems, { seed: 2, numRuns: 24, unbiased: true })))(
  'the cause is the injected fault: $fault at service $at',
  (system) => {
    const [name] = listEvents(system)[1]!;
    expect(run(system).cause).toMatchObject({ name, reason: expect.stringMatching(MET[system.fault]) });
  },
);

describe('a fault is the cause, and not the queue that it leaves', () => {
  const causeOf = (timeout: string, parts: string, event: string, until = '14s') =>
    runYaml(`{ parts: { users: { is: clients, rate: 40/s, timeout: ${timeout}, calls: api }, ${parts} },
      events: [{ at: 3s, ${event} }], until: ${until} }`).cause;

  test('if more requests fail in that queue', () => {
    const parts = 'api: { is: service, workers: 500, pool: 5, calls: db }, db: { is: service, workers: 1, work: 12ms }';
    expect(causeOf('1s', parts, 'pause: db, for: 3s')).toMatchObject({ name: 'db', reason: 'was-paused' });
  });

  test('if requests are only late', () => {
    const parts = 'api: { is: balancer, calls: web }, web: { is: service, workers: 1, work: 18ms }';
    expect(causeOf('30s', parts, 'pause: api, for: 3s')).toMatchObject({ name: 'api', reason: 'was-paused' });
  });

  test('while a consumer is still catching up', () => {
    const parts =
      'api: { is: service, publishes: bus }, bus: mqtt, worker: { is: service, workers: 1, work: 12ms, consumes: bus }';
    expect(causeOf('1s', parts, 'pause: bus, for: 5s', '10s')).toMatchObject({ name: 'bus', reason: 'was-paused' });
  });
});

describe('an overloaded part is named with the instance that it lacks', () => {
  const causeOf = (event: string) =>
    runYaml(`
      parts:
        users: { is: clients, rate: 120/s, timeout: 5s, calls: lb }
        lb: { is: balancer, like: haproxy, healthInterval: 100ms, calls: api }
        api: { is: service, count: 2, workers: 2, work: 25ms }
      events: [{ at: 2s, ${event} }]
      until: 20s`).cause;

  test.each([
    ['crash: api-1', { name: 'api-1', reason: 'down' }],
    ['cut: [lb, api-1]', { name: 'lb-api-1', reason: 'unreachable' }],
  ])('after %s', (event, missing) => {
    expect(causeOf(event)).toMatchObject({ name: 'api', missing });
  });

  test('but not one that it loses after the overload has begun', () => {
    const cause = causeOf('configure: users, set: { rate: 300/s } }, { at: 19s, crash: api-1');
    expect([cause?.name, cause?.missing]).toEqual(['api', undefined]);
  });

  test('but not a database’s idle replica', () => {
    const { cause } = runYaml(`
      parts:
        users: { is: clients, rate: [{ at: 0s, rate: 10/s }, { at: 10s, rate: 200/s }], timeout: 1s, calls: db }
        db: { is: database, count: 3, connections: 2, work: 25ms }
      events: [{ at: 1s, crash: db-3 }]
      until: 10s`);
    expect([cause?.name, cause?.missing]).toEqual(['db', undefined]);
  });

  test('but not once that is back', () => {
    const cause = causeOf('crash: api-1, for: 17s');
    expect([cause?.name, cause?.missing]).toEqual(['api', undefined]);
  });
});

describe('an overload is the cause, and not a short fault at its beginning', () => {
  const rate = (at: string, perSecond: number) => `{ at: ${at}, configure: users, set: { rate: ${perSecond}/s } }`;
  const causeOf = (parts: string, events: readonly string[]) =>
    runYaml(`{ parts: { users: { is: clients, rate: 30/s, timeout: 1s, calls: api }, ${parts} },
      events: [${events.join()}], until: 12s }`).cause;
  const calling = 'api: { is: service, workers: 500, calls: db }, db: { is: service, workers: 1, work: 12ms }';

  test.each([
    ['after', [rate('3s', 200), '{ at: 3500ms, crash: api, for: 300ms }']],
    ['before', ['{ at: 3s, pause: api, for: 1200ms }', rate('4s', 200), rate('5s', 30)]],
  ])('a fault just %s a surge', (_when, events) => {
    expect(causeOf(calling, events)).toMatchObject({ name: 'db', reason: 'waiting' });
  });

  test('a consumer’s pause before a surge that it is still working off', () => {
    const parts =
      'api: { is: service, publishes: bus }, bus: rabbitmq, worker: { is: service, workers: 1, work: 20ms, consumes: bus }';
    const events = ['{ at: 3s, pause: worker, for: 1500ms }', rate('5s', 150), rate('9s', 20)];
    expect(causeOf(parts, events)).toMatchObject({ name: 'worker', reason: 'waiting' });
  });
});

test('a request that a balancer will try again waits for its dead server, and not on a link', () => {
  const { cause } = runYaml(`
    parts:
      users: { is: clients, rate: 30/s, timeout: 3s, calls: lb }
      lb: { is: balancer, like: haproxy, calls: api }
      api: { is: service, count: 2 }
    events: [{ at: 2s, crash: api-2 }]
    until: 8s`);
  expect(cause).toMatchObject({ instance: 'api-2', reason: 'down' });
});

test('an answer that is under way at its timeout is not charged to its healthy link', () => {
  const { kernel, report } = runYaml(`
    parts:
      users: { is: clients, rate: 40/s, timeout: 3s, calls: api }
      api: { is: service, count: 2, workers: 4, timeout: 500ms, steps: [{ work: 5ms }, db, { publish: mq }] }
      db: { is: database, workers: 4, work: 4ms }
      mq: rabbitmq
      worker: { is: service, count: 2, work: 3ms, consumes: mq }
    events: [{ at: 6s, pause: api, for: 8s }]
    until: 22s`);
  const { cause, otherCauses } = kernel.folds.system(kernel.world, 'whole', report)!;
  expect([cause!, ...otherCauses].map(({ name }) => name)).toEqual(['api', 'db']);
});

describe('the cause of harm behind the clients', () => {
  const causeOf = (parts: string, events: string) =>
    runYaml(`{ parts: { users: { is: clients, rate: 20/s, calls: api }, ${parts} }, events: [${events}], until: 16s }`)
      .cause;
  const consuming = (broker: string, work = '10ms') => `api: { is: service, publishes: bus }, bus: ${broker},
    worker: { is: service, workers: 1, work: ${work}, consumes: bus }`;
  const faults = [
    ['crash: worker', 'restart: worker', 'worker'],
    ['pause: worker', 'resume: worker', 'worker'],
    ['pause: bus', 'resume: bus', 'bus'],
  ];

  test.each(['kafka', 'rabbitmq', 'mqtt'].flatMap((broker) => faults.map((fault) => [broker, ...fault])))(
    'is the fault, also after its repair: %s, %s',
    (broker, fault, repair, name) => {
      const cause = causeOf(consuming(broker), `{ at: 6s, ${fault} }, { at: 9s, ${repair} }`);
      expect(cause).toMatchObject({ name, reason: expect.stringMatching(/^was-/) });
    },
  );

  test('is an overload, and not a pause in the middle of it', () => {
    const cause = causeOf(consuming('rabbitmq', '100ms'), '{ at: 9s, pause: worker, for: 2s }');
    expect(cause).toMatchObject({ name: 'worker', reason: 'waiting' });
  });

  test('is a new overload, and not a broker that has long been replaced', () => {
    const events = '{ at: 6s, crash: bus-2 }, { at: 40s, configure: users, set: { rate: 200/s } }';
    const { cause } = runYaml(`{ parts: { users: { is: clients, rate: 20/s, calls: api }, ${consuming('kafka')} },
      events: [${events}], until: 46s }`);
    expect(cause).toMatchObject({ name: 'worker', reason: 'waiting' });
  });

  test('is an overload that is over, and not the link to a callee that nobody waits for', () => {
    const parts = `api: { is: service, steps: [{ call: audit, async: true }, { publish: bus }] }, audit: service,
      bus: rabbitmq, worker: { is: service, count: 2, workers: 1, work: 10ms, consumes: bus }`;
    const work = (at: string, time: string) => `{ at: ${at}, configure: worker, set: { work: ${time} } }`;
    const cause = causeOf(parts, `${work('7s', '300ms')}, ${work('11s', '10ms')}`);
    expect(cause).toMatchObject({ name: 'worker', reason: 'waiting' });
  });

  const reading = `api: { is: service, publishes: bus }, bus: rabbitmq,
    worker: { is: service, count: 2, work: 2ms, consumes: bus, calls: db }, db: database`;

  test.each([
    ['a harmless crash that lasts', '{ at: 1s, crash: worker-2 }'],
    ['a shorter outage', '{ at: 1s, crash: worker }, { at: 3s, restart: worker }'],
  ])('is a hung database, and not %s before it', (_title, earlier) => {
    const cause = causeOf(reading, `${earlier}, { at: 6s, pause: db, for: 6s }`);
    expect(cause).toMatchObject({ name: 'db', reason: 'was-paused' });
  });

  const calling = 'api: { is: service, steps: [{ call: audit, async: true }, db] }, audit: service, db: service';

  test('is a dead callee that nobody waits for', () => {
    expect(causeOf(calling, '{ at: 2s, crash: audit }')).toMatchObject({ name: 'audit', reason: 'down' });
  });

  test('yields to the cause of the clients’ outage, although that has fewer failures', () => {
    const events = '{ at: 2s, crash: audit }, { at: 6s, crash: db }, { at: 7s, restart: db }';
    expect(causeOf(calling, events)).toMatchObject({ name: 'db' });
  });
});

describe('the bottleneck', () => {
  const find = (parts: string, events = '', until = '8s') =>
    runYaml(
      `{ parts: { users: { is: clients, rate: 40/s, timeout: 1s, calls: api }, ${parts} }, events: [${events}], until: ${until} }`,
    ).bottleneck;

  test.each([
    ['none-ready', 'rolling-update', 'maxSurge: 0, maxUnavailable: 1'],
    ['not-ready', 'crash', 'restartBackOff: 1s'],
  ])('is a part that is %s after a %s, and not the link to it', (reason, event, settings) => {
    const parts = `api: { is: service, readyAfter: 20s, ${settings} }`;
    expect(find(parts, `{ at: 1s, ${event}: api }`, '12s')).toMatchObject({ name: 'api', reason });
  });

  test('is a limit and no cause while its queue does no harm', () => {
    const parts = 'users: { is: clients, rate: 80/s, calls: api }, api: { is: service, workers: 1, work: 10ms }';
    expect(runYaml(`parts: { ${parts} }`)).toMatchObject({ cause: null, limit: { name: 'api' } });
  });

  test('is the shard that stands out, behind blocked workers', () => {
    const parts = 'api: { is: service, blocking: true, calls: db }, db: { is: database, shards: 2, workers: 2 }';
    expect(find(parts, '{ at: 2s, configure: db-1, set: { work: 300ms } }')).toMatchObject({
      name: 'db',
      instance: 'db-1',
    });
  });

  test('is a balancer that hung, also after it has resumed', () => {
    const parts = 'api: { is: balancer, calls: web }, web: service';
    expect(find(parts, '{ at: 2s, pause: api }, { at: 5s, resume: api }')).toMatchObject({
      name: 'api',
      reason: 'was-paused',
    });
  });

  test('is what a balancer’s connections wait for, although the balancer refuses', () => {
    const parts =
      'api: { is: balancer, connectionsMax: 5, pendingMax: 1, calls: web }, web: { is: service, workers: 99 }';
    expect(find(parts, '{ at: 2s, configure: web, set: { work: 900ms } }')).toMatchObject({
      name: 'web',
      reason: 'slow',
    });
  });

  test('is a consumer that its calls keep busy, before any message is late', () => {
    const parts = `api: { is: service, work: 72ms, publishes: bus }, bus: rabbitmq,
      worker: { is: service, work: 1ms, consumes: bus, calls: db }, db: { is: database, work: 90ms }`;
    expect(find(parts, '')).toMatchObject({ name: 'worker', reason: 'busy' });
  });

  test('is what stalls the clients, although a dead consumer has a longer backlog', () => {
    const parts = `api: { is: service, publishes: bus, calls: db }, bus: rabbitmq,
      worker: { is: service, consumes: bus }, db: database`;
    expect(find(parts, '{ at: 1s, crash: worker }, { at: 6s, pause: db }')).toMatchObject({ name: 'db' });
  });

  test('is the database that holds up a consumer', () => {
    const parts = `api: { is: service, publishes: bus }, bus: { is: rabbitmq, prefetch: 2 },
      worker: { is: service, consumes: bus, calls: db }, db: database`;
    expect(find(parts, '{ at: 2s, pause: db }')).toMatchObject({ name: 'db', reason: 'paused' });
  });

  test.each([false, true])('is the database behind a cache that misses (coalescing: %s)', (coalescing) => {
    const parts = `api: { is: cache, keys: 1, ttl: 1s, coalescing: ${coalescing}, calls: db }, db: { is: database, connections: 2 }`;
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

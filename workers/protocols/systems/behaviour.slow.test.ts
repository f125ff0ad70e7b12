import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import type { Intervention } from '../../core/model/intervention.ts';
import { MILLISECOND, SECOND } from '../../core/model/time.ts';
import { runOf, systemOf, type Options, type Written } from './testing/system.ts';

const ms = MILLISECOND;
const run = (parts: Written, options: Options = {}, notes: readonly string[] = []) =>
  runOf(systemOf(parts, options), notes);
const users = (more: object) => ({ is: 'clients', rate: 20, arrivals: 'constant', requests: 40, ...more }) as const;
const fixed = (work: number, more: object = {}) =>
  ({ is: 'service', work: work * ms, distribution: 'constant', ...more }) as const;
const ideal = { ideal: true } as const;

describe('a service', () => {
  const three = (more: object): Written => ({
    users: users({ calls: ['api'] }),
    api: fixed(1, { calls: ['a', 'b'], ...more }),
    a: fixed(10),
    b: fixed(20),
  });

  test.each([
    ['one after the other', {}, 31],
    ['in parallel', { parallel: true }, 21],
    ['without waiting', { async: true }, 1],
  ])('calls others %s', (_how, settings, took) => {
    const { headline, parts } = run(three(settings), ideal);
    expect(headline.delayMeanMs).toBeCloseTo(took);
    expect(parts.map(({ done }) => done)).toEqual([40, 40, 40]);
  });

  test('keeps a worker during its calls only if it blocks', () => {
    const busy = (blocking: boolean) =>
      run(three({ blocking, workers: 1 }), ideal).parts.find(({ name }) => name === 'api')!.utilisation;
    expect(busy(true) / busy(false)).toBeCloseTo(31);
  });

  test('refuses what its queue has no room for, and what is over its rate limit', () => {
    const { metrics: full } = run(
      { users: users({ rate: 1000, calls: ['api'] }), api: fixed(100, { workers: 1, queueLimit: 4 }) },
      ideal,
    );
    expect([full['requestsDone'], full['droppedOverload']]).toEqual([5, 35]);
    const { metrics } = run({ users: users({ calls: ['api'] }), api: fixed(1, { rateLimit: 5, rateBurst: 1 }) }, ideal);
    expect([metrics['requestsDone'], metrics['droppedRateLimit']]).toEqual([10, 30]);
  });

  test('drops a request that is past its deadline, if it heeds deadlines', () => {
    const worked = (deadlines: boolean) =>
      run(
        { users: users({ rate: 1000, timeout: 250 * ms, calls: ['api'] }), api: fixed(100, { workers: 1, deadlines }) },
        ideal,
      ).parts[0]!.done;
    expect([worked(false), worked(true)]).toEqual([40, 3]);
  });

  test('retries multiply through the tiers (Site Reliability Engineering, chapter 22)', () => {
    const { parts } = run(
      {
        users: users({ requests: 1, retries: 3, calls: ['a'] }),
        a: fixed(1, { retries: 3, calls: ['b'] }),
        b: fixed(1, { retries: 3, calls: ['c'] }),
        c: fixed(1, { errors: 1 }),
      },
      ideal,
    );
    expect(parts.find(({ name }) => name === 'c')!.failed).toBe(4 ** 3);
  });

  test('a retry budget bounds the retries under way', () => {
    const retries = (retryBudget: number) =>
      run(
        {
          users: users({ rate: 10_000, retries: 1, retryBudget, calls: ['api'] }),
          api: fixed(10, { workers: 100, errors: 1 }),
        },
        ideal,
      ).metrics['requestRetries']!;
    expect(retries(0)).toBe(40);
    expect(retries(0.1)).toBeLessThan(8);
  });

  test('a circuit breaker opens after failures in a row, tries one call, and closes when that succeeds', () => {
    const heal: Intervention = { kind: 'configure', process: 'service', node: 'api', set: { errors: 0 } };
    const { notes, parts } = run(
      { users: users({ breaker: 3, breakerTime: 500 * ms, calls: ['api'] }), api: fixed(1, { errors: 1 }) },
      { ...ideal, events: [[1, heal]] },
      ['service.breaker-opens', 'service.breaker-closes'],
    );
    expect(notes('service.breaker-opens').map(({ second }) => second)).toEqual([0.101, 0.651]);
    expect(notes('service.breaker-closes').map(({ second }) => second)).toEqual([1.201]);
    expect(parts[0]!.failed).toBe(4);
  });

  test('answers what is under way before it stops', () => {
    const { metrics } = run(
      { users: users({ requests: 1, calls: ['api'] }), api: fixed(500) },
      { events: [[0.2, { kind: 'stop', node: 'api' }]] },
    );
    expect(metrics['requestsDone']).toBe(1);
  });
});

test('a cache that coalesces makes one call for all misses of a key', () => {
  const queries = (coalescing: boolean) =>
    run(
      {
        users: users({ rate: 1000, calls: ['cache'] }),
        cache: { is: 'cache', keys: 1, coalescing, calls: ['db'] },
        db: fixed(100, { workers: 100 }),
      },
      ideal,
    );
  expect(queries(false).parts.find(({ name }) => name === 'db')!.done).toBe(40);
  expect(queries(true).parts.find(({ name }) => name === 'db')!.done).toBe(1);
  expect(queries(true).metrics['requestsDone']).toBe(40);
});

test('a balancer retries elsewhere when a connection is reset, and then takes the server out', () => {
  const { metrics, notes } = run(
    {
      users: users({ requests: 160, calls: ['lb'] }),
      lb: { is: 'balancer', retries: 1, calls: ['api'] },
      api: fixed(5, { count: 3 }),
    },
    { events: [[1, { kind: 'crash', node: 'api-2' }]] },
    ['balance.down'],
  );
  expect(metrics['requestsDone']).toBe(160);
  expect(metrics['requestRetries']).toBeGreaterThan(5);
  expect(notes('balance.down').map(({ target }) => target)).toEqual(['api-2']);
});

test('calls survive the loss of packets, because they travel over TCP', () => {
  const { metrics, headline } = run(
    { users: users({ requests: 100, calls: ['api'] }), api: fixed(5) },
    { links: { loss: 0.05 }, seconds: 30 },
  );
  expect(metrics['requestsDone']).toBe(100);
  expect(headline.delayP99Ms).toBeGreaterThan(30);
});

test('routers carry the calls, and route around a cut', () => {
  const { metrics } = run(
    {
      users: users({ requests: 160, calls: ['api'] }),
      api: fixed(5),
      r1: { is: 'router', connects: ['users'] },
      r2: { is: 'router', connects: ['api'] },
      r3: { is: 'router' },
    },
    { events: [[6, { kind: 'cut', link: 'r1-r2' }]] },
  );
  expect(metrics['requestsDone']).toBe(160);
});

describe.each(['kafka', 'rabbitmq', 'mqtt'] as const)('through %s', (is) => {
  const shop = (billing: object = {}): Written => ({
    users: users({ requests: 100, calls: ['api'] }),
    api: fixed(1, { count: 2, publishes: ['bus/orders'] }),
    bus: { is, ...(is === 'mqtt' && { qos: 1, clean: false }) },
    billing: fixed(20, { count: 2, consumes: ['bus/orders'], publishes: ['bus/bills'], ...billing }),
    mail: fixed(5, { consumes: ['bus/bills'] }),
  });
  const doneBy = ({ parts }: ReturnType<typeof run>) => Object.fromEntries(parts.map(({ name, done }) => [name, done]));

  test('each request becomes a message, and each group handles each message once', () => {
    const result = run(shop());
    expect(doneBy(result)).toEqual({ api: 100, billing: 100, mail: 100 });
    expect([result.violations, result.metrics['messagesLost']]).toEqual([[], 0]);
  });

  test('a consumer that is stopped and started again loses nothing', () => {
    const events = [
      [2, { kind: 'stop', node: 'billing-1' }],
      [3, { kind: 'restart', node: 'billing-1' }],
    ] as const;
    const result = run(shop(), { events, seconds: 20 });
    expect(doneBy(result)['mail']).toBe(100);
    expect(result.violations).toEqual([]);
  });

  test('where clients only publish, the headline is that of the messages', () => {
    const { headline } = run({
      sensors: users({ start: SECOND, publishes: ['bus'] }),
      bus: { is },
      reader: fixed(20, { consumes: ['bus'] }),
    });
    expect(headline.done).toBe(40);
    expect(headline.delayP50Ms).toBeGreaterThan(22);
  });
});

test('a consumer works on its partitions side by side', () => {
  const handled = (partitions: number) =>
    run(
      {
        users: users({ rate: 100, requests: 0, publishes: ['bus'] }),
        bus: { is: 'kafka', brokers: 1, partitions },
        reader: fixed(50, { workers: 4, consumes: ['bus'] }),
      },
      { seconds: 3 },
    ).parts[0]!.done;
  expect(handled(1)).toBeLessThanOrEqual(60);
  expect(handled(4)).toBeGreaterThan(170);
});

describe('a database with replicas', () => {
  const shop = (db: object): Written => ({
    users: users({ requests: 120, writes: 1, timeout: 500 * ms, retries: 8, backOff: 200 * ms, calls: ['db'] }),
    db: { is: 'database', count: 3, work: ms, distribution: 'constant', ...db },
  });

  test('needs a round trip more for a write that a replica must have', () => {
    const took = (replication: string) =>
      run(shop({ replication }), { links: { latency: 10 * ms } }).headline.delayP50Ms!;
    expect(took('semi-synchronous') - took('asynchronous')).toBeCloseTo(20, 0);
  });

  test('goes on with a replica when the primary crashes', () => {
    const { metrics, violations } = run(shop({ replication: 'semi-synchronous' }), {
      events: [[2, { kind: 'crash', node: 'db-1' }]],
      seconds: 20,
    });
    expect([metrics['failovers'], metrics['requestsDone'], violations]).toEqual([1, 120, []]);
  });

  test.each([
    ['the primary', ['db-1'], 'kept'],
    ['the primary’s machine', ['db-1'], 'synced'],
    ['both replicas', ['db-2', 'db-3'], 'kept'],
  ] as const)('reads from replicas go on without %s', (_what, nodes, disk) => {
    const parts: Written = {
      users: users({ requests: 400, writes: 0.2, timeout: SECOND, calls: ['db'] }),
      db: { is: 'database', count: 3, readFrom: 'replicas' },
    };
    const events = nodes.map((node) => [2, { kind: 'crash', node, disk }] as const);
    const { notes } = run(parts, { seconds: 25, events }, ['service.done']);
    const late = notes('service.done').filter(({ trace }) => Number(String(trace).split('/')[1]) > 300);
    expect(late).toHaveLength(100);
  });
});

test('a Raft cluster answers reads and writes, also after its leader has crashed', () => {
  const parts: Written = { users: users({ requests: 100, writes: 0.5, calls: ['config'] }), config: { is: 'raft' } };
  const leader = String(run(parts, {}, ['raft.leader']).notes('raft.leader')[0]!['node']);
  const { metrics, violations } = run(parts, { events: [[2, { kind: 'crash', node: leader }]] });
  expect([metrics['requestsDone'], violations]).toEqual([100, []]);
});

describe('every request is accounted for', () => {
  const system: Written = {
    users: {
      is: 'clients',
      count: 2,
      rate: 60,
      requests: 120,
      timeout: 400 * ms,
      retries: 1,
      writes: 0.2,
      calls: ['lb'],
    },
    lb: { is: 'balancer', retries: 1, timeout: 150 * ms, calls: ['api'] },
    api: {
      is: 'service',
      count: 2,
      blocking: true,
      timeout: 100 * ms,
      retries: 2,
      breaker: 4,
      breakerTime: 200 * ms,
      deadlines: true,
      errors: 0.05,
      parallel: true,
      calls: ['cache', 'db'],
    },
    cache: { is: 'cache', keys: 5, ttl: 100 * ms, coalescing: true, timeout: 80 * ms, calls: ['db'] },
    db: { is: 'database', connections: 2, queueLimit: 5 },
  };

  test('whatever crashes, and no worker stays busy', () => {
    const crash = fc.tuple(fc.integer({ min: 1, max: 20 }), fc.constantFrom('users-1', 'lb', 'api-1', 'cache', 'db'));
    fc.assert(
      fc.property(fc.nat(), fc.uniqueArray(crash, { maxLength: 3, selector: ([, node]) => node }), (seed, crashes) => {
        const events = crashes.flatMap(
          ([tenth, node]) =>
            [
              [tenth / 10, { kind: 'crash', node }],
              [tenth / 10 + 0.5, { kind: 'restart', node }],
            ] as const,
        );
        const { metrics, violations, kernel } = run(system, {
          seed,
          seconds: 30,
          events: events.toSorted(([a], [b]) => a - b),
        });
        expect(violations).toEqual([]);
        expect([metrics['requestsDone']! + metrics['requestsDropped']!, metrics['requestsInSystem']]).toEqual([120, 0]);
        const busy = kernel.world.processes.map(
          ({ state }) => (state as { busy?: { size: number } } | undefined)?.busy?.size ?? 0,
        );
        expect(Math.max(...busy)).toBe(0);
      }),
      { numRuns: 12, seed: 1 },
    );
  });

  test('and a failure that is not reported is found', () => {
    const parts: Written = { users: users({ calls: ['api'] }), api: fixed(1, { errors: 1 }) };
    expect(run(parts, { bugs: ['failure-unreported'] }).violations).toEqual(['service.conservation']);
  });
});

test('the utilisation of a crashed part falls to 0 at the crash, and charts are read between events', () => {
  const events = [[2.5, { kind: 'crash', node: 'api' }]] as const;
  const system = systemOf({ users: users({ calls: ['api'], requests: 80 }), api: fixed(10) }, { events });
  const { folds, world, worldView } = runOf(system, [], 'all').kernel;
  const later = world.time + 5 * SECOND;
  const lineOf = (id: string) =>
    folds
      .chartReading(world, worldView, later)
      .charts.flatMap((chart) => (chart.id === id && chart.kind === 'lines' ? chart.lines : []))[0]!;
  expect(lineOf('utilisation').points.at(-1)).toEqual([2.5 * SECOND, 0]);
  expect(lineOf('instances').points).toEqual([
    [0, 1],
    [2.5 * SECOND, 0],
  ]);
  expect(lineOf('outcomes').until).toBe(later - (later % SECOND));
});

test("the inspector's utilisation falls while an idle instance has no events", () => {
  const system = systemOf({ users: users({ calls: ['api'], requests: 20 }), api: fixed(10) });
  const { folds, world, worldView } = runOf(system, [], 'all').kernel;
  const percentAt = (time: number) => {
    const { panel } = folds.chartReading(world, worldView, time).panels!.find(({ node }) => node === 'api')!;
    return panel.kind === 'fields' ? parseInt(panel.fields[0]!.value as string) : NaN;
  };
  expect(percentAt(world.time + 5 * SECOND)).toBeLessThan(percentAt(world.time));
});

test.each(['kafka', 'rabbitmq'])('the inspector of a slow consumer of %s shows the backlog of its part', (is) => {
  const { kernel, parts } = runOf(
    systemOf(
      {
        users: users({ calls: ['api'], requests: 200 }),
        api: fixed(1, { publishes: ['bus'] }),
        bus: { is },
        reader: fixed(400, { count: 2, workers: 1, consumes: ['bus'] }),
      } as Written,
      { seconds: 8 },
    ),
    [],
    'all',
  );
  const { panels } = kernel.folds.chartReading(kernel.world, kernel.worldView);
  const backlogAt = (id: string) =>
    panels!
      .flatMap(({ node, panel }) => (node === id && panel.kind === 'fields' ? panel.fields : []))
      .find(({ name }) => name === 'service.field.backlog')?.value;
  const { waiting } = parts.find(({ name }) => name === 'reader')!;
  expect(waiting).toBeGreaterThan(100);
  expect(['reader-1', 'reader-2', 'api'].map(backlogAt)).toEqual([`${waiting}`, `${waiting}`, undefined]);
});

test('failures are counted at the first dead part that a request meets', () => {
  const { kernel } = run(
    { users: users({ calls: ['api'], requests: 400 }), api: fixed(1, { calls: ['a', 'b'] }), a: fixed(1), b: fixed(1) },
    { seconds: 4, events: ['a', 'b'].map((node) => [1, { kind: 'crash', node }]) },
  );
  const { folds, world } = kernel;
  const { places } = folds.system(world, 'whole', folds.report(world)!)!;
  expect(places.toSorted((one, other) => other.failed - one.failed)[0]).toMatchObject({ name: 'a' });
});

test('a dead broker is an outage at once, however slow its consumer is', () => {
  const { kernel, headline } = run(
    {
      users: users({ calls: ['shop'], rate: 1 }),
      shop: fixed(5, { publishes: ['bus/orders'] }),
      bus: { is: 'rabbitmq' },
      slow: fixed(3000, { workers: 4, consumes: ['bus/orders'] }),
    },
    { seconds: 12, events: [[5, { kind: 'crash', node: 'bus' }]] },
  );
  expect(headline.state).toBe('failing');
  expect(kernel.folds.report(kernel.world)!.outages).toMatchObject([{ to: null, groups: ['slow'] }]);
});

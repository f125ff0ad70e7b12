import { readFileSync } from 'node:fs';
import { describe, expect, onTestFinished, test } from 'vitest';
import type { Spot } from '../../../core/contract/weak-spots.ts';
import type { SingleFault } from '../../../core/model/fault.ts';
import { listStated } from '../../../dev/testing/statements.ts';
import { readShort } from '../../../io/scenarios/short/yaml.ts';
import { catalog, registry } from '../../../protocols/registry.ts';
import { createSimulator } from '../../../service/simulator.ts';
import { planWeakSpots } from '../plan.ts';
import { rankSpots } from '../report/ranking.ts';
import { listRows, queryHarmed } from '../report/rows.ts';
import { tryFailure } from '../trial.ts';
import { findFixes, FixFinder } from './fixes.ts';

function search(file: string, ...faults: SingleFault[]) {
  const subject = { scenario: readShort(file, registry).scenario, registry };
  const method = { faults, duration: 5e9 };
  const { terms, trials } = planWeakSpots(subject, method);
  const spot = (target: string) =>
    tryFailure(
      subject,
      terms,
      trials.find(({ failure }) => failure.target === target && failure.fault === faults[0])!,
    );
  const all = () => rankSpots(trials.map((trial) => tryFailure(subject, terms, trial)));
  const objection = (target: string, set: Record<string, string | number>) =>
    new FixFinder(subject, method).findObjection([{ title: { key: 'fix.retry' }, set }], spot(target))?.en;
  async function follow(target: string) {
    const { interventions } = trials.find(({ failure }) => failure.target === target)!;
    const simulator = createSimulator(catalog);
    const opened = await simulator.open({ scenario: { ...subject.scenario, interventions } });
    if (!opened.ok) throw new Error(opened.problem.key);
    onTestFinished(() => simulator.close(opened.value.run));
    const followed = await simulator.follow(opened.value.run, 0, queryHarmed(spot(target), terms.baseline.fromMs));
    return JSON.stringify(followed?.reasons);
  }
  return {
    objection,
    follow,
    spot,
    all,
    trials,
    baseline: terms.baseline,
    fix: (target: string) => findFixes(subject, method, [spot(target)])[0]!,
  };
}

const SHOP = `parts:
  users: { is: clients, rate: 20/s, calls: lb, timeout: 1s }
  lb: { is: balancer, like: nginx, calls: api }
  api:
    is: service
    count: 2
    steps:
      - db # the orders
      # Nobody needs these.
      - { call: ads, optional: true }
  db: { is: database }
  ads: { is: service, work: 5ms }
`;

const withApi = (api: string, others = '', users = '') => `parts:
  users: { is: clients, rate: 30/s, arrivals: constant, calls: lb, ${users} }
  lb: { is: balancer, like: nginx, calls: api }
  api: { is: service, distribution: constant, ${api} }
  ${others}`;

/** A search for fixes makes dozens of runs, and each costs what its requests do. A failure still meets 50 of these. */
const quiet = (file: string) => file.replace('rate: 30/s', 'rate: 10/s');

const withBus = (bus: string, job = '', others = '') => `parts:
  users: { is: clients, rate: 10/s, arrivals: constant, publishes: bus }
  bus: { ${bus} }
  job: { is: service, consumes: bus, ${job} }
  ${others}`;

const CONSUMER = 'job: { is: service, consumes: bus, calls: db }';
const POOLS = quiet(
  withApi(
    'count: { min: 2, max: 6, startup: 1s, period: 1s, stabilisation: 1s }, work: 240ms, pool: 10, calls: db',
    'db: { is: database, connections: 20 }',
  ),
);
const CHECKED = withApi('count: 3, calls: db', 'db: database').replace('like: nginx', 'healthInterval: 1s');
const HELD = withApi(
  'pool: 3, steps: [{ call: db, hold: true }, { call: pay, share: 20% }, db]',
  'db: { is: database, work: 1ms }\n  pay: { is: service, workers: 100, work: 90ms, distribution: constant }',
);
const SOFT = quiet(
  withApi(
    'steps: [flags, { call: pay, write: true }, hot]',
    'flags: service\n  pay: service\n  hot: { is: cache, calls: db }\n  db: database',
  ),
);
const HASTY = withApi(
  'calls: pay, timeout: 100ms',
  'pay: { is: service, workers: 50, work: 20ms, distribution: constant }',
);
const deployed = (api: string) => `overdueAfter: 4s
parts:
  users: { is: clients, rate: 8/s, arrivals: constant, calls: api }
  api: { is: service, restartBackOff: 10s, workers: 50, distribution: constant, steps: [db, { work: 3s }], ${api} }
  db: { is: database, connections: 10 }`;
const CLASSIC = withBus('is: rabbitmq, brokers: 3');
const NO_SPARE = withApi('count: 2, workers: 1, work: 50ms');

const RETRYING = withApi(
  'blocking: true, workers: 8, calls: db',
  'db: { is: database, workers: 2, work: 50ms }',
  'timeout: 1s, retries: 4',
);
const STORMY = withApi('workers: 1, work: 20ms', '', 'timeout: 500ms, retries: 3');
const REPLICATED = withApi('calls: db', 'db: { is: database, count: 2, failover: 30s }', 'writes: 100%');

describe('the reason', () => {
  test.each<[SingleFault, string, string[], string]>([
    ['pause', 'ads', ['no-timeout ads', 'alone ads'], SHOP],
    ['crash', 'db', ['alone db', 'failed db'], SHOP],
    ['cut', 'lb-api-1', ['dead-server lb', 'timeout api', 'unchecked lb'], SHOP],
    ['errors', 'api-1', ['no-retry api', 'unchecked lb', 'failed api'], SHOP],
    ['cut', 'api-1-db', ['unchecked lb'], CHECKED],
    ['pause', 'api-1', ['unchecked lb'], CHECKED.replace('healthInterval: 1s', 'healthCheck: tcp')],
    ['cut', 'db-1-db-monitor', ['no-primary db'], withApi('calls: db', 'db: { is: database, count: 2, failover: 4s }')],
    ['crash', 'bus-1', ['queue-down bus', 'no-republish bus'], CLASSIC],
    ['pause', 'db', ['all-busy api', 'no-timeout db', 'retries users'], RETRYING],
    ['slow', 'pay', ['timeout pay'], HASTY],
    ['crash', 'api-1', ['all-busy api', 'overload api'], NO_SPARE],
    ['burst', 'users', ['connections db'], POOLS],
    ['crash', 'db-1', ['no-primary db', 'failover db'], REPLICATED],
    ['pause', 'api', ['overload api', 'retries users'], STORMY],
    ['crash', 'db', ['dropped job'], withApi('publishes: bus', `bus: mqtt\n  ${CONSUMER}\n  db: database`)],
    [
      'pause',
      'pay',
      ['full-pool api', 'no-timeout pay'],
      withApi('pool: 3, steps: [{ call: db, hold: true }, pay, db]', 'db: database\n  pay: service'),
    ],
  ])('for a %s of %s states %j', (fault, target, stated, file) => {
    const spot = search(file, fault).spot(target);
    expect(listStated(spot)).toEqual(expect.arrayContaining(stated));
  });

  test('does not say that a check misses an instance which it takes out', () =>
    expect(listStated(search(CHECKED, 'pause').spot('api-1'))).not.toContain('unchecked lb'));

  test('gives the rates of an overload', () =>
    expect(search(NO_SPARE, 'burst').spot('users').reason).toContain('api gets 90 requests a second and serves 40.'));

  test('has the path from the users', () =>
    expect(search(SHOP, 'pause').spot('ads').cause?.path).toEqual(['users', 'lb', 'api', 'ads']));

  test('is null without harm', () => expect(search(SHOP, 'crash').spot('ads').reason).toBeNull());
});

test('a row leads to a request that the failure has harmed, and not to an ordinary error', async () => {
  const file = `parts:
  users: { is: clients, rate: 4/s, calls: pay }
  bots: { is: clients, rate: 300/s, calls: feed }
  pay: service
  feed: { is: service, work: 5ms, errors: 2% }`;
  const reasons = await search(file, 'crash').follow('pay');
  expect(reasons).toContain('users');
  expect(reasons).not.toContain('bots');
});

test('a part’s row has the links that lead to it', () => {
  const rows = listRows(search(SHOP, 'pause', 'cut').all());
  expect(rows.map(({ id }) => id)).toEqual(expect.arrayContaining(['ads', 'api', 'db', 'lb']));
  expect(rows.find(({ id }) => id === 'db')!.others.map(({ target }) => target)).toEqual(['api-1-db']);
});

describe('a fix', () => {
  test.each<[SingleFault, string, string, string]>([
    ['crash', 'flags', 'api.steps.1.optional=true', SOFT],
    ['crash', 'hot', 'api.steps.3.otherwise=db', SOFT],
    ['slow', 'pay', 'api.steps.1.hold=false', HELD],
    ['burst', 'users', 'api.steps.1.hold=false', HELD.replace('90ms', '300ms')],
    ['burst', 'users', 'lb.rateBurst=30', NO_SPARE],
    ['slow', 'pay', 'api.timeout=1s', quiet(HASTY)],
    ['deploy', 'api', 'api.pool=5', deployed('pool: 10')],
    ['deploy', 'api', 'api.gracePeriod=30s', deployed('gracePeriod: 0s')],
    ['errors', 'api-1', 'lb.ejectAfter=5', CHECKED],
    [
      'pause',
      'ads',
      'api.steps.1.pool=2',
      withApi(
        'blocking: true, steps: [{ call: ads, share: 20%, timeout: 1s }]',
        'ads: { is: service, work: 50ms, distribution: constant }',
        'timeout: 1s',
      ),
    ],
  ])('for a %s of %s sets %s', (fault, target, setting, file) => {
    expect(
      search(file, fault)
        .fix(target)
        .fixes.flatMap(({ set }) => set),
    ).toContain(setting);
  });

  test('never turns late messages into lost ones', () => {
    const file = `parts:
  users: { is: clients, rate: 10/s, publishes: bus }
  bus: { is: mqtt, qos: 1 }
  job: { is: service, consumes: bus, work: 1ms, calls: pay }
  pay: { is: service, count: 6, work: 1ms, idempotent: true }`;
    expect(search(file, 'pause').fix('pay-1').rejected).toContainEqual(
      expect.objectContaining({ set: ['job.timeout=20ms'], verdict: 'worse' }),
    );
  });

  test('may only keep a failure from the endpoints that do not need the part', () => {
    const file = `parts:
  users: { is: clients, rate: 40/s, calls: { api/buy: 80%, api/look: 20% } }
  api: { is: service, probe: buy, deregisterAfter: 2s, endpoints: { buy: [db], look: [{ work: 1ms }] } }
  db: database`;
    const { fixes } = search(file, 'errors').fix('db');
    expect(fixes.map(({ set }) => set)).toContainEqual(['api.probe=']);
  });

  test('never leaves out a write', () => {
    const { fixes, rejected } = search(SOFT, 'crash').fix('pay');
    expect([...fixes, ...rejected].flatMap(({ set }) => set).join()).not.toContain('optional');
  });

  test.each<[SingleFault, string]>([
    ['errors', withApi('calls: pay', 'pay: service')],
    ['slow', withApi('calls: pay', 'pay: { is: service, workers: 100, work: 200ms }', 'timeout: 1s')],
  ])('for %s is never more instances that only dilute the harm', (fault, file) => {
    const { fixes } = search(file, fault).fix('pay');
    expect(fixes.filter(({ text }) => /^\d+ instances of pay$/.test(text))).toEqual([]);
  });

  test('keeps the comments, and the changed file does what the fix said', () => {
    const [best] = search(SHOP, 'pause').fix('ads').fixes;
    expect(best).toMatchObject({ set: ['api.steps.2.timeout=100ms'], failedShare: 0 });
    expect(best!.design).toBe(SHOP.replace('optional: true', 'optional: true, timeout: 100ms'));
    expect(search(best!.design, 'pause').spot('ads').failedShare).toBe(0);
  });

  test('for a hung database combines a replica, a timeout and retries', () => {
    const [best] = search(SHOP, 'pause').fix('db').fixes;
    expect(best!.text).toMatch(/replica.*timeout.*retries/);
    expect(best!.design).toContain('# the orders');
  });

  test('for an overloaded survivor is another instance, while a timeout makes it worse', () => {
    const { fixes, rejected } = search(NO_SPARE, 'crash').fix('api-1');
    expect(fixes[0]).toMatchObject({ set: ['api.count=3'], failedShare: 0 });
    expect(
      rejected
        .filter(({ verdict }) => verdict === 'worse')
        .map(({ text }) => text)
        .join(),
    ).toContain('Timeout');
  });

  test('shrinks pools that together exceed the connections of a database', () => {
    expect(search(POOLS, 'burst').fix('users').fixes[0]!.set).toContain('api.pool=3');
  });

  test('enlarges a database whose overload a consumer’s prefetch hides', () => {
    const db = 'db: { is: database, connections: 1, work: 120ms, distribution: constant }';
    const file = withApi('publishes: bus', `bus: { is: rabbitmq, prefetch: 10 }\n  ${CONSUMER}\n  ${db}`);
    const [ofCallers, larger] = search(file.replace('rate: 30/s', 'rate: 5/s'), 'burst').fix('users').fixes;
    expect(ofCallers!.text).toMatch(/^Rate limit/);
    expect(larger).toMatchObject({ set: ['db.connections=2'], failedShare: 0 });
  });

  test('for a hang that leaves a retry storm behind mends both', () => {
    const file = `parts:
  users: { is: clients, rate: 30/s, calls: lb, timeout: 3s }
  lb: { is: balancer, count: 2, calls: api }
  api: { is: service, count: 3, work: 3ms, calls: store, timeout: 500ms, retries: 3 }
  store: { is: service, count: 2, workers: 1, work: 45ms, distribution: constant }`;
    const [best] = search(file, 'pause').fix('api-1').fixes;
    expect(best!.set).toEqual(
      expect.arrayContaining([expect.stringMatching(/^store\./), expect.stringMatching(/timeout/)]),
    );
    expect(best!.failedShare).toBeLessThan(0.05);
  });

  test('leaves a stated failover alone', () => {
    const file = withApi('calls: db', 'db: { is: database, count: 2, failover: 30s }', 'writes: 100%, timeout: 1s');
    const { fixes, rejected } = search(quiet(file), 'crash').fix('db-1');
    expect(rejected).not.toEqual([]);
    expect([...fixes, ...rejected].flatMap(({ set }) => set).join()).not.toContain('failover');
  });

  test('for the loss of a part’s only region is a second region', () => {
    const file = `${withApi('calls: pay, retries: 1', 'pay: service')}\nregions: { eu: [users, lb, api], us: [pay] }`;
    const { spot, fix } = search(quiet(file), 'crash');
    expect(listStated(spot('us'))).toContain('no-instance pay');
    expect(fix('us').fixes[0]).toMatchObject({ set: ['pay.count=2', 'pay.region=us,eu'], failedShare: 0 });
  });

  test('is not offered if a later step of the rolling update collapses', () => {
    const file = `parts:
  users: { is: clients, rate: 40/s, calls: lb, timeout: 1s, retries: 1 }
  lb: { is: balancer, calls: api }
  api: { is: service, count: 4, workers: 2, work: 120ms, distribution: constant,
    deregisterAfter: 3s, readyAfter: 8s, warmUp: 5s, maxSurge: 0, maxUnavailable: 2 }`;
    const fifth = search(file, 'deploy')
      .fix('api')
      .rejected.find(({ text }) => text === '5 instances of api');
    expect(fifth).toMatchObject({ failedShare: 0, recoversAfterMs: null });
  });

  test('that retries a payment comes with idempotency keys', () => {
    const { fixes, rejected } = search(
      quiet(withApi('steps: [{ call: psp, write: true }]', 'psp: { is: service, count: 2, workers: 100 }')),
      'pause',
    ).fix('psp-1');
    expect(fixes[0]).toMatchObject({ set: expect.arrayContaining(['psp.idempotent=true']), writesRepeated: 0 });
    expect(rejected.some(({ writesRepeated }) => writesRepeated! > 0)).toBe(true);
  });

  test('for a dual write is an outbox', () => {
    const { spot, fix } = search(
      `parts:
  users: { is: clients, rate: 10/s, calls: orders, writes: 100% }
  orders: { is: service, workers: 16, steps: [db, { work: 400ms }, { publish: mq }] }
  db: database
  mq: rabbitmq
  mailer: { is: service, consumes: mq }`,
      'crash',
    );
    expect(spot('orders')).toMatchObject({ unpublishedAt: ['orders'], cause: { kind: 'dual-write' } });
    const outbox = fix('orders').fixes.find(({ set }) => set.join() === 'orders.outbox=true');
    expect(outbox).toMatchObject({ design: expect.stringContaining('outbox: true') });
    expect(outbox).not.toHaveProperty('writesUnpublished');
  });

  test('is not found for a primary that answers with errors', () => {
    const { fixes, rejected } = search(SHOP, 'errors').fix('db');
    expect([fixes, rejected.length > 0]).toEqual([[], true]);
  });
});

describe('a change is not offered', () => {
  test.each([
    [{ 'users.retries': 3 }, undefined],
    [{ 'users.retries': 3, 'api.queueLimit': 0, 'api.work': '1s' }, 'It harms the run without a failure.'],
    [{ 'api.workers': 9 }, 'It does not hold with another seed.'],
    [{ 'users.retries': 3, 'api.work': '40ms' }, 'It does more harm when api-1 crashes.'],
  ])('%j: %s', (set, expected) => {
    expect(search(withApi('count: 2, workers: 1, work: 10ms'), 'errors', 'crash').objection('api-1', set)).toBe(
      expected,
    );
  });

  test('if it helps, but makes a few writes twice', () => {
    const file = withApi('calls: psp', 'psp: { is: service, count: 2, workers: 100 }', 'writes: 10%');
    const { rejected } = search(file, 'pause').fix('psp-1');
    expect(rejected).toContainEqual(
      expect.objectContaining({ verdict: 'harms', note: expect.objectContaining({ en: 'It makes writes twice.' }) }),
    );
  });
});

test('reads fail during a long failover, unless any server may answer them', () => {
  const [primary, any] = ['primary', 'any'].map((readFrom) => {
    const file = withApi('calls: db', `db: { is: database, count: 2, failover: 30s, readFrom: ${readFrom} }`);
    return search(file, 'crash').spot('db-1').failedShare;
  });
  expect(primary).toBeGreaterThan(0.95);
  expect(any).toBeLessThan(0.05);
});

test.each([
  ['{ call: db, write: true }', '0%', true],
  ['db', '50%', true],
  ['db', '0%', false],
])('a retry in front of the step %s, with %s of writes, warns of repeated ones: %s', (step, writes, warns) => {
  const file = `parts:
  users: { is: clients, rate: 20/s, calls: api, timeout: 30s, writes: ${writes} }
  api: { is: service, count: 2, steps: [${step}] }
  db: { is: database }`;
  const [best] = search(file, 'crash').fix('api-1').fixes;
  expect(best!.set).toEqual(['users.retries=1']);
  expect(best!.note.en.includes('can repeat a write')).toBe(warns);
});

describe('`accept`', () => {
  const accepted = (list: string) =>
    search(`${SHOP}accept: ${list}`, 'crash', 'cut').trials.flatMap(({ failure }) =>
      failure.accepted ? failure.target : [],
    );

  test('covers a part with its links from clients', () => expect(accepted('[lb]')).toEqual(['lb', 'users-lb']));
  test('names links by their parts', () => expect(accepted('[api-db, [ads, api]]')).toEqual(['api-1-db', 'api-1-ads']));
  test('of one instance does not cover its equals', () => expect(accepted('api-1')).toEqual([]));
  test('refuses an unknown name', () => expect(() => accepted('[dbb]')).toThrow('dbb'));
});

test('a deployment stops a lone instance, unless a control plane starts the new one first', () => {
  const [plain, managed] = ['', 'restartBackOff: 10s, readyAfter: 1s'].map((api) =>
    search(withApi(api), 'deploy').spot('api'),
  );
  expect(plain!.failedShare).toBeGreaterThan(0.9);
  expect(managed).toMatchObject({ failedShare: 0, tested: true, events: 'events: [{ at: 3s, rolling-update: api }]' });
});

test('the shop in three zones survives the crash or hang of any instance, and the loss of any zone', () => {
  const spots = search(readFileSync('examples/three-zones.yaml', 'utf8'), 'crash', 'pause').all();
  expect(spots.filter(({ kind }) => kind === 'region')).toHaveLength(3);
  expect(spots.filter(({ failedShare, missed }) => failedShare > 0 || missed.length > 0)).toEqual([]);
});

test('restarts in quick succession make nginx give up on all servers, which a rolling update avoids', () => {
  const { spot, fix } = search(SHOP, 'deploy');
  expect(listStated(spot('api'))).toContain('no-server lb');
  const { fixes } = fix('api');
  expect(fixes[0]).toMatchObject({ set: ['api.deregisterAfter=2s'], failedShare: 0 });
  expect(fixes.map(({ set }) => set)).toContainEqual(['lb.maxFails=0']);
});

test('more instances are a fix, although an instance that was on standby can now fail', () => {
  const file = `parts:
  users: { is: clients, rate: 45/s, calls: lb, timeout: 2s }
  lb: { is: balancer, retries: 1, calls: api }
  api: { is: service, workers: 3, work: 20ms, count: { min: 2, max: 5 } }`;
  const { fixes } = search(file, 'slow', 'pause').fix('api-1');
  expect(fixes.map(({ text }) => text)).toContain('At least 4 instances of api');
});

test('a change that saves most messages counts as help, although they are late', () => {
  const { fixes, rejected } = search(withBus('is: rabbitmq', 'calls: db', 'db: database'), 'crash').fix('db');
  expect(fixes[0]!.lostShares[1]).toBe(0);
  expect(rejected.filter(({ lostShares: [, lost], verdict }) => lost < 0.1 && verdict !== 'harms')).toEqual([]);
});

test('a cluster with classic queues is offered quorum queues, and publishing again says that it may double', () => {
  const [best] = search(CLASSIC, 'crash').fix('bus-1').fixes;
  expect(best!.set).toEqual(['bus.default_queue_type=quorum', 'bus.republish=true']);
  expect(best!.note.en).toContain('may then be handled twice');
});

test('a fix for a crash counts the messages that it doubles in a hang', () => {
  const file = withBus('is: rabbitmq, heartbeat: 1s, networkRecoveryInterval: 1s');
  const [best] = search(file, 'crash', 'pause').fix('bus').fixes;
  expect(best!.note.en).toMatch(/hangs, messages are handled twice \(\d+\)/);
});

test('a fix gains nothing from moving the queue to another broker', () => {
  const { fixes, rejected } = search(CLASSIC, 'pause').fix('bus-1');
  const quorum = [...fixes, ...rejected].find(({ set }) => set.join() === 'bus.default_queue_type=quorum');
  expect(quorum!.failedShare).toBeGreaterThan(0.5);
});

test('retries that save a few lost messages are a fix, although as many are late', () => {
  const file = withBus('is: mqtt', 'calls: db, messageRetries: 3', 'db: database');
  const { fixes } = search(file, 'errors').fix('db');
  expect(fixes.map(({ set }) => set)).toContainEqual(['job.messageRetries=100']);
});

const TWO_STORES = withApi('steps: [redis, db]', 'redis: database\n  db: database', 'writes: 20%');
const LOGGED = withApi('steps: [{ call: log, optional: true, write: true }]', 'log: service');
const RETRIED = withApi('calls: pay, retries: 1', 'pay: { is: service, count: 2 }', 'writes: 0.01%');
const BUSY_STORE = quiet(withApi('calls: db', 'db: { is: database, workers: 1, work: 54ms }'));

test.each<[string, string, SingleFault, string, string]>([
  ['db.readFrom=replicas', 'loses writes that no replica has', 'burst', 'users', BUSY_STORE],
  ['api.steps.1.timeout', 'to log, so writes can be lost', 'pause', 'log', quiet(LOGGED)],
  ['api.steps.1.optional', 'to redis, so writes can be lost', 'crash', 'redis', quiet(TWO_STORES)],
  ['api.timeout', 'or an error can repeat a write', 'pause', 'pay-1', RETRIED],
])('a fix that sets %s warns: “%s”', (setting, warning, fault, target, file) => {
  const { fixes } = search(file, fault).fix(target);
  expect(fixes.find(({ set }) => set.join().includes(setting))?.note.en).toContain(warning);
});

test('a reason names the failed broker, and not the database at which its backlog queues', () => {
  const file = `parts:
  users: { is: clients, rate: 20/s, publishes: bus }
  bus: { is: kafka, partitions: 24, broker.session.timeout.ms: 3000, broker.heartbeat.interval.ms: 500 }
  job: { is: service, workers: 24, work: 1ms, consumes: bus, calls: db }
  db: { is: database, connections: 100, workers: 2, work: 70ms }`;
  expect(listStated(search(file, 'crash').spot('bus-1'))).toContain('no-leader bus');
});

test('a reason names the new primary and its region', () => {
  const file = withApi('calls: db, region: eu', 'db: { is: database, count: 2, region: [eu, us] }');
  expect(search(file, 'crash').spot('db-1').reason).toContain('db-2 in us becomes the primary');
});

test('each part has a row, and so has each further kind of reason', () => {
  const spots = search(SHOP, 'crash', 'pause', 'errors').all();
  const rows = listRows(spots);
  const serious = spots.filter(({ failedShare }) => failedShare >= 0.1);
  const kindsOf = (some: readonly Spot[]) => new Set(some.map(({ cause }) => cause!.kind));
  expect(rows.map(({ id }) => id)).toEqual(expect.arrayContaining(['lb', 'api', 'db', 'ads']));
  expect(kindsOf(rows.map(({ worst }) => worst))).toEqual(kindsOf(serious));
  expect(rows.length).toBeLessThan(serious.length);
});

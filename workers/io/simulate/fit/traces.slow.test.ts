// Traces in the shapes that real instrumentations write, and the parts that are fitted to them.
import { describe, expect, test } from 'vitest';
import { predict } from '../../../core/model/prediction.ts';
import { listEndpoints, listPoolSizes, withPoolSize } from '../../../core/model/recorded.ts';
import type { Scenario } from '../../../core/model/scenario.ts';
import type { Json, JsonObject } from '../../../core/util/json.ts';
import { registry } from '../../../protocols/registry.ts';
import { recordedWarnings } from '../../scenarios/short/recorded.ts';
import { withSourceSettings } from '../../scenarios/short/source.ts';
import { warningsOf } from '../../scenarios/warnings.ts';
import { readTraces } from '../../traces/read.ts';
import { systemSetting } from '../parts.ts';
import { simulated } from '../simulate.ts';
import { trafficIn } from '../traffic.ts';

type Tags = { readonly [key: string]: string | number };

/** Times in ms. A span is a server's unless it says otherwise, and belongs to the service of its parent. */
type Written = {
  readonly name: string;
  readonly at: number;
  readonly took: number;
  readonly service?: string;
  readonly kind?: 'client' | 'internal' | 'producer' | 'consumer';
  readonly tags?: Tags;
  readonly resource?: Tags;
  readonly library?: string;
  readonly more?: JsonObject;
  readonly below?: readonly Written[];
};

const attributesOf = (tags: Tags) =>
  Object.entries(tags).map(([key, value]) => ({ key, value: { stringValue: String(value) } }));

function otlp(roots: readonly Written[], language = 'nodejs'): Scenario {
  let ids = 0xa0;
  const write = (span: Written, traceId: string, parentSpanId: string, above: string): readonly Json[] => {
    const { name, at, took, service = above, kind = 'server', tags = {}, library = '', below = [] } = span;
    const spanId = (ids++).toString(16);
    const times = { startTimeUnixNano: 1e15 + 1e6 * at, endTimeUnixNano: 1e15 + 1e6 * (at + took) };
    const own = { traceId, spanId, parentSpanId, name, kind, ...times, attributes: attributesOf(tags), ...span.more };
    const attributes = attributesOf({ 'service.name': service, 'telemetry.sdk.language': language, ...span.resource });
    return [
      { resource: { attributes }, scopeSpans: [{ scope: { name: library }, spans: [own] }] },
      ...below.flatMap((child) => write(child, traceId, spanId.toUpperCase(), service)),
    ];
  };
  const resourceSpans = roots.flatMap((root, at) => write(root, String(at + 1), '', 'shop'));
  return readTraces({ resourceSpans }, 'OpenTelemetry', 'trace');
}

const settingOf = (trace: Scenario) => systemSetting(trafficIn(trace), String)!;
const partsOf = (trace: Scenario) => settingOf(trace).document['parts'] as JsonObject;

/** One request a second. */
const each = <Each>(count: number, write: (at: number, number: number) => Each): Each[] =>
  Array.from({ length: count }, (_, number) => write(1000 * number, number));

const POSTGRESQL = { 'db.system.name': 'postgresql' };
const query = (text: string, at: number, took: number, tags: Tags = {}): Written => ({
  name: 'query',
  kind: 'client',
  at,
  took,
  tags: { ...POSTGRESQL, 'db.query.text': text, ...tags },
});
const checkout = (name: string, at: number, took: number): Written => ({
  name,
  kind: 'client',
  at,
  took,
  tags: POSTGRESQL,
});
const pay = (at: number, took: number): Written => ({ name: 'pay', service: 'pay', at, took });

const createUniform =
  (seed = 1) =>
  () =>
    (seed = (seed * 48_271) % 2_147_483_647) / 2_147_483_647;

/** Poisson arrivals that hold one of `size` things for 100 to 300 ms, at a utilisation of 75%. */
function queueFor(size: number, write: (came: number, began: number, took: number) => Written): readonly Written[] {
  const uniform = createUniform();
  let came = 0;
  const freeAt = Array.from({ length: size }, () => 0);
  return Array.from({ length: 150 }, () => {
    came -= (200 * Math.log(uniform())) / (3 * 0.75);
    const [first, took] = [Math.min(...freeAt), 100 + 200 * uniform()];
    const began = Math.max(came, first + 0.5);
    freeAt[freeAt.indexOf(first)] = began + took;
    return write(came, began, took);
  });
}

/** A request that asks for a connection after 5 ms, and has it while `pay` works. */
function transactions(size: number, spans: (came: number, began: number, ended: number) => readonly Written[]) {
  return queueFor(size, (came, began, took) => ({
    name: 'buy',
    at: came - 5,
    took: began + took - came + 5,
    below: [...spans(came, began, began + took), pay(began + 11, took - 16)],
  }));
}

const insert = (began: number): Written => query('INSERT INTO orders VALUES (1)', began + 1, 9);
const update = (ended: number): Written => query('UPDATE orders SET paid = 1', ended - 4, 4);

const stacks: readonly (readonly [string, string, Parameters<typeof transactions>[1]])[] = [
  [
    'pg',
    'nodejs',
    (came, began, ended) => [
      checkout('pg-pool.connect', came, began - came),
      query('BEGIN', began, 0.5),
      insert(began),
      query('COMMIT', ended - 4, 4),
    ],
  ],
  [
    'SQLAlchemy beside psycopg2',
    'python',
    (came, began, ended) => [
      checkout('connect', came, began - came),
      insert(began),
      { ...insert(began + 0.1), took: 8, library: 'psycopg2' },
      update(ended),
    ],
  ],
  [
    'SQLAlchemy, whose commit has no span',
    'python',
    (came, began) => [checkout('connect', came, began - came), insert(began)],
  ],
  ['HikariCP, whose checkout has no span', 'java', (_came, began, ended) => [insert(began), update(ended)]],
  [
    'database/sql',
    'go',
    (_came, began, ended) => [query('BEGIN', began, 0.5), insert(began), query('COMMIT', ended - 4, 4)],
  ],
];

describe.each(stacks)('a transaction around a call, traced by %s', (_name, language, spans) => {
  test('gives the size of a pool that was full, and holds its connection', () => {
    const { shop } = partsOf(otlp(transactions(3, spans), language));
    expect(shop).toMatchObject({ pool: 3, workers: 'unlimited', blocking: ['python', 'java'].includes(language) });
    expect(shop).toHaveProperty(
      'endpoints.buy',
      expect.arrayContaining([{ call: 'postgresql/INSERT orders', hold: true }]),
    );
  });

  test('gives no limit where nobody has waited', () => {
    expect(partsOf(otlp(transactions(100, spans), language))).toMatchObject({ shop: { pool: 'unlimited' } });
  });
});

test('a connection is taken for as long as its transaction lasts, without the wait for it', () => {
  const { document } = simulated(otlp(transactions(3, stacks[0]![2])), registry).source!;
  // Three connections of 200 ms serve 15 requests a second, of which `pay` then has 2.8 at once.
  expect(predict(document)).toMatchObject({
    limit: { name: 'shop.pool', value: 3, requestsPerS: expect.closeTo(15, -0.3) },
    unknown: expect.arrayContaining([expect.objectContaining({ name: 'pay.cores', needed: 3 })]),
  });
  expect(predict(withPoolSize(document, 'pay.cores', 1))!.limit).toMatchObject({ name: 'pay.cores', origin: 'given' });
});

test('a call after a query is reported where no span says whether the connection was kept', () => {
  expect(settingOf(otlp(transactions(100, stacks[2]![2]), 'python')).guessed).toContain('hold');
  expect(settingOf(otlp(transactions(100, stacks[0]![2]))).guessed).not.toContain('hold');
});

test('work between two queries of a transaction is done with the connection in hand', () => {
  const below = (at: number) => [query('BEGIN', at + 2, 1), query('COMMIT', at + 53, 1)];
  expect(partsOf(otlp(each(3, (at) => ({ name: 'buy', at, took: 54, below: below(at) }))))).toHaveProperty(
    'shop.endpoints.buy',
    [
      { work: { min: '2ms', max: '2ms' } },
      { call: 'postgresql/BEGIN', hold: true },
      { work: { min: '50ms', max: '50ms' } },
      { call: 'postgresql/COMMIT' },
    ],
  );
});

test('what a call takes beyond its callee’s span, such as a handshake, is done with the connection in hand', () => {
  const requests = each(3, (at, number): Written => {
    const handshake = number === 0 ? 0 : 30;
    const below = [pay(at + 3 + handshake, 50)];
    const client: Written = { name: 'POST', kind: 'client', at: at + 3, took: handshake + 50, below };
    const steps = [query('BEGIN', at + 2, 1), client, query('COMMIT', at + handshake + 53, 1)];
    return { name: 'buy', at, took: handshake + 54, below: steps };
  });
  expect(partsOf(otlp(requests))).toHaveProperty('shop.endpoints.buy', [
    { work: { min: '2ms', max: '2ms' } },
    { call: 'postgresql/BEGIN', hold: true },
    { work: expect.objectContaining({ max: expect.stringMatching(/^3\d(\.\d)?ms$/) }) },
    { call: 'pay/pay' },
    { call: 'postgresql/COMMIT' },
  ]);
});

test('a full pool is a limit beside a larger one to another database, which keeps its own size', () => {
  const reports = each(8, (_at, number): Written => {
    const below = [query('SELECT 1', number + 1, 50, { 'db.system.name': 'mysql' })];
    return { name: 'report', at: number, took: 52, below };
  });
  const { document } = simulated(otlp([...transactions(3, stacks[0]![2]), ...reports]), registry).source!;
  expect(document).toHaveProperty('parts.shop.endpoints.report.1', { call: 'mysql/SELECT', pool: 'unlimited' });
  expect(predict(document)!.limit).toMatchObject({ name: 'shop.pool', value: 3 });
});

test('a span that a stall has ended late does not make its pool larger', () => {
  const late = ({ below = [], ...request }: Written): Written => ({
    ...request,
    took: request.took + 13,
    below: below.map((span, at) => (at === below.length - 2 ? { ...span, took: span.took + 13 } : span)),
  });
  const requests = transactions(3, stacks[0]![2]);
  expect(partsOf(otlp(requests.with(75, late(requests[75]!))))).toMatchObject({ shop: { pool: 3 } });
});

test('a given pool that is smaller than what the recording had in use is reported', () => {
  const { document } = simulated(otlp(transactions(100, stacks[0]![2])), registry).source!;
  const tooFew = { key: 'warning.too-few-workers', args: expect.objectContaining({ name: 'shop.pool' }) };
  expect(recordedWarnings(withPoolSize(document, 'shop.pool', 2))).toContainEqual(tooFew);
  expect(recordedWarnings(withPoolSize(document, 'shop.pool', 50))).not.toContainEqual(tooFew);
});

test('a model says that its traces lack spans', () => {
  const trace = otlp([{ name: 'get', at: 0, took: 9, more: { parentSpanId: 'ff' } }]);
  expect(warningsOf(simulated(trace, registry), registry)).toContainEqual({ key: 'warning.guessed-parents', args: {} });
});

test('threads that are all taken show as a gap between the caller’s span and the server’s', () => {
  const requests = queueFor(3, (came, began, took) => {
    const whole = { at: came - 1, took: began + took - came + 2 };
    return { name: 'buy', ...whole, below: [{ name: 'POST', kind: 'client', ...whole, below: [pay(began, took)] }] };
  });
  expect(partsOf(otlp(requests, 'python'))).toMatchObject({ shop: { workers: 'unlimited' }, pay: { workers: 3 } });
});

test('queries whose starts are rounded to milliseconds follow each other', () => {
  const below = (at: number) => [
    query('SELECT 1', at + 1, 90.7),
    query('SELECT 1', at + 91, 0.6),
    query('SELECT 1', at + 92, 90),
  ];
  const { shop } = partsOf(otlp(each(3, (at) => ({ name: 'list', at, took: 184.3, below: below(at) }))));
  expect(shop).toHaveProperty('endpoints.list', [
    { work: { min: '3ms', max: '3ms' } },
    ...each(3, () => ({ call: 'postgresql/SELECT' })),
  ]);
});

test('queries differ by caller and statement, but not by their values', () => {
  const asking = (service: string, text: string, at: number): Written => ({
    name: 'get',
    service,
    at,
    took: 9,
    below: [query(text, at, 5)],
  });
  const requests = each(3, (at, number) => [
    asking('shop', `SELECT a FROM items WHERE key = 'secret ${number}'`, at),
    asking('shop', 'SELECT sum(a) FROM items', at + 100),
    asking('reports', 'SELECT sum(a) FROM items', at + 200),
  ]);
  const { endpoints } = partsOf(otlp(requests.flat()))['postgresql'] as JsonObject;
  expect(Object.keys(endpoints!)).toEqual(['SELECT items (shop)', 'SELECT items 2 (shop)', 'SELECT items (reports)']);
});

test('hosts tell databases apart, and namespaces services', () => {
  const requests = ['eu', 'us'].map((place, at): Written => ({
    name: 'get',
    at: 1000 * at,
    took: 9,
    resource: { 'service.namespace': place },
    below: [
      {
        ...query('SELECT 1', 1000 * at, 5, { 'server.address': `${place}-db` }),
        resource: { 'service.namespace': place },
      },
    ],
  }));
  expect(Object.keys(partsOf(otlp(requests))).join()).toMatch(
    /^clients,shop.eu,postgresql.eu-db,shop.us,postgresql.us-db$/,
  );
});

test('health checks are left out with their calls, and routes come from paths', () => {
  const get = (path: string, at: number, below: readonly Written[] = []): Written => ({
    name: 'GET',
    at,
    took: 9,
    tags: { 'http.request.method': 'GET', 'url.path': path },
    below,
  });
  const trace = otlp(
    each(2, (at) => [get(`/items/${at}`, at), get('/healthz', at + 50, [query('SELECT 1', at + 51, 1)])]).flat(),
  );
  expect(partsOf(trace)).toEqual({
    clients: expect.objectContaining({ calls: 'shop/GET /items/{id}' }),
    shop: expect.anything(),
  });
  expect(trafficIn(trace).ignored).toEqual(['GET /healthz']);
});

test.each([
  [200, 1],
  [404, undefined],
])('a span with the status ERROR and HTTP %i gives errors: %s', (status, errors) => {
  const more = { status: { code: 2 } };
  const trace = otlp([{ name: 'get', at: 0, took: 9, tags: { 'http.response.status_code': status }, more }]);
  expect(partsOf(trace)).toHaveProperty('shop.endpoints.get', [{ work: expect.anything(), errors }]);
});

test('a client’s span with a further child is paired with its server’s', () => {
  const below: Written[] = [{ name: 'tcp.connect', kind: 'internal', at: 1, took: 1 }, pay(2, 90)];
  const client: Written = { name: 'POST', kind: 'client', at: 1, took: 50, more: { status: { code: 2 } }, below };
  expect(partsOf(otlp([{ name: 'buy', at: 0, took: 60, below: [client] }]))).toHaveProperty(
    'shop.endpoints.buy.1.timeout',
    '50ms',
  );
});

test('a stated sampling rate is named, and the needs are those of the whole load', () => {
  const model = simulated(
    otlp(each(10, (at) => ({ name: 'get', at, took: 9, more: { traceState: 'ot=th:fd70a4' } }))),
    registry,
  );
  expect(model.source!.document).toMatchObject({
    parts: { clients: { rate: '1/s' } },
    recorded: { requestsPerS: 100 },
  });
  const warnings = warningsOf(model, registry).filter(({ key }) => key.includes('sampl'));
  expect(warnings).toEqual([{ key: 'warning.sampled', args: { sampled: 100 } }]);
});

test('a call back to a caller keeps the load behind it', () => {
  const back: Written = { name: 'notify', service: 'shop', at: 2, took: 5, below: [query('SELECT 1', 3, 1)] };
  const { clients } = partsOf(otlp([{ name: 'buy', at: 0, took: 10, below: [{ ...pay(1, 8), below: [back] }] }]));
  expect(clients).toHaveProperty('calls', { 'shop/buy': '50%', 'shop/notify': '50%' });
});

const endOf = ({ at, took }: Written): number => at + took;
const buy = (at: number, below: readonly Written[]): Written => ({
  name: 'buy',
  at,
  took: Math.max(...below.map(endOf)) + 1 - at,
  below,
});
const modelOf = (requests: readonly Written[]) => simulated(otlp(requests), registry).source!.document;
const listMissed = (model: JsonObject) => listEndpoints(model).filter(({ misses }) => misses);

describe('a pool for the calls to a service', () => {
  /** Requests that ask for `calls` calls of about 80 ms at once, at 70% of what `size` places can do. */
  function fanOut(size: number, calls: number, scope: 'service' | 'request'): readonly Written[] {
    const [uniform, shared] = [createUniform(), each(size, () => 0)];
    let came = 0;
    return each(150, () => {
      came -= (80 * calls * Math.log(uniform())) / (size * 0.7);
      const freeAt = scope === 'service' ? shared : each(size, () => 0);
      const below = each(calls, () => {
        const first = Math.min(...freeAt);
        const call = pay(Math.max(came + 20, first + 0.1), 50 + 60 * uniform());
        freeAt[freeAt.indexOf(first)] = endOf(call);
        return call;
      });
      return buy(came, below);
    });
  }

  test.each([
    [3, 6],
    [1, 2],
    [4, 1],
    [8, 3],
    [32, 10],
  ])('of size %i gives way first, with %i calls a request', (size, calls) => {
    const { limit } = predict(modelOf(fanOut(size, calls, 'service')))!;
    expect(limit).toMatchObject({ name: 'shop.pool/pay', value: size });
    expect((limit!.requestsPerS * calls * 0.08) / size).toBeCloseTo(1, 1);
  });

  test('is waited for without work, and can be resized by its name', () => {
    const model = simulated(otlp(fanOut(3, 6, 'service')), registry);
    const steps = (pool: number) => [
      { work: expect.objectContaining({ p99: '21ms' }) },
      { parallel: each(6, () => ({ call: 'pay/pay', pool })) },
    ];
    expect(withPoolSize(model.source!.document, 'shop.pool/pay', 5)).toHaveProperty(
      'parts.shop.endpoints.buy',
      steps(5),
    );
    const { document } = withSourceSettings(model, { 'shop.pool/pay': 6 }, registry)!.source!;
    expect(document).toHaveProperty('parts.shop.endpoints.buy', steps(6));
    expect(listPoolSizes(document)).toContainEqual(
      expect.objectContaining({ kind: 'calls', value: 6, origin: 'given' }),
    );
  });

  test.each([1, 3, 6])('is not inferred where each request makes %i of its calls at a time', (size) => {
    expect(JSON.stringify(partsOf(otlp(fanOut(size, 6, 'request'))))).not.toContain('pool');
  });

  test('is not inferred where requests wait for a thread', () => {
    const parts = partsOf(otlp(queueFor(3, (came, began, took) => buy(came, [pay(began + 1, took - 2)]))));
    expect(parts).toHaveProperty('shop.workers', 3);
    expect(JSON.stringify(parts)).not.toContain('pool');
  });
});

describe('calls that fail one time in five', () => {
  /** Each request makes its calls one after the other, and pauses for 30 ms before a retry. */
  function loop(countCalls: (number: number) => number, retries: number): readonly Written[] {
    const uniform = createUniform();
    return each(150, (at, number) => {
      const below: Written[] = [];
      for (let [done, attempt] = [0, 0]; done < countCalls(number);) {
        const failed = uniform() < 0.2;
        const start = (below.length > 0 ? endOf(below.at(-1)!) : at) + (attempt > 0 ? 30 : 1);
        below.push({ ...pay(start, 10), more: { status: { code: failed ? 2 : 0 } } });
        [done, attempt] = failed && attempt < retries ? [done, attempt + 1] : [done + 1, 0];
      }
      return buy(at, below);
    });
  }
  const lengths = [
    ['four calls', () => 4],
    ['one to six calls', (number: number) => 1 + (number % 6)],
  ] as const;

  test.each(lengths)('fail no request of %s if they are retried', (_name, countCalls) => {
    const model = modelOf(loop(countCalls, 9));
    expect(model).toHaveProperty('parts.shop.endpoints.buy.1', { call: 'pay/pay', retries: expect.any(Number) });
    expect(listEndpoints(model).map((endpoint) => endpoint.simulated.failed)).toEqual([0, 0]);
  });

  test('give the number of retries and their pause where the caller gave up', () => {
    expect(partsOf(otlp(loop(() => 1, 1)))).toMatchObject({
      shop: { backOff: '60ms', endpoints: { buy: [{ work: { max: '2ms' } }, { retries: 1, optional: true }] } },
    });
  });

  test.each(lengths)('are optional, and not retried, in a loop of %s that ignores failures', (_name, countCalls) => {
    expect(partsOf(otlp(loop(countCalls, 0)))).toHaveProperty('shop.endpoints.buy.1', {
      call: 'pay/pay',
      optional: true,
    });
  });
});

test('queries without a parent span are made beside the requests, which do not wait for them', () => {
  const polls = each(40, (at) => query('SELECT * FROM outbox', at / 2, 100));
  const model = modelOf([...each(20, (at) => buy(at, [query('SELECT 1', at + 1, 10)])), ...polls]);
  expect(model).toMatchObject({ recorded: { requestsPerS: 1, guessed: expect.arrayContaining(['background']) } });
  expect(listMissed(model)).toEqual([]);
});

test('an assumed balancer has no HTTP checks, which would take busy instances out', () => {
  const requests = each(40, (at, number) => ({ ...pay(at, 10), resource: { 'service.instance.id': number % 2 } }));
  expect(partsOf(otlp(requests))['pay-lb']).toMatchObject({ policy: 'round-robin', healthCheck: 'tcp' });
});

test('the gap around a first call counts once', () => {
  const model = modelOf([buy(0, [{ name: 'POST', kind: 'client', at: 1, took: 20, below: [pay(8, 5)] }])]);
  expect(listEndpoints(model).map((endpoint) => endpoint.simulated.p50 / 1e6)).toEqual([22, 20]);
  expect(model.recorded).toHaveProperty('compared.0.simulated.latency', '22ms');
});

test('a p99 that is off by half is a miss, however few the requests', () => {
  // The model's calls to an endpoint are independent, so it has no request in which all are slow.
  const model = modelOf(
    each(20, (at, number) => {
      const took = number === 0 ? 90 : 5;
      return buy(
        at,
        each(10, (_at, place) => pay(at + place * took, took)),
      );
    }),
  );
  expect(listMissed(model)).toMatchObject([{ name: 'shop/buy' }]);
});

test.each<Tags>([
  { 'server.service.name': 'bank', 'server.address': 'proxy' },
  { 'service.peer.name': 'bank', 'server.address': 'proxy' },
  { 'peer.service': 'bank', 'server.address': 'proxy' },
  { 'rpc.method': 'bank/Charge' },
  { 'rpc.service': 'bank', 'rpc.method': 'Charge' },
])('a callee without spans is named by %o', (tags) => {
  expect(partsOf(otlp([buy(0, [{ name: 'charge', kind: 'client', at: 1, took: 5, tags }])]))).toHaveProperty('bank');
});

describe('messages', () => {
  const kafka = (kind: Written['kind'] & string, at: number, took: number, tags: Tags = {}): Written => ({
    name: 'orders',
    kind,
    at,
    took,
    tags: { 'messaging.system': 'kafka', 'messaging.destination.name': 'orders', ...tags },
  });
  const billing = (at: number, took: number, tags: Tags = {}): Written => ({
    ...kafka('consumer', at, took, tags),
    service: 'billing',
  });

  test('of a batch share its time, and partitions are a limit only where spans name them', () => {
    const batches = (tags: Tags) =>
      partsOf(otlp(each(2, (at) => billing(at, 400, { 'messaging.batch.message_count': 5, ...tags }))));
    expect(batches({})).toMatchObject({
      billing: { endpoints: { messages: [{ work: { max: '80ms' } }] } },
      kafka: { partitions: 'unlimited' },
    });
    expect(batches({ 'messaging.destination.partition.id': 5 })).toMatchObject({ kafka: { partitions: 6 } });
  });

  test('may be sent and settled in a client’s span, and their consumer is compared with its recording', () => {
    const requests = each(4, (at): Written[] => [
      { name: 'buy', at, took: 9, below: [kafka('client', at + 1, 2, { 'messaging.operation.type': 'send' })] },
      {
        ...billing(at + 9, 20, { 'messaging.destination.partition.id': 0 }),
        more: { status: { code: 2 } },
        below: [kafka('client', at + 25, 2, { 'messaging.operation.type': 'settle' })],
      },
    ]);
    const { parts, recorded } = simulated(otlp(requests.flat()), registry).source!.document;
    expect(Object.keys(parts!).toSorted()).toEqual(['billing', 'clients', 'kafka', 'shop']);
    const figures = expect.objectContaining({ count: 4, failed: 4, p50: '20ms' });
    expect(recorded).toHaveProperty(
      'endpoints',
      expect.arrayContaining([{ name: 'billing/messages', recorded: figures, simulated: figures }]),
    );
  });
});

test('Jaeger: a span that follows from its parent is not awaited, and the resource may stand among a span’s tags', () => {
  const data = each(2, (at, number) => {
    const span = (spanID: string, serviceName: string, duration: number, references: Json) => ({
      traceID: String(at + 1),
      spanID,
      operationName: 'send',
      startTime: 1e15 + 1000 * at,
      duration,
      references,
      process: { serviceName },
      tags: [{ key: 'service.instance.id', value: `i${number}` }],
    });
    return {
      spans: [span('a', 'shop', 9000, []), span('b', 'mail', 5000, [{ refType: 'FOLLOWS_FROM', spanID: 'a' }])],
    };
  });
  expect(partsOf(readTraces({ data }, 'Jaeger', 'trace'))).toMatchObject({
    shop: { count: 2, endpoints: { send: [{ work: { max: '9ms' } }, { call: 'mail/send', async: true }] } },
  });
});

test('Zipkin: tags that come later belong to their span', () => {
  const span = { traceId: '1', id: '1', localEndpoint: { serviceName: 'shop' } };
  const parts = [
    { ...span, name: 'get', kind: 'SERVER', timestamp: 1e15, duration: 9000 },
    { ...span, tags: { error: 'late' } },
  ];
  const trace = readTraces(parts, 'Zipkin', 'trace');
  expect(partsOf(trace)).toHaveProperty('shop.endpoints.get.0.errors', 1);
  expect(warningsOf(trace, registry).map(({ key }) => key)).not.toContain('warning.spans-left-out');
});

// A drawing of an architecture, read as a system.
import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { objectIn, type JsonObject } from '../../core/util/json.ts';
import { catalogOf } from '../../dev/testing/catalog.ts';
import { registry } from '../../protocols/registry.ts';
import { asGraph, asScenario, loadFile } from '../file.ts';
import { drawioModel, excalidrawFile } from '../testing/drawings.ts';
import { loaded } from '../testing/load.ts';
import { bytesOf, fixture } from '../testing/read.ts';
import { InputError } from '../text/input-error.ts';

async function documentOf(text: string): Promise<JsonObject> {
  const opened = await loadFile('drawing', bytesOf(text), catalogOf(registry), { simulate: true });
  return asScenario(opened).source!.document;
}

const chart = (...lines: readonly string[]) => documentOf(['flowchart LR', ...lines].join('\n'));
const partsOf = async (...lines: readonly string[]) => objectIn((await chart(...lines))['parts']);
const leftOutOf = async (...lines: readonly string[]) => objectIn((await chart(...lines))['imported'])['leftOut'];

test('a flowchart gives roles, counts, calls and messages', async () => {
  expect((await documentOf(new TextDecoder().decode(fixture('architecture.mmd'))))['parts']).toEqual({
    browser: { is: 'clients', rate: '20/s', calls: 'nginx' },
    nginx: { is: 'balancer', like: 'nginx', calls: 'orders-api' },
    'orders-api': { is: 'service', count: 3, calls: ['redis-cache', 'postgresql'], publishes: 'kafka' },
    'redis-cache': { is: 'cache' },
    postgresql: { is: 'database' },
    kafka: { is: 'kafka' },
    'mail-worker': { is: 'service', consumes: 'kafka' },
  });
});

test('without the option a drawing is a network, and the error names the option', async () => {
  const opened = await loaded('architecture.mmd');
  expect(() => asScenario(opened)).toThrow('--simulate');
  expect(asGraph(await loaded('x', excalidrawFile)).links).toHaveLength(3);
});

test.each([
  ['draw.io', `<mxfile><diagram>${drawioModel}</diagram></mxfile>`],
  ['the clipboard of draw.io', encodeURIComponent(drawioModel)],
  ['Excalidraw', excalidrawFile],
])('%s gives the parts, and keeps their places', async (_format, text) => {
  const { parts, positions } = await documentOf(text);
  expect(parts).toEqual({
    browser: { is: 'clients', rate: '20/s', calls: 'orders-api' },
    'orders-api': { is: 'service', count: 2, calls: ['orders', 'redis'] },
    orders: { is: 'database' },
    redis: { is: 'cache' },
  });
  expect(positions).toEqual({ browser: [0, 110], 'orders-api': [200, 110], orders: [400, 0], redis: [400, 220] });
});

test.each([
  ['[User Service]', 'service'],
  ['[User<br>Service]', 'service'],
  ['[UserDB]', 'database'],
  ['[(Users)]', 'database'],
  ['[("Sessions<br/>Redis :6379")]', 'cache'],
  ['[Redis Server]', 'cache'],
  ['[Billing<br>Spring and MySQL]', 'service'],
  ['[Kafka consumer]', 'service'],
  ['[Message broker — Kafka]', 'kafka'],
  ['[Job queue]', 'rabbitmq'],
  ['[Amazon RDS]', 'database'],
  ['[Payment gateway]', 'service'],
  ['[HTTP client]', 'service'],
  ['[订单数据库]', 'database'],
  ['[Redis集群]', 'cache'],
  ['[消息队列]', 'rabbitmq'],
  ['[用户服务]', 'service'],
])('the box %s behind a service is a %s', async (box, kind) => {
  const [, , part] = Object.values(await partsOf(`Browser --> API --> x${box}`));
  expect(part).toMatchObject({ is: kind });
});

test.each([
  ['web ×3', 3],
  ['web (4 replicas)', 4],
  ['2x web', 2],
  ['web<br>3 个实例', 3],
  ['web<br>x86', undefined],
])('"%s" has the count %s', async (label, count) => {
  expect(objectIn((await partsOf(`User --> w["${label}"]`))['web'])['count']).toBe(count);
});

describe('arrows', () => {
  test('answers, flows of data and lines without a head become calls away from the clients', async () => {
    const lines = ['API --> Browser', 'Browser --> API', 'Stock --- API', 'MySQL --> Stock'];
    expect(await partsOf(...lines)).toMatchObject({
      browser: { calls: 'api' },
      api: { calls: 'stock' },
      stock: { calls: 'mysql' },
    });
    expect(await leftOutOf(...lines)).toEqual([]);
  });

  test('tools, lone boxes and the arrow that closes a cycle are named as left out', async () => {
    expect(await leftOutOf('User --> a --> b --> c --> a', 'Prometheus --> a', 'note')).toEqual([
      'prometheus',
      'note',
      'c → a',
    ]);
  });

  test('a proxy balances replicas, and shares the requests among different programs', async () => {
    expect((await partsOf('nginx --> web1 & web2'))['nginx']).toMatchObject({ is: 'balancer' });
    expect((await partsOf('nginx --> cart & search'))['nginx']).toMatchObject({
      is: 'service',
      callShares: [0.5, 0.5],
    });
  });

  test('a replica is an instance of its database', async () => {
    expect((await partsOf('API --> p[(Primary)] -. replication .-> r[(Copy)]'))['primary']).toEqual({
      is: 'database',
      count: 2,
    });
  });

  test('an arrow to a group reaches its entry', async () => {
    const parts = await partsOf('User --> back', 'subgraph back [Back end]', 'api --> stock --> db', 'end');
    expect(parts['user']).toMatchObject({ calls: 'api' });
  });

  test('a request passes through DNS and firewalls', async () => {
    expect((await partsOf('User --> r[Route 53] --> WAF --> API'))['user']).toMatchObject({ calls: 'api' });
  });

  test('a consumer may point at its queue', async () => {
    const parts = await partsOf('User --> API --> Kafka', 'Mail -->|subscribes| Kafka', 'Worker --> Kafka');
    expect(parts).toMatchObject({
      api: { publishes: 'kafka' },
      mail: { consumes: 'kafka' },
      worker: { consumes: 'kafka' },
    });
  });

  test('a stage that writes to the broker that it reads does not hear itself', async () => {
    expect(await partsOf('User --> API --> Kafka --> Enrich --> Kafka --> Index')).toMatchObject({
      enrich: { consumes: 'kafka/api', publishes: 'kafka/enrich' },
      index: { consumes: 'kafka/enrich' },
    });
  });
});

test('groups that are named like regions are regions, and others are not', async () => {
  const groups = [
    'subgraph "AWS us-east-1"',
    'subgraph Backend',
    'a',
    'end',
    'end',
    'subgraph eu [Region: Frankfurt]',
    'b',
    'end',
  ];
  expect(await chart(...groups, 'User --> a --> b')).toMatchObject({
    parts: { a: { region: 'us-east-1' }, b: { region: 'frankfurt' } },
    links: { between: { latency: '40ms' } },
  });
});

test('no address or password of a label reaches the scenario', async () => {
  const document = await chart('API --> d[("postgres://admin:hunter2@db.internal/shop")]', 'x["10.1.2.3"]');
  expect(JSON.stringify(document)).not.toMatch(/hunter2|internal|10.1.2.3/);
});

test('any arrows between any boxes give a system that runs, or say that there is none', async () => {
  const box = fc.constantFrom(
    ...'User Client nginx LB web1 web2 API Worker Redis Cache MySQL Replica Kafka Topic RabbitMQ Queue MQTT Grafana group'.split(
      ' ',
    ),
  );
  const arrow = fc.tuple(box, fc.constantFrom('-->', '---', '<-->', '-->|reads|'), box).map((each) => each.join(' '));
  await fc.assert(
    fc.asyncProperty(fc.array(arrow, { minLength: 1, maxLength: 25, size: 'max' }), async (lines) => {
      const error = await chart('subgraph group', 'web2 & Cache', 'end', ...lines).then(
        () => null,
        (thrown: unknown) => (thrown instanceof InputError && thrown.message.startsWith('No arrow') ? null : thrown),
      );
      expect(error).toBeNull();
    }),
    { seed: 1, numRuns: 150 },
  );
});

test('a cache that is described as a broker carries messages', async () => {
  expect(await partsOf('User --> API -->|enqueue| R[("Redis (Celery broker)")] --> Worker')).toMatchObject({
    api: { publishes: 'redis' },
    worker: { consumes: 'redis' },
  });
});

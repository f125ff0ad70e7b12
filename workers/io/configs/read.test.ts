import { describe, expect, test } from 'vitest';
import { measure } from '../../analysis/sweep/measure.ts';
import type { Scenario } from '../../core/model/scenario.ts';
import { SECOND } from '../../core/model/time.ts';
import { catalog, registry } from '../../protocols/registry.ts';
import { asScenario, loadFile } from '../file.ts';
import { warningsOf } from '../scenarios/warnings.ts';
import { writtenWarning } from '../scenarios/written-warning.ts';

const SECRET = 'hunter2';

const definitions = JSON.stringify({
  rabbit_version: '4.1.0',
  users: [{ name: 'admin', password_hash: SECRET }],
  vhosts: [{ name: '/', description: SECRET }, { name: 'test' }],
  parameters: [{ component: 'shovel', name: 'copy', value: { 'src-uri': `amqp://admin:${SECRET}@old` } }],
  global_parameters: [{ name: 'cluster_name', value: SECRET }],
  queues: [
    { name: 'orders', vhost: '/', durable: true, arguments: { 'x-max-length': 5, 'x-token': SECRET } },
    { name: 'mail', vhost: '/', durable: true, arguments: { 'x-queue-type': 'quorum' } },
    { name: 'debug', vhost: 'test', durable: true },
  ],
  exchanges: [
    { name: 'shop', vhost: '/', type: 'topic', arguments: {} },
    { name: 'post', vhost: '/', type: 'headers', arguments: {} },
  ],
  bindings: [
    { source: 'shop', vhost: '/', destination: 'orders', destination_type: 'queue', routing_key: 'order.*' },
    {
      source: 'post',
      vhost: '/',
      destination: 'mail',
      destination_type: 'queue',
      arguments: { 'x-match': 'all', kind: 'mail' },
    },
  ],
});

const producer = `acks=1
linger.ms : 20
batch.size=lots
bootstrap.servers=${SECRET}:9092
sasl.jaas.config=org.apache.kafka.common.security.plain.PlainLoginModule required \\
  password="${SECRET}";
ssl.keystore.key=BEGIN
${SECRET}
`;

const nginx = `http {
  map $http_key $client { ${SECRET} partner; }
  proxy_read_timeout 1m30s;
  upstream api {
    least_conn; # ${SECRET}
    server ${SECRET}.internal:8080 weight=5 max_fails=3 fail_timeout=1m30s;
    server 10.0.0.2 max_fails=3 fail_timeout=90;
    server 10.0.0.3 backup;
    keepalive 32;
  }
  server { location / { proxy_set_header Authorization "Bearer ${SECRET}; {"; proxy_pass http://api/v1; } }
}`;

const haproxy = `userlist admins
  user admin insecure-password ${SECRET}
defaults
  timeout server 2500
  default-server check inter 500ms fall 2
backend web
  balance source
  hash-type consistent
  stats auth admin:${SECRET}
  server a 10.0.0.1:80 weight 3 cookie ${SECRET} # weight 9
  server-template b 2 web.internal:80
  server c 10.0.0.9:80 backup
`;

const compose = `x-app: &app
  build: .
  environment: { DATABASE_URL: "postgres://app:${SECRET}@db/app" }
services:
  proxy: { image: "nginx:1.27", ports: ["80:80"], depends_on: [api] }
  api:
    <<: *app
    deploy: { replicas: 3 }
    command: serve --key ${SECRET}
    depends_on: { db: { condition: service_healthy }, cache: {}, bus: {} }
  billing: { <<: *app, depends_on: [bus] }
  db: { image: "postgres:17" }
  cache: { image: "docker.io/bitnami/redis:7" }
  bus: { image: "rabbitmq:4-management" }
  pgadmin: { image: dpage/pgadmin4, ports: ["5050:80"], depends_on: [db] }
`;

const open = async (name: string, text: string): Promise<Scenario> =>
  asScenario(await loadFile(name, new TextEncoder().encode(text), catalog));
const documentOf = async (name: string, text: string) => (await open(name, text)).source?.document;

const workload = (kind: string, name: string, container: object, spec: object = {}) =>
  `apiVersion: apps/v1
kind: ${kind}
metadata: { name: ${name}, namespace: shop }
spec: ${JSON.stringify({ ...spec, template: { metadata: { labels: { app: name } }, spec: { containers: [container] } } })}
---
{ apiVersion: v1, kind: Service, metadata: { name: ${name}-svc, namespace: shop }, spec: { selector: { app: ${name} } } }`;

const manifests = [
  workload('Deployment', 'web', {
    image: 'shop/web',
    envFrom: [{ configMapRef: { name: 'addresses' } }, { secretRef: { name: 'keys' } }],
    env: [{ name: 'GREETING', value: 'db-svc' }],
  }),
  workload(
    'Deployment',
    'api',
    {
      image: 'shop/api',
      env: [{ name: 'DSN', value: `postgres://api:${SECRET}@db-0.db-svc.shop.svc.cluster.local:5432/shop` }],
      readinessProbe: { periodSeconds: 2 },
    },
    { replicas: 3 },
  ),
  workload('StatefulSet', 'db', { image: 'postgres:17' }),
  'kind: ConfigMap\nmetadata: { name: addresses }\ndata: { API: "http://api-svc.shop:8080/v1" }',
  `kind: Secret\nmetadata: { name: keys }\nstringData: { DB_HOST: db-svc, PASSWORD: ${SECRET} }`,
  'kind: Ingress\nmetadata: { name: shop }\nspec: { rules: [{ http: { paths: [{ backend: { service: { name: web-svc } } }] } }] }',
  `kind: HorizontalPodAutoscaler
metadata: { name: web }
spec:
  scaleTargetRef: { name: web }
  minReplicas: 2
  maxReplicas: 6
  metrics: [{ resource: { name: cpu, target: { averageUtilization: 60 } } }]`,
].join('\n---\n');

describe.each([
  ['shop.yaml', manifests, 'containers.envFrom.secretRef (web), Secret (keys)'],
  ['definitions.json', definitions, 'shovel, global_parameters'],
  ['producer.properties', producer, '2 in all: batch.size, …'],
  ['nginx.conf', nginx, '2 in all: keepalive (api), map'],
  ['haproxy.cfg', haproxy, '1 in all: userlist'],
  ['compose.yaml', compose, '1 in all: service (pgadmin)'],
])('%s', (name, text, leftOut) => {
  test('runs, and delivers what is sent', async () => {
    const { metrics, violation } = measure(await open(name, text), registry, {
      until: 3 * SECOND,
      warmUp: { share: 0 },
    });
    expect(violation).toBeNull();
    expect(metrics['throughputPerS']).toBeGreaterThan(3);
    expect(metrics['reliability']).toBe(1);
  });

  test('says what is assumed and what is left out, and nothing else', async () => {
    const warnings = warningsOf(await open(name, text), registry).map(writtenWarning);
    expect(warnings.map(({ code }) => code)).toEqual([
      'imported',
      'left-out',
      ...(name.endsWith('.yaml') ? ['guessed-roles'] : []),
    ]);
    expect(warnings[1]?.text).toContain(leftOut);
  });

  // Links, recordings and saved files are made of the scenario alone.
  test('keeps no secret', async () => expect(JSON.stringify(await open(name, text))).not.toContain(SECRET));

  test('is known by its content, also as Windows writes it', async () => {
    const { processes } = await open('pasted.txt', `\uFEFF${text.replaceAll('\n', '\r\n')}`);
    expect(processes).toEqual((await open(name, text)).processes);
  });
});

test('RabbitMQ gets messages that its bindings pass on', async () => {
  expect(await documentOf('definitions.json', definitions)).toMatchObject({
    run: { rabbitmq: { vhost: '/', exchange: 'shop', messageKeys: ['order.any'], consume: ['orders', 'mail'] } },
    workload: [{ request: { exchange: 'post', headers: { kind: 'mail' } } }],
  });
});

test.each([
  [producer, { acks: '1', 'linger.ms': 20, 'enable.idempotence': false, brokers: 3 }],
  [
    'node.id=1\nlog.retention.hours=2\noffsets.topic.replication.factor=1',
    { 'log.retention.ms': 7_200_000, brokers: 1, partitions: 1, 'offsets.topic.num.partitions': 50 },
  ],
  [
    'spring.kafka.consumer.max-poll-records=7\nspring.kafka.consumer.group-id=a',
    { 'max.poll.records': 7, 'auto.offset.reset': 'latest' },
  ],
  [
    'partition.assignment.strategy=org.apache.kafka.clients.consumer.CooperativeStickyAssignor',
    { 'partition.assignment.strategy': 'cooperative-sticky' },
  ],
])('Kafka’s properties, case %#', async (text, kafka) => {
  expect(await documentOf('a.properties', text)).toMatchObject({ parts: { kafka } });
});

test('an upstream keeps its policy, weights, limits and the timeout around it', async () => {
  const lb = {
    like: 'nginx',
    policy: 'least-connections',
    weights: [5, 1, 1],
    backups: ['api-3'],
    maxFails: [3, 3, 1],
    failTimeout: ['90s', '90s', '10s'],
    timeout: '90s',
  };
  expect(await documentOf('nginx.conf', nginx)).toMatchObject({ parts: { lb, api: { count: 3 } } });
});

test('a backend inherits its defaults', async () => {
  const lb = {
    policy: 'ring-hash',
    weights: [3, 1, 1, 1],
    healthInterval: '500ms',
    unhealthyAfter: 2,
    timeout: '2.5s',
  };
  expect(await documentOf('haproxy.cfg', haproxy)).toMatchObject({
    parts: { lb: { ...lb, like: 'haproxy', backups: ['web-4'] }, web: { count: 4 } },
  });
});

test('the services of a Compose file become parts by their images', async () => {
  expect((await documentOf('compose.yaml', compose))?.['parts']).toEqual({
    users: { is: 'clients', rate: '20/s', calls: 'proxy' },
    proxy: { is: 'balancer', like: 'nginx', calls: 'api' },
    api: { is: 'service', count: 3, calls: ['db', 'cache'], publishes: 'bus' },
    billing: { is: 'service', calls: 'db', consumes: 'bus' },
    db: { is: 'database' },
    cache: { is: 'cache' },
    bus: { is: 'rabbitmq', brokers: 1 },
  });
});

test('workloads become parts, which call the Services that their variables and ConfigMaps name', async () => {
  const pod = { is: 'service', restartBackOff: '10s' };
  const ingress = { is: 'balancer', like: 'nginx', connectTimeout: '5s', retries: 2 };
  expect((await documentOf('shop.yaml', manifests))?.['parts']).toEqual({
    users: { is: 'clients', rate: '20/s', calls: 'web-svc-ingress' },
    'web-svc-ingress': { ...ingress, maxFails: [0], retryAt: 'any', calls: 'web' },
    web: { ...pod, count: { min: 2, max: 6, target: '60%' }, deregisterAfter: '0s', calls: 'api' },
    api: { ...pod, count: 3, deregisterAfter: '6s', calls: 'db' },
    db: { is: 'database' },
  });
});

test.each(['__proto__', 'constructor', 'prototype'])('a workload may be called %s', async (name) => {
  const document = await documentOf('shop.yaml', workload('Deployment', name, { image: 'shop/web' }));
  expect(document?.['parts']).toMatchObject({ users: { calls: `${name}_2` }, [`${name}_2`]: { is: 'service' } });
});

test.each(['*', '!', '>'])('an error names the line of a password that begins with %s, and not the password', (sign) =>
  expect(open('shop.yaml', `apiVersion: v1\nkind: Secret\nstringData:\n  key: ${sign}${SECRET}`)).rejects.toThrow(
    new RegExp(`^(?!.*${SECRET}).*Line 4`, 's'),
  ),
);

test('manifests that were copied from a web page, with no-break spaces, give the same parts', async () => {
  const copied = manifests.replaceAll(': ', ':\u00a0').replaceAll('\n  ', '\n\u00a0 ');
  expect(await documentOf('shop.yaml', copied)).toEqual(await documentOf('shop.yaml', manifests));
});

test('a workload without a name is listed as left out', async () => {
  const document = await documentOf('shop.yaml', `${manifests}\n---\nkind: Pod\nmetadata: { generateName: job- }`);
  expect(document).toHaveProperty('imported.leftOut', expect.arrayContaining(['Pod (metadata.name)']));
});

test('a warning says that the balancer for a Service is no weak spot of the cluster', async () => {
  const pods = ['a', 'b'].map((name) => `kind: Pod\nmetadata: { name: ${name}, labels: { app: x } }`);
  const service = 'apiVersion: v1\nkind: Service\nmetadata: { name: api }\nspec: { selector: { app: x } }';
  const scenario = await open('shop.yaml', [service, ...pods].join('\n---\n'));
  expect(warningsOf(scenario, registry)).toContainEqual({ key: 'warning.selector', args: { name: 'api' } });
});

test('a label corrects a guessed role', async () => {
  const text = `services:
  dashboard: { image: grafana/grafana, labels: { netsplit.role: service }, depends_on: [store, debug] }
  store: { image: ours, labels: [netsplit.role=database] }
  debug: { image: ours, labels: [netsplit.role=none] }`;
  expect(await documentOf('compose.yaml', text)).toMatchObject({
    parts: { dashboard: { is: 'service', calls: 'store' }, store: { is: 'database' } },
  });
});

test.each([
  ['a.json', '{"queues": []}', 'no queue'],
  ['a.properties', 'greeting=hello', 'no setting of a Kafka'],
  ['a.conf', 'server {\n  listen 80;\n}', 'no upstream'],
  ['a.conf', 'upstream a {\n  server a;\n  server b\n}', 'Line 4, column 1'],
  ['a.conf', 'upstream a {\n  server a\n  server b;\n}', 'lacks its semicolon'],
  ['a.cfg', 'backend a\n  server a x disabled', 'no backend'],
  ['a.yml', 'services:\n  ui: { image: grafana/grafana }', 'no container'],
  ['a.yml', 'services:\n  a: { labels: [netsplit.role=queue] }', 'must be one of'],
  ['a.yaml', 'apiVersion: v1\nkind: Pod\nmetadata:\n  name: {{ .Release.Name }}', 'helm template'],
  ['a.yaml', 'apiVersion: v1\nkind: Pod\n---\nkind: [', 'ine 4'],
  ['a.yml', 'services:\n  a: [', 'ine 2'],
])('%s with %j is refused', async (name, text, said) => expect(open(name, text)).rejects.toThrow(said));

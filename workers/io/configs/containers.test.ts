// What Compose files and Kubernetes manifests become, and what the other readers name as left out.
import { describe, expect, test } from 'vitest';
import type { JsonObject } from '../../core/util/json.ts';
import { importCompose } from './compose.ts';
import { readContainerlab } from './containerlab.ts';
import { importHaproxy } from './haproxy.ts';
import { listNames, type Imported } from './imported.ts';
import { importKubernetes } from './kubernetes/manifests.ts';
import { importNginx } from './nginx.ts';
import { importRabbitmq } from './rabbitmq.ts';

const summary = ({ document, leftOut }: Imported) => ({
  parts: document['parts'] as { readonly [name: string]: JsonObject },
  names: listNames(leftOut),
  limits: leftOut.filter((one) => 'maximum' in one),
});

describe('Compose', () => {
  const importText = (text: string) => importCompose(['given'], (path) => (path === 'given' ? text : undefined));
  const compose = (...services: readonly string[]) => summary(importText(`services:\n  ${services.join('\n  ')}`));
  const web = 'web: { image: ours, ports: ["80:80"] }';

  test('a service takes from the one that it extends what it does not set itself', () => {
    const { parts, names } = compose(
      'web: { image: ours, ports: [80], environment: [DB_HOST=first, CACHE_HOST=kv], deploy: { replicas: 3 } }',
      'admin: { extends: web, environment: { DB_HOST: second } }',
      'first: { image: postgres }',
      'second: { extends: { service: first } }',
      'kv: { image: redis }',
    );
    expect(parts).toMatchObject({ admin: { count: 3, calls: ['second', 'kv'] }, second: { is: 'database' } });
    expect(names).toEqual([]);
  });

  test.each(['{ file: other.yaml, service: web }', 'nobody', 'app'])('extends: %s is named as left out', (from) => {
    expect(compose(web, `app: { image: ours, extends: ${from} }`).names).toEqual(['extends (app)']);
  });

  test('defaults of variables may be nested, and the empty profile is on', () => {
    const { parts } = compose(
      'web: { image: ours, ports: [80], environment: { CACHE: "${A:-${B:-redis://kv:6379}}" }, scale: "${N:-${M-3}}" }',
      'kv: { image: redis, profiles: [""] }',
      'other: { image: redis, profiles: [debug] }',
    );
    expect(parts).toEqual({
      users: parts['users'],
      web: { is: 'service', count: 3, calls: 'kv' },
      kv: { is: 'cache' },
    });
  });

  test.each([
    ['books: { image: ours, environment: [MYSQL_DATABASE=books] }', 'database'],
    ['user-db: { image: ours }', 'database'],
    ['store: { image: ours, expose: [5432] }', 'database'],
    ['store: { image: "mcr.microsoft.com/mssql/server:2019" }', 'database'],
    ['store: { image: redis/redis-stack-server }', 'cache'],
    ['bus: { image: confluentinc/cp-server }', 'kafka'],
    ['app: { image: ours, environment: [POSTGRES_PASSWORD=x], depends_on: [web] }', 'service'],
    ['app: { image: acme/kafka-consumer }', 'service'],
    ['app: { image: acme/admin-console-ui }', 'service'],
    ['app: { image: acme/report-exporter }', 'service'],
    ['setup: { image: ours, expose: [80] }', 'service'],
    ['grafana-server: { build: ./grafana, ports: [3000] }', undefined],
    ['registry: { image: acme/shop-discovery-server, ports: [8761] }', undefined],
    ['grafana: { image: ours }', 'service'],
    ['store: { image: ours, command: /usr/bin/redis-server --save 60 }', 'cache'],
    ['bus: { image: ours, command: [sh, -c, "sleep 5 && exec bin/kafka-server-start.sh a.conf"] }', 'kafka'],
    ['front: { image: ours, command: [nginx, -g, "daemon off;"], depends_on: [web] }', 'balancer'],
    ['warm-cache: { image: ours, command: celery -A shop worker }', 'service'],
    ['app: { image: ours, command: sh -c "./manage.py migrate && ./serve" }', 'service'],
    ['app: { image: ours, command: wait-for postgres -- node app.js }', 'service'],
    ['app: { image: ours, command: python manage.py migrate }', undefined],
    ['topics: { image: apache/kafka, entrypoint: [sh, -c], command: "kafka-topics --create; echo ok" }', undefined],
    ['monitor: { image: ours, command: celery -A shop flower, ports: [5555] }', undefined],
    ['otel-collector: { image: "${COLLECTOR_IMAGE}" }', undefined],
    ['jaeger: { image: "acme/${TRACER:?}:1", ports: [16686] }', undefined],
    ['redis: { image: $STORE, depends_on: [web] }', 'cache'],
    ['store: { image: $POSTGRES_IMAGE }', 'database'],
    ['grafana: { image: "${REGISTRY}/ours:${TAG}" }', 'service'],
    ['db-migrate: { image: ours }', undefined],
    ['app: { image: prom/node-exporter }', undefined],
  ])('%s is a %s', (service, kind) => expect(compose(web, service).parts[service.split(':')[0]!]?.['is']).toBe(kind));

  test('the scheme of an address tells a store, and says nothing of other hosts in the value', () => {
    const { parts } = compose(
      'web: { ports: [80], command: "--store=mongodb://me:pw@papers:10260 --api=http://api" }',
      'papers: { image: ours }',
      'api: { image: ours }',
    );
    expect(parts).toMatchObject({ papers: { is: 'database' }, api: { is: 'service' } });
  });

  const behindProxy = (services: readonly string[], labels = '') => {
    const names = services.map((service) => service.split(':')[0]).join();
    return compose(`proxy: { image: nginx, ports: [80], depends_on: [${names}], labels: [${labels}] }`, ...services)
      .parts;
  };

  test.each([
    ['site: { image: site }', 'api: { image: api }'],
    ['app-a: { build: ./site }', 'app-b: { build: ./api }'],
    ['site: { image: "shop:site" }', 'api: { image: "shop:api" }'],
    ['site: { image: shop, command: site }', 'api: { image: shop, command: api }'],
    ['site: { image: shop }', 'api: { image: shop, environment: [ROLE=api] }'],
  ])('%s cannot answer for %s behind a proxy, unless its label says so', (...services) => {
    expect(behindProxy(services)['proxy']).toMatchObject({ is: 'service', callShares: [0.5, 0.5] });
    expect(behindProxy(services, 'netsplit.role=balancer')['proxy']).toHaveProperty('is', 'balancer');
  });

  test.each([
    ['web1: { build: ., command: serve 1 }', 'web2: { build: ., command: serve 2 }'],
    ['blue: { image: "shop:1" }', 'green: { image: "shop:2" }'],
    ['left: { image: shop }', 'right: { image: shop }'],
  ])('%s and %s are replicas behind a proxy', (...services) => {
    expect(behindProxy(services)['proxy']).toHaveProperty('is', 'balancer');
  });

  test('replicas beside another program keep a balancer', () => {
    expect(behindProxy(['site: { image: site }', 'api1: { image: api }', 'api2: { image: api }'])).toMatchObject({
      proxy: { calls: ['site', 'api-upstream'] },
      'api-upstream': { is: 'balancer', like: 'nginx', calls: ['api1', 'api2'] },
    });
  });

  test.each(['\r  ', '\n\u00a0\u00a0'])('lines may begin with %j, as in manifests', (start) => {
    expect(summary(importText(`services:${start}${web}`))).toEqual(compose(web));
  });

  test('brokers of one name are a cluster, and others stand beside it', () => {
    const { parts } = compose(
      'web: { ports: [80], depends_on: [kafka1, kafka2, rabbit] }',
      'worker: { depends_on: [rabbit] }',
      ...['kafka1', 'kafka2'].map((name) => `${name}: { image: apache/kafka }`),
      'rabbit: { image: rabbitmq }',
    );
    expect(parts).toMatchObject({ web: { publishes: ['kafka1', 'rabbit'] }, worker: { consumes: 'rabbit' } });
    expect(parts['kafka1']).toEqual({ is: 'kafka', brokers: 2 });
  });

  test('a consumer does not call what publishes to it', () => {
    const { names } = compose(
      'web: { ports: [80], depends_on: [mq] }',
      'job: { depends_on: [mq, web] }',
      'mq: { image: rabbitmq }',
    );
    expect(names).toEqual(['job → web']);
  });

  test('an address may be an alias or stand in the command, and one that leads elsewhere is named', () => {
    const { parts, names } = compose(
      'web: { ports: [80], restart: always, command: "--api=http://inner:80", environment: { PAY_URL: "https://pay.test" }, cpus: 1 }',
      'api: { networks: { back: { aliases: [inner] } } }',
    );
    expect(parts['web']).toEqual({
      is: 'service',
      restartBackOff: '100ms',
      restartedBy: 'docker',
      deregisterAfter: '0s',
      calls: 'api',
    });
    expect(names).toEqual(['web → $PAY_URL', 'cpus (web)']);
  });
});

describe('Kubernetes', () => {
  const resource = (kind: string, name: string, spec: object, metadata: object = {}) => ({
    kind,
    metadata: { name, ...metadata },
    spec,
  });
  const deployment = (name: string, container: object = {}, spec: object = {}, pod: object = {}) => {
    const template = { metadata: { labels: { app: name.split('-')[0] } }, spec: { containers: [container], ...pod } };
    return resource('Deployment', name, { ...spec, template });
  };
  const service = (name: string, spec: object = {}) =>
    resource('Service', name, { selector: { app: name.split('-')[0] }, ...spec });
  const calling = (value: string) =>
    deployment('web', {
      env: [
        { name: 'A', value: 'api' },
        { name: 'URL', value },
      ],
    });
  const read = (...resources: readonly object[]) =>
    summary(importKubernetes(resources.map((one) => JSON.stringify(one)).join('\n---\n')));

  test('a Service over two Deployments chooses one of their pods', () => {
    const { parts } = read(
      calling('http://api'),
      service('api'),
      deployment('api', {}, { replicas: 9 }),
      deployment('api-canary'),
    );
    expect(parts).toMatchObject({
      web: { calls: 'api-service' },
      'api-service': { policy: 'random', calls: ['api', 'api-canary'] },
    });
  });

  test.each(['http://$(A)-2:80', 'api-2.shop.svc.cluster.local', 'api-0.api-2:80'])(
    '%s is the Service api-2',
    (url) => {
      expect(read(calling(url), service('api-2'), deployment('api')).parts['web']).toHaveProperty('calls', 'api');
    },
  );

  test.each([
    ['api-0.api:80', undefined],
    ['api-0.api:80,api-2.api:80', 2],
    ['api-0.api:80,api:80', 3],
  ])('of three pods, %s reaches only those that it names', (url, count) => {
    const pods = { ...deployment('api', {}, { replicas: 3 }), kind: 'StatefulSet' };
    const { parts, names } = read(calling(url), service('api'), pods);
    expect([parts['api']!['count'], names.length]).toEqual([count, count === 3 ? 0 : 1]);
  });

  test('a sidecar that is listed first does not replace the application', () => {
    const containers = [
      { name: 'logs', image: 'fluent/fluent-bit' },
      { name: 'app', image: 'acme/shop', env: [{ name: 'API_URL', value: 'http://api' }] },
    ];
    const { parts, names } = read(deployment('web', {}, {}, { containers }), service('api'), deployment('api'));
    expect([parts['web']!['calls'], names]).toEqual(['api', ['sidecar logs (web)']]);
  });

  test('an address may stand in a mounted ConfigMap, whose text may have braces', () => {
    const map = { kind: 'ConfigMap', metadata: { name: 'conf' }, data: { 'app.yaml': 'api:\n  host: api\n{{ x }}' } };
    const web = deployment('web', {}, {}, { volumes: [{ configMap: { name: 'conf' } }] });
    expect(read(web, map, service('api'), deployment('api')).parts['web']).toHaveProperty('calls', 'api');
  });

  test.each([
    [{}, true],
    [{ clusterIP: 'None' }, true],
  ])('a port for gRPC of a Service with %j keeps callers at one pod: %s', (spec, isKept) => {
    const { parts } = read(deployment('api'), service('api', { ports: [{ name: 'grpc' }], ...spec }));
    expect(parts['api']!['perConnection']).toBe(isKept);
  });

  test('callers are taken to use the first port, so a later one for gRPC is only named', () => {
    const { parts, names } = read(deployment('api'), service('api', { ports: [{ name: 'http' }, { name: 'grpc' }] }));
    expect([parts['api']!['perConnection'], names]).toEqual([undefined, ['ports.grpc (api)']]);
  });

  test('probes, the strategy and the grace period are read, and all else is named', () => {
    const container = {
      readinessProbe: { httpGet: { path: '/' }, initialDelaySeconds: 9000, periodSeconds: 2, timeoutSeconds: 5 },
      livenessProbe: { exec: { command: ['true'] } },
      resources: { limits: { cpu: 1 } },
      imagePullPolicy: 'Always',
    };
    const spec = { replicas: 10, minReadySeconds: 3, strategy: { rollingUpdate: { maxUnavailable: '15%' } } };
    const { parts, names, limits } = read(deployment('api', container, spec, { terminationGracePeriodSeconds: 5 }));
    expect(parts['api']).toMatchObject({
      deregisterAfter: '6s',
      killAfter: '30s',
      readyAfter: '3600s',
      gracePeriod: '5s',
    });
    expect(parts['api']).toMatchObject({ maxSurge: 3, maxUnavailable: 1 });
    expect(names).toEqual([
      'minReadySeconds (api)',
      'containers.readinessProbe.timeoutSeconds (api)',
      'containers.resources (api)',
    ]);
    expect(limits).toEqual([{ name: 'api: initialDelaySeconds', maximum: 3600 }]);
  });

  test('an autoscaler begins with the replicas, and has its behaviour', () => {
    const behavior = {
      scaleUp: { policies: [{ type: 'Pods', value: 2, periodSeconds: 60 }] },
      scaleDown: { stabilizationWindowSeconds: 30 },
    };
    const scaler = resource('HorizontalPodAutoscaler', 'api', {
      scaleTargetRef: { name: 'api' },
      maxReplicas: 9,
      behavior,
    });
    expect(read(deployment('api', {}, { replicas: 6 }), scaler).parts['api']!['count']).toEqual({
      min: 1,
      max: 9,
      initial: 6,
      scaleUp: [{ instances: 2, period: '60s' }],
      stabilisation: '30s',
    });
  });

  test('KEDA scales a consumer by its lag, and not to zero', () => {
    const triggers = [{ type: 'kafka', metadata: { lagThreshold: '50' } }];
    const scaler = resource('ScaledObject', 'keda', {
      scaleTargetRef: { name: 'web' },
      minReplicaCount: 0,
      maxReplicaCount: 3,
      triggers,
    });
    const { parts, names } = read(
      calling('bus:9092'),
      service('bus'),
      deployment('bus', { image: 'apache/kafka' }),
      scaler,
    );
    expect(parts['web']).toMatchObject({ consumes: 'bus', count: { min: 1, max: 3, backlog: 50 } });
    expect(names).toEqual(['minReplicaCount (keda)']);
  });

  test('an Ingress has its annotations for timeouts and retries, and names the others', () => {
    const said = { 'proxy-read-timeout': '2', 'proxy-next-upstream': 'error http_503', 'limit-rps': '5' };
    const annotations = Object.fromEntries(
      Object.entries(said).map(([key, value]) => [`nginx.ingress.kubernetes.io/${key}`, value]),
    );
    const ingress = resource('Ingress', 'shop', { defaultBackend: { service: { name: 'api' } } }, { annotations });
    const { parts, names } = read(ingress, service('api'), deployment('api'));
    expect(parts['api-ingress']).toMatchObject({ timeout: '2s', retries: 2, retryOn: ['refused', 'reset', '503'] });
    expect(names).toEqual(['annotations.nginx.ingress.kubernetes.io/limit-rps (shop)']);
  });

  test('a hook of Helm is left out, and a repeated key is no error', () => {
    const hook = 'kind: Pod\nmetadata: { name: check, annotations: { helm.sh/hook: test }, labels: { a: b, a: b } }';
    const { parts, names } = summary(importKubernetes(`${JSON.stringify(deployment('api'))}\n---\n${hook}`));
    expect([Object.keys(parts), names]).toEqual([['users', 'api'], ['Pod (check)']]);
  });
});

test.each([
  [
    importNginx,
    'upstream a { server x resolve; } server { listen 80; location / { proxy_pass http://a; proxy_next_upstream http_404; } location /b { proxy_read_timeout 1s; } }',
    ['proxy_next_upstream (http_404)', 'resolve (a)', 'proxy_read_timeout'],
  ],
  [
    importHaproxy,
    'global\n maxconn 9\n daemon\nbackend a\n retry-on 404\n timeout tunnel 1s\n server x x:1 tfo pool-max-conn 5 inter 1s',
    ['maxconn (global)', 'retry-on 404', 'timeout tunnel (a)', 'tfo (a)', 'pool-max-conn (a)', 'inter (a)'],
  ],
  [
    importRabbitmq,
    '{ "queues": [{ "name": "a", "exclusive": true }], "users": [{ "name": "b" }] }',
    ['queues.exclusive'],
  ],
])('what a reader has not used is named, unless it cannot affect a run: case %#', (read, text, names) => {
  expect(listNames(read(text).leftOut)).toEqual(names);
});

test('containerlab names what would change its routers and links', () => {
  const text =
    'topology:\n  nodes: { a: { kind: linux, exec: [tc] }, b: }\n  links: [{ endpoints: ["a:1", "b:1"], mtu: 900 }]';
  expect(readContainerlab(text, '').notes[0]?.args['names']).toEqual(['exec (a)', 'topology.links.mtu']);
});

/** Containers, as Compose and Kubernetes list them, become parts. What each one is, is guessed from its image. */
import { isObject, type Json, type JsonObject } from '../../core/util/json.ts';
import { partKinds, type KindName } from '../../protocols/systems/parts/kinds.ts';
import { PARTS_MAX } from '../scenarios/short/parts.ts';
import { fileError } from '../text/file-error.ts';
import { freeName, limitTo, type Imported, type Omission } from './imported.ts';

export type Container = {
  readonly name: string;
  /** What the list of omissions calls it. */
  readonly place: string;
  readonly image: string | undefined;
  /** The value of `ROLE_LABEL`. */
  readonly role: Json | undefined;
  /** Null where the file has no number. */
  readonly replicas: number | null;
  readonly autoscaler?: JsonObject | undefined;
  /** Settings for a service with several instances. */
  readonly whenReplicated?: JsonObject;
  /** Requests come to it from outside. */
  readonly isPublic: boolean;
  /** The containers that the file says it needs. */
  readonly dependsOn: readonly string[];
  /** Those whose addresses stand in its variables. */
  readonly addresses: readonly string[];
};

/** With this label or annotation, a user corrects a guess: a kind of part, or `none`. */
export const ROLE_LABEL = 'netsplit.role';
const ROLES: readonly KindName[] = ['service', 'balancer', 'cache', 'database', 'kafka', 'rabbitmq', 'mqtt'];

type Service = {
  /** As a part. */
  readonly name: string;
  readonly container: Container;
  kind: KindName;
  count: number;
  readonly needs: Set<Service>;
};

const SERVICES_MAX = 60;
const BROKERS: readonly KindName[] = ['kafka', 'rabbitmq', 'mqtt'];

/** By the name of the image. Null: a tool beside the system, which serves none of its requests. */
const kindsOfImages: readonly (readonly [RegExp, KindName | null])[] = [
  [
    /(^|[-_])(exporter|\w*admin4?|adminer|commander|\w*insight|kafdrop|akhq|console|prometheus|grafana|alertmanager|control-center|jaeger|jaegertracing|zipkin|kibana|otel|otelcol|opentelemetry-collector|zookeeper|watchtower|portainer|mailhog|mailpit|certbot|schema-registry|kafka-(connect|rest))($|[-_])|mongo-express|-ui$/,
    null,
  ],
  [/^(nginx|haproxy|traefik|envoy|caddy|kong|openresty)/, 'balancer'],
  [/^(redis|valkey|memcached|keydb|dragonfly)/, 'cache'],
  [
    /postgres(?!t)|postgis|pgvector|timescale|mysql|mariadb|mongo|mssql|azure-sql|cockroach|cassandra|clickhouse|elasticsearch|opensearch|couch|neo4j|influx/,
    'database',
  ],
  [/kafka|redpanda|^cp-server$/, 'kafka'],
  [/rabbitmq/, 'rabbitmq'],
  [/mosquitto|emqx|hivemq|vernemq/, 'mqtt'],
];

/** Tools that are built from sources, or share the application's image, are known by their names. */
const TOOL_NAME =
  /(^|[-_])(init|setup|migrat\w*|seed|load[-_]?gen\w*|load[-_]?test\w*|locust|k6|jaeger|otel-?col\w*|flagd|consul)($|[-_])/;

const isProgram = (kind: KindName): boolean => kind === 'service' || kind === 'balancer';
export const fieldsOf = (value: Json | undefined): JsonObject => (isObject(value) ? value : {});

/** A service that is built from sources is known only by a name such as `nginx`. */
function guessKind({ name, image, role, place }: Container): KindName | null {
  if (role !== undefined) {
    const kind = ROLES.find((known) => known === role) ?? null;
    if (kind || role === 'none') return kind;
    throw fileError('config.role', { place, label: ROLE_LABEL, roles: [...ROLES, 'none'] });
  }
  if (TOOL_NAME.test(name)) return null;
  if (image === undefined) return /^(nginx|haproxy|envoy|proxy|lb)$/.test(name) ? 'balancer' : 'service';
  const path = image
    .toLowerCase()
    .replace(/@.*/s, '')
    .replace(/:[^/]*$/, '')
    .split('/');
  const last = ['server', 'all-in-one'].includes(path.at(-1)!) ? path.slice(-2).join('-') : path.at(-1)!;
  const known = kindsOfImages.find(([pattern]) => pattern.test(last));
  if (known) return known[1];
  // The whole name, as `kafka` with an image of the application's own.
  return /^(kafka|rabbitmq|postgres(ql)?|mysql|redis|valkey)$/.test(name)
    ? kindsOfImages.find(([pattern]) => pattern.test(name))![1]
    : 'service';
}

/** The proxy that a container runs, if a balancer can be like it. */
function findProxy({ name, image = name }: Container): string | undefined {
  const named = /nginx|openresty|haproxy|envoy/.exec(image.toLowerCase())?.[0];
  return named === 'openresty' ? 'nginx' : named;
}

function countInstances({ name, replicas }: Container, kind: KindName, leftOut: Omission[]): number {
  const limit = partKinds[kind].settings['count'] ?? partKinds[kind].settings['brokers'];
  // Copies of a database's container do not replicate each other.
  const most = limit?.type === 'integer' && kind !== 'database' ? (limit.maximum ?? 1) : 1;
  if (replicas === null || replicas > most) leftOut.push(`${name}: replicas`);
  return limitTo(most, replicas ?? 1, `${name}: replicas`, leftOut);
}

function reachedFrom(starts: Iterable<Service>): ReadonlySet<Service> {
  const reached = new Set(starts);
  for (const service of reached) for (const next of service.needs) reached.add(next);
  return reached;
}

/** By their names in the file. The containers of one kind of broker are one cluster; a system has one broker. */
function listServices(
  containers: readonly Container[],
  taken: Set<string>,
  leftOut: Omission[],
): ReadonlyMap<string, Service> {
  const services = new Map<string, Service>();
  for (const container of containers) {
    const { name, place } = container;
    const kind = guessKind(container);
    const count = kind === null ? 0 : countInstances(container, kind, leftOut);
    const broker =
      kind && BROKERS.includes(kind) && [...services.values()].find((other) => BROKERS.includes(other.kind));
    if (!kind || count === 0 || (broker && broker.kind !== kind)) {
      leftOut.push(place);
    } else if (services.size >= SERVICES_MAX) {
      leftOut.push(place, { name: 'workloads', maximum: SERVICES_MAX });
    } else if (broker) {
      broker.count = limitTo(kind === 'mqtt' ? 1 : 7, broker.count + count, `${broker.name}: brokers`, leftOut);
      services.set(name, broker);
    } else {
      services.set(name, { name: freeName(name, taken), container, kind, count, needs: new Set() });
    }
  }
  return services;
}

/**
 * The hosts that a variable names, without the suffix of a cluster. A bare word may be anything, so it counts only
 * under a name such as `DB_HOST`.
 */
export function findHosts(variable: string, value: string): readonly string[] {
  const isAddress = /(ADDR(ESS)?(ES)?|HOSTS?|HOSTNAME|URLS?|URI|ENDPOINT|SERVERS?|BROKERS?|SERVICE)$/i.test(variable);
  const pieces = value.slice(0, 2000).split(/(?=\/\/|@)|[,;=\s(]/);
  return pieces.flatMap((piece) => {
    const [, before, host, after] = /^(\/\/|@)?([\w.-]+)(:\d+(?=$|[/?)])|(?=$|\/))/.exec(piece) ?? [];
    return host && (isAddress || before || after || host.includes('.svc')) ? host : [];
  });
}

/** Only services and proxies call others. A proxy that has no services behind it serves files, as a service does. */
function connect(containers: readonly Container[], services: ReadonlyMap<string, Service>, leftOut: Omission[]): void {
  const known = new Set(containers.map(({ name }) => name));
  for (const { name, dependsOn, addresses } of containers) {
    const service = services.get(name);
    if (!service) continue;
    for (const wanted of [...dependsOn, ...(isProgram(service.kind) ? addresses : [])]) {
      const other = services.get(wanted);
      if (other === service || (!other && known.has(wanted))) continue;
      const calls = isProgram(service.kind) && other && !reachedFrom([other]).has(service);
      if (calls) service.needs.add(other);
      else leftOut.push(`${name} → ${wanted}`);
    }
  }
  const proxies = [...services.values()].filter(({ kind }) => kind === 'balancer');
  const serving = proxies.filter(({ needs }) => needs.size === 0 || [...needs].some(({ kind }) => kind !== 'service'));
  for (const proxy of serving) proxy.kind = 'service';
}

/** Where requests come in: the services that nobody calls and that publish a port; failing that, the next best. */
function entriesOf(all: readonly Service[]): readonly Service[] {
  const roots = all.filter(
    (service) => !BROKERS.includes(service.kind) && all.every(({ needs }) => !needs.has(service)),
  );
  const programs = roots.filter(({ kind }) => isProgram(kind));
  const isWorker = ({ needs, container }: Service): boolean =>
    !container.isPublic && [...needs].some(({ kind }) => BROKERS.includes(kind));
  const choices = [
    programs.filter(({ container }) => container.isPublic),
    programs.filter((service) => !isWorker(service)),
  ];
  return choices.find(({ length }) => length > 0) ?? (programs.length > 0 ? [] : roots);
}

const names = (services: readonly Service[]): Json =>
  services.length === 1 ? services[0]!.name : services.map(({ name }) => name);

/** A consumer can have no autoscaler. */
function writeSize({ name, kind, count, container }: Service, isConsumer: boolean, leftOut: Omission[]): JsonObject {
  const { autoscaler, whenReplicated } = container;
  if (autoscaler && kind === 'service' && !isConsumer) return { count: autoscaler };
  if (autoscaler) leftOut.push(`${name}: autoscaler`);
  if (BROKERS.includes(kind)) return kind === 'mqtt' ? {} : { brokers: count };
  return count > 1 ? { count, ...(kind === 'service' && !isConsumer && whenReplicated) } : {};
}

/** The file does not say who publishes: those that get requests do, and the others consume. */
function partsOf(all: readonly Service[], taken: Set<string>, leftOut: Omission[]): JsonObject {
  const found = entriesOf(all);
  // Each entry gets clients, and a broker may get a producer and a consumer.
  const entries = found.slice(0, limitTo(PARTS_MAX - all.length - 2, found.length, 'services with clients', leftOut));
  const requested = reachedFrom(entries);
  const broker = all.find(({ kind }) => BROKERS.includes(kind));
  const attached = all.filter(({ needs }) => broker && needs.has(broker));
  const parts = all.map((service) => {
    const { name, kind, container, needs } = service;
    const like = findProxy(container);
    const called = [...needs].filter((other) => other !== broker);
    const size = writeSize(service, attached.includes(service) && !requested.has(service), leftOut);
    const messages = broker &&
      attached.includes(service) && { [requested.has(service) ? 'publishes' : 'consumes']: broker.name };
    return [
      name,
      {
        is: kind,
        ...(kind === 'balancer' && like && { like }),
        ...size,
        ...(called.length > 0 && { calls: names(called) }),
        ...messages,
      },
    ] as const;
  });
  const added = (name: string, part: JsonObject) => [freeName(name, taken), part] as const;
  return Object.fromEntries([
    ...entries.map(({ name }) =>
      added(entries.length > 1 ? `${name}-users` : 'users', { is: 'clients', rate: '20/s', calls: name }),
    ),
    ...(broker && !attached.some((service) => requested.has(service))
      ? [added('producer', { is: 'clients', rate: '20/s', publishes: broker.name })]
      : []),
    ...parts,
    ...(broker && attached.every((service) => requested.has(service))
      ? [added('consumer', { is: 'service', consumes: broker.name })]
      : []),
  ]);
}

/** @throws InputError where none serves requests or messages */
export function importContainers(containers: readonly Container[]): Imported {
  const [leftOut, taken] = [new Array<Omission>(), new Set<string>()];
  const services = listServices(containers, taken, leftOut);
  if (services.size === 0) throw fileError('config.no-services');
  connect(containers, services, leftOut);
  const parts = partsOf([...new Set(services.values())], taken, leftOut);
  return { document: { parts, until: '20s' }, leftOut, guessesRoles: true };
}

/** A Compose file (compose-spec.io): its services become parts, and `depends_on` says who calls whom. */
import { isObject, type Json, type JsonObject } from '../../core/util/json.ts';
import { partKinds, type KindName } from '../../protocols/systems/parts/kinds.ts';
import { parseYaml } from '../scenarios/short/yaml.ts';
import { fileError } from '../text/file-error.ts';
import { freeName, wholeNumberOf, type Imported } from './imported.ts';

type Service = {
  /** As a part. */
  readonly name: string;
  kind: KindName;
  count: number;
  readonly like: string | undefined;
  readonly hasPorts: boolean;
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

const isProgram = (kind: KindName): boolean => kind === 'service' || kind === 'balancer';
const fieldsOf = (value: Json | undefined): JsonObject => (isObject(value) ? value : {});
const textsOf = (value: Json | undefined): readonly string[] =>
  Array.isArray(value) ? value.filter((item) => typeof item === 'string') : Object.keys(fieldsOf(value));

/** `${REPLICAS:-3}` is 3: the environment is not known. */
const withDefaults = (text: string): string => text.replace(/\$\{\w+:?-([^}]*)\}/g, '$1');

/** A service that is built from sources is known only by a name such as `nginx`. */
function kindOf(name: string, { image }: JsonObject): KindName | null {
  if (typeof image !== 'string') return /^(nginx|haproxy|envoy|proxy|lb)$/.test(name) ? 'balancer' : 'service';
  const path = withDefaults(image)
    .toLowerCase()
    .replace(/@.*/s, '')
    .replace(/:[^/]*$/, '')
    .split('/');
  const last = ['server', 'all-in-one'].includes(path.at(-1)!) ? path.slice(-2).join('-') : path.at(-1)!;
  const known = kindsOfImages.find(([pattern]) => pattern.test(last));
  return known ? known[1] : 'service';
}

/** The proxy that a service runs, if a balancer can be like it. */
function programOf(name: string, { image }: JsonObject): string | undefined {
  const named = /nginx|openresty|haproxy|envoy/.exec(typeof image === 'string' ? image.toLowerCase() : name)?.[0];
  return named === 'openresty' ? 'nginx' : named;
}

function countOf(name: string, kind: KindName, fields: JsonObject, leftOut: string[]): number {
  const said = fieldsOf(fields['deploy'])['replicas'] ?? fields['scale'] ?? 1;
  const count = typeof said === 'number' || typeof said === 'string' ? wholeNumberOf(withDefaults(String(said))) : null;
  const limit = partKinds[kind].settings['count'] ?? partKinds[kind].settings['brokers'];
  // Copies of a database's container do not replicate each other.
  const most = limit?.type === 'integer' && kind !== 'database' ? (limit.maximum ?? 1) : 1;
  if (count !== null && count <= most) return count;
  leftOut.push(`${name}: replicas`);
  return count === null ? 1 : most;
}

function reachedFrom(starts: Iterable<Service>): ReadonlySet<Service> {
  const reached = new Set(starts);
  for (const service of reached) for (const next of service.needs) reached.add(next);
  return reached;
}

/** By their names in the file. The containers of one kind of broker are one cluster; a system has one broker. */
function servicesOf(listed: JsonObject, taken: Set<string>, leftOut: string[]): ReadonlyMap<string, Service> {
  const services = new Map<string, Service>();
  for (const [name, written] of Object.entries(listed)) {
    const fields = fieldsOf(written);
    const kind = kindOf(name, fields);
    const count = kind === null ? 0 : countOf(name, kind, fields, leftOut);
    const broker =
      kind && BROKERS.includes(kind) && [...services.values()].find((other) => BROKERS.includes(other.kind));
    // A service with `profiles` runs only when one of them is asked for (compose-spec, "Profiles").
    const isInactive = textsOf(fields['profiles']).length > 0;
    const isJob = /(^|[-_])(init|setup|migrat\w*|seed)($|[-_])/.test(name);
    if (
      !kind ||
      count === 0 ||
      isJob ||
      isInactive ||
      services.size >= SERVICES_MAX ||
      (broker && broker.kind !== kind)
    ) {
      leftOut.push(`services.${name}`);
    } else if (broker) {
      broker.count = Math.min(broker.count + count, kind === 'mqtt' ? 1 : 7);
      services.set(name, broker);
    } else {
      services.set(name, {
        name: freeName(name, taken),
        kind,
        count,
        like: programOf(name, fields),
        hasPorts: 'ports' in fields,
        needs: new Set(),
      });
    }
  }
  return services;
}

/** The stores and brokers that a service's environment names as hosts: many files have no `depends_on` for them. */
function hostsIn(environment: Json | undefined, services: ReadonlyMap<string, Service>): readonly string[] {
  const values = isObject(environment)
    ? Object.values(environment).filter((value) => typeof value === 'string')
    : textsOf(environment).map((variable) => variable.replace(/^[^=]*=?/, ''));
  const hosts = values
    .flatMap((value) => withDefaults(value).split(/\/\/|[@,]/))
    .map((part) => /^[\w.-]+(?=$|:\d|\/)/.exec(part)?.[0]);
  return [...services].flatMap(([name, { kind }]) => (hosts.includes(name) && !isProgram(kind) ? [name] : []));
}

/** Only services and proxies call others. A proxy that has no services behind it serves files, as a service does. */
function connect(listed: JsonObject, services: ReadonlyMap<string, Service>, leftOut: string[]): void {
  for (const [name, service] of services) {
    const fields = fieldsOf(listed[name]);
    const linked = textsOf(fields['links']).map((link) => link.split(':')[0]!);
    const hosts = service.kind === 'service' ? hostsIn(fields['environment'], services) : [];
    for (const wanted of [...textsOf(fields['depends_on']), ...linked, ...hosts]) {
      const other = services.get(wanted);
      if (other === service || (!other && Object.hasOwn(listed, wanted))) continue;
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
  const isWorker = ({ needs, hasPorts }: Service): boolean =>
    !hasPorts && [...needs].some(({ kind }) => BROKERS.includes(kind));
  const choices = [programs.filter(({ hasPorts }) => hasPorts), programs.filter((service) => !isWorker(service))];
  return choices.find(({ length }) => length > 0) ?? (programs.length > 0 ? [] : roots);
}

const names = (services: readonly Service[]): Json =>
  services.length === 1 ? services[0]!.name : services.map(({ name }) => name);

/** The file does not say who publishes: those that get requests do, and the others consume. */
function partsOf(all: readonly Service[], taken: Set<string>): JsonObject {
  const entries = entriesOf(all);
  const requested = reachedFrom(entries);
  const broker = all.find(({ kind }) => BROKERS.includes(kind));
  const attached = all.filter(({ needs }) => broker && needs.has(broker));
  const parts = all.map((service) => {
    const { name, kind, like, count, needs } = service;
    const called = [...needs].filter((other) => other !== broker);
    const size = service === broker ? kind !== 'mqtt' && { brokers: count } : count > 1 && { count };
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

const READ_KEYS = ['image', 'build', 'depends_on', 'links', 'ports', 'scale', 'container_name'];

/** Compose has tags of its own for merging files. They say nothing about one file. */
const withoutTags = (text: string): string =>
  text.replace(/(?<=\s)!(reset|override)\b/g, (tag) => ' '.repeat(tag.length));

export function importCompose(text: string): Imported {
  const file = fieldsOf(parseYaml(withoutTags(text)).value);
  const listed = fieldsOf(file['services']);
  const leftOut: string[] = [];
  const taken = new Set<string>();
  const services = servicesOf(listed, taken, leftOut);
  if (services.size === 0) throw fileError('config.no-services');
  connect(listed, services, leftOut);
  const keys = [...services.keys()].flatMap((name) => {
    const { deploy, ...fields } = fieldsOf(listed[name]);
    const ofDeploy = Object.keys(fieldsOf(deploy)).filter((key) => key !== 'replicas');
    return [
      ...Object.keys(fields).filter((key) => !READ_KEYS.includes(key)),
      ...ofDeploy.map((key) => `deploy.${key}`),
    ];
  });
  const sections = Object.keys(file).filter((key) => !/^(services|version|name|x-.*)$/.test(key));
  // A variable that is indented too little becomes a key.
  const others = [...keys, ...sections].map((key) => (/^[a-z][a-z_.]*$/.test(key) ? key : '…'));
  return {
    document: { parts: partsOf([...new Set(services.values())], taken), until: '20s' },
    leftOut: [...leftOut, ...others],
  };
}

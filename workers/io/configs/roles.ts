/** Guesses a container's role from its label, command, image, ports, name and variables. */
import { isSameJson } from '../../core/util/canonical.ts';
import type { KindName } from '../../protocols/systems/parts/kinds.ts';
import { fileError } from '../text/file-error.ts';
import type { Container } from './containers.ts';

/** With this label or annotation, a user corrects a guess: a kind of part, or `none`. */
export const ROLE_LABEL = 'netsplit.role';
const ROLES: readonly KindName[] = ['service', 'balancer', 'cache', 'database', 'kafka', 'rabbitmq', 'mqtt'];

/** The images of tools beside the system, which serve none of its requests. */
const TOOL =
  /^(pgadmin4?|phpmyadmin|adminer|redis-commander|redisinsight|mongo-express|kafka-ui|kafdrop|akhq|redpandadata-console|prometheus|grafana|alertmanager|loki|promtail|tempo|cadvisor|jaeger(tracing)?(-.*)?|zipkin(-slim)?|kibana|logstash|filebeat|fluentd|fluent-bit|(opentelemetry-collector|otelcol|otel-collector)(-.*)?|(cp-)?(zookeeper|schema-registry|kafka-(connect|rest)|enterprise-control-center)|watchtower|portainer(-.e)?|mailhog|mailpit|maildev|mailcatcher|seq|certbot|flagd|consul|(.*-)?(config|discovery|eureka)-server|eureka|k6|locust|ingress-nginx-controller|(node|redis|postgres|mysqld|mongodb|kafka|rabbitmq|nginx-prometheus|blackbox)[-_]exporter)(-server)?$/;

/** Helpers that stand beside an application in its pod. */
const SIDECAR =
  /^(proxyv2|(istio|linkerd2?|oauth2|cloud-?sql|gce|kube-rbac)-proxy|vault|daprd|vector|agent|busybox|git-sync)$/;

/** One-off jobs and load generators. */
const JOB =
  /^(init|setup|migrate|seed)[-_]|(^|[-_])(init|setup|migrat(e|or|ions?)|seed(er)?|load[-_]?(gen|generator|test)|locust|k6)$/;

const PROXY = /^(nginx|haproxy|traefik|envoy|caddy|kong|openresty|proxy$|lb$)/;

/** Words in the names of images and containers that only tell editions and copies of a product apart. */
const EDITION =
  /^(cp|eclipse|server|stack|community|enterprise|oss|ce|edge|ha|native|local|management|cluster|galera|repmgr|master|slave|primary|replica|leader|follower|\d.*)$/;

const DATABASE =
  /^(db|database|sql|postgres(ql)?|postgis|pgvector|timescaledb|mysql|mariadb|mongo(db)?|mssql|cockroach|cassandra|clickhouse|elasticsearch|opensearch|couch(db|base)|neo4j|influxdb)\d*$/;
const DATABASE_SET_UP = /^((MYSQL|MARIADB)_(ROOT_PASSWORD|DATABASE)|POSTGRES_(DB|PASSWORD)|MONGO_INITDB_\w+)$/;

/** `variable`: one by which the product's own image is set up. */
const stores: readonly { kind: KindName; word: RegExp; ports: readonly number[]; variable?: RegExp }[] = [
  { kind: 'cache', word: /^(cache|redis|valkey|memcached|keydb|dragonfly)\d*$/, ports: [6379, 11211] },
  { kind: 'database', word: DATABASE, ports: [5432, 3306, 27017, 1433, 1521, 9042], variable: DATABASE_SET_UP },
  { kind: 'kafka', word: /^(kafka|redpanda)\d*$/, ports: [9092], variable: /^KAFKA_(CFG_)?(ADVERTISED_)?LISTENERS$/ },
  { kind: 'rabbitmq', word: /^rabbit(mq)?\d*$/, ports: [5672], variable: /^RABBITMQ_(DEFAULT_USER|ERLANG_COOKIE)$/ },
  { kind: 'mqtt', word: /^(mqtt|mosquitto|emqx|hivemq|vernemq)\d*$/, ports: [1883] },
];

/** What a command's first words show, whatever the image is. */
const PROGRAMS: readonly (readonly [KindName | 'tool' | 'job', RegExp])[] = [
  ['cache', /^((redis|valkey|keydb)-server|memcached) /],
  ['database', /^(postgres|mysqld|mariadbd|mongod) /],
  ['kafka', /^kafka-server-start /],
  ['rabbitmq', /^rabbitmq-server /],
  ['mqtt', /^mosquitto /],
  ['balancer', /^(nginx|haproxy|traefik|envoy|caddy) /],
  ['tool', /^(celery (.* )?flower|zookeeper-server-start|connect-distributed) /],
  ['service', /^(gunicorn|uvicorn|puma|sidekiq|celery|rq|kafka-console-consumer|mosquitto_sub) /],
  [
    'job',
    /^((redis|valkey)-cli|psql|pg_(dump|restore)|mysql(dump)?|mongo(sh|import|restore)|kafka-topics|rabbitmq(ctl|admin)) /,
  ],
  ['job', /^(\w\S* ){0,3}((db:)?(migrate|seed)|collectstatic|alembic|flyway|liquibase) /],
];

/** A script's last command is the one that stays. Its words come without folders, and without the shell around them. */
function findProgram({ command = '' }: Container): string {
  const commands = command
    .slice(-2000)
    .replaceAll('\\\n', ' ')
    .split(/[;\n]|&&|& |\|\|/);
  const plain = commands.map((one) =>
    (one.match(/[^\s'"]+/g) ?? [])
      .map((word) => `${word.split('/').at(-1)!.replace(/\.sh$/, '')} `)
      .join('')
      .replace(/^(((ba)?sh|exec|bundle|do|then|(docker-)?entrypoint|-[eux]*c|python3? -m) )+/, ''),
  );
  return plain.findLast((one) => !/^($|(echo|exit|done|fi) )/.test(one)) ?? '';
}

function guessByCommand(container: Container) {
  const program = findProgram(container);
  return PROGRAMS.find(([, start]) => start.test(program))?.[0];
}

const withoutTag = (image = ''): string => image.slice(0, 300).replace(/(:[^/@]*)?(@.*)?$/s, '');

/** What one word of a name tells, in a container's or in a drawn box's. `null`: a tool beside the system. */
export function findRoleOfWord(word: string): KindName | null | undefined {
  if (TOOL.test(word)) return null;
  return stores.find((store) => store.word.test(word))?.kind ?? (PROXY.test(word) ? 'balancer' : undefined);
}

function namesRole(name: string): boolean {
  const isStore = stores.some(({ word }) => name.split('_').some((each) => word.test(each)));
  return isStore || [TOOL, JOB, PROXY].some((known) => known.test(name));
}

/** An image without registry, owner and tag. A name such as `server` needs its owner's. */
function nameImage({ image, name }: Pick<Container, 'image' | 'name'>): string {
  const path = withoutTag(image).toLowerCase().split('/');
  const isVague = /^(server|all-in-one|controller|console)$/.test(path.at(-1)!);
  const own = path.slice(isVague ? -2 : -1).join('-');
  const variable = /^\$\{?(\w+?)(_image)?\b/.exec(own)?.[1];
  if (variable === undefined) return own;
  // The value of a variable is not known, so `${REDIS_IMAGE}` tells the role, or else the container's name.
  return namesRole(variable) ? variable : name.toLowerCase();
}

export const isTool = (container: Container): boolean =>
  TOOL.test(container.image === undefined ? container.name.toLowerCase() : nameImage(container)) ||
  guessByCommand(container) === 'tool';

export const isSidecar = (container: Pick<Container, 'image' | 'name'>): boolean =>
  [TOOL, SIDECAR].some((known) => known.test(nameImage(container)));

/** The name that `web1`, `web-b` and `web-canary` share. */
export const stemOf = ({ name }: Pick<Container, 'name'>): string =>
  name.replace(/[-_]?\d+$|(^|[-_])([a-z]|v\d+|blue|green|stable|canary|backup)$/, '');

/** Replicas run the same image in the same way. If their names say so, they may differ in version and settings. */
export function areReplicas(one: Container, other: Container): boolean {
  if (!isSameJson(one.build ?? null, other.build ?? null)) return false;
  if (stemOf(one) === stemOf(other)) return withoutTag(one.image) === withoutTag(other.image);
  const setUpOf = ({ image, command, variables, dependsOn }: Container) =>
    JSON.stringify([image, command, variables, dependsOn]);
  return Boolean(one.image ?? one.build) && setUpOf(one) === setUpOf(other);
}

/** The proxy that a container runs, if a balancer can be like it. */
export function findProxy(container: Container): string | undefined {
  return findProxyIn(
    `${findProgram(container).split(' ')[0]} ${container.image ?? container.name} ${nameImage(container)}`,
  );
}

export const findProxyIn = (text: string): string | undefined =>
  /nginx|openresty|haproxy|envoy/.exec(text.toLowerCase())?.[0].replace('openresty', 'nginx');

/**
 * A word in a name is weak evidence: `orders-db` is a database only if it calls nobody, and `seed` is a job only if it
 * has no port and nobody has its address.
 * @param schemes the URL schemes by which other containers address it
 * @returns null for a container that serves no requests
 */
export function guessKind(container: Container, isCaller: boolean, schemes: readonly string[]): KindName | null {
  const { name, role, ports } = container;
  if (role !== undefined) {
    const kind = ROLES.find((known) => known === role) ?? null;
    if (kind || role === 'none') return kind;
    throw fileError('config.role', { place: name, label: ROLE_LABEL, roles: [...ROLES, 'none'] });
  }
  const image = nameImage(container);
  const isUnreached = ports.length === 0 && !container.isPublic && schemes.length === 0;
  const run = guessByCommand(container);
  if (run && run !== 'tool' && run !== 'job') return run;
  if (isTool(container) || (isUnreached && (run === 'job' || JOB.test(name) || JOB.test(image)))) return null;
  if (PROXY.test(image || name)) return 'balancer';
  const spoken = stores.find(({ word }) => !isCaller && schemes.some((scheme) => word.test(scheme)));
  return guessStore(container, image, isCaller) ?? spoken?.kind ?? 'service';
}

function guessStore({ name, ports, variables }: Container, image: string, isCaller: boolean): KindName | undefined {
  const [ofImage = [], ofName = []] = [image.replace(/^cp-server$/, 'kafka'), name.toLowerCase()].map((text) =>
    text.split(/[-_]/).filter((word) => !EDITION.test(word)),
  );
  const named = (words: readonly string[]) => stores.find(({ word }) => word.test(words.at(-1) ?? ''));
  const setUp = stores.find(({ variable }) => ports.length === 0 && variables.some(([key]) => variable?.test(key)));
  const store =
    (ofImage.length === 1 ? named(ofImage) : undefined) ??
    stores.find((each) => each.ports.includes(ports[0]!)) ??
    (isCaller ? undefined : (named(ofImage) ?? named(ofName) ?? setUp));
  return store?.kind;
}

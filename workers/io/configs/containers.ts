/** Containers, as Compose and Kubernetes list them, become the parts of a system. */
import type { Json, JsonObject } from '../../core/util/json.ts';
import { grouped } from '../../core/util/list.ts';
import { brokerKinds, partKinds, type KindName } from '../../protocols/systems/parts/kinds.ts';
import { PARTS_MAX } from '../scenarios/short/parts.ts';
import { fileError } from '../text/file-error.ts';
import { findAddresses, leadsElsewhere, type Variable } from './addresses.ts';
import { freeName, limitTo, type Imported, type Omission } from './imported.ts';
import { areReplicas, findProxy, guessKind, isTool, stemOf } from './roles.ts';

/** The part that a container becomes. `consumes`: the kind of its broker. */
export type Outline = { readonly kind: KindName; readonly count: number; readonly consumes: KindName | undefined };

export type Container = {
  readonly name: string;
  /** The file's term for this resource. A Kubernetes `Service` only balances calls over its dependencies. */
  readonly is: string;
  readonly image: string | undefined;
  readonly build?: Json | undefined;
  /** With its entry point and its arguments. */
  readonly command?: string;
  /** The value of `ROLE_LABEL`. */
  readonly role: Json | undefined;
  readonly replicas: number;
  /** The ports on which it listens. */
  readonly ports: readonly number[];
  /** Whether it receives requests from outside. */
  readonly isPublic: boolean;
  /** The dependencies that the file declares. */
  readonly dependsOn: readonly string[];
  readonly variables: readonly Variable[];
  /** Resolves a host name to a container, as seen from this one. */
  readonly resolve?: (host: string) => string | undefined;
  /** Reads the further settings that its part can take, and adds all else to `leftOut`. */
  readonly readSettings: (outline: Outline, leftOut: Omission[]) => JsonObject;
};

type Service = {
  /** Its name as a part. */
  readonly name: string;
  readonly container: Container;
  kind: KindName;
  count: number;
  needs: Set<Service>;
  /** It is a proxy that passes a share of its requests to each of several programs. */
  routesByPath?: true;
};

const SERVICES_MAX = 60;
export const CLIENTS = { is: 'clients', rate: '20/s' };

const isProgram = ({ kind }: Service): boolean => kind === 'service' || kind === 'balancer';
const isBroker = ({ kind }: Service): boolean => brokerKinds.includes(kind);
const isCalled = (service: Service, all: readonly Service[]): boolean => all.some(({ needs }) => needs.has(service));

function listAddresses({ name, variables, resolve }: Container) {
  const addresses = variables
    .flatMap(findAddresses)
    .map(([host, scheme]) => ({ host, to: resolve?.(host) ?? name, scheme }));
  return addresses.filter(({ to }) => to !== name);
}

const listNeeded = (one: Container): readonly string[] => [...one.dependsOn, ...listAddresses(one).map(({ to }) => to)];

/**
 * The address `kv-0.kv` reaches one pod of the StatefulSet `kv`, and none of the others takes over for it. So a part has
 * as many instances as the caller who names the fewest can reach.
 */
function withReachedPods(container: Container, all: readonly Container[], leftOut: Omission[]): Container {
  const { name, is, replicas } = container;
  if (is !== 'StatefulSet') return container;
  const reached = all.flatMap((caller) => {
    const hosts = listAddresses(caller).flatMap(({ host, to }) => (to === name ? host : []));
    const pods = hosts.flatMap((host) => /^[^.]+-\d+(?=\.)/.exec(host)?.[0] ?? []);
    const own = pods.filter((pod) => pod.replace(/-\d+$/, '') === name.split('.')[0]);
    return hosts.length > 0 && own.length === hosts.length ? { caller: caller.name, count: new Set(own).size } : [];
  });
  const [fewest] = reached.toSorted((a, b) => a.count - b.count);
  if (!fewest || fewest.count >= replicas) return container;
  leftOut.push({ name: `replicas that ${fewest.caller} has no address of`, owner: name });
  return { ...container, replicas: fewest.count };
}

export function findCountMax(kind: KindName): number {
  const limit = partKinds[kind].settings['count'] ?? partKinds[kind].settings['brokers'];
  return limit?.type === 'integer' ? (limit.maximum ?? 1) : 1;
}

/** Copies of a database's container do not replicate each other. */
function countInstances({ name, replicas }: Container, kind: KindName, leftOut: Omission[], before = 0): number {
  return limitTo(kind === 'database' ? 1 : findCountMax(kind), before + replicas, `${name}: replicas`, leftOut);
}

export function reachedFrom<Node extends { readonly needs: ReadonlySet<Node> }>(
  starts: Iterable<Node>,
): ReadonlySet<Node> {
  const reached = new Set(starts);
  for (const service of reached) for (const next of service.needs) reached.add(next);
  return reached;
}

/** Brokers are one cluster if their names differ only in a number or a letter, or if one names the other. */
function areClustered(one: Container, other: Container): boolean {
  const stem = ({ name }: Container): string => name.replace(/[-_]?\d+$|[-_][a-z]$/, '');
  return stem(one) === stem(other) || listNeeded(one).includes(other.name) || listNeeded(other).includes(one.name);
}

/** Keyed by the names in the file. Several names may map to one part. */
function listServices(containers: readonly Container[], taken: Set<string>, leftOut: Omission[]) {
  const services = new Map<string, Service>();
  const tools = new Set(containers.filter(isTool).map(({ name }) => name));
  const addresses = containers.flatMap(listAddresses);
  for (const container of containers) {
    const { name, is, dependsOn } = container;
    const isCaller = listNeeded(container).some((other) => !tools.has(other));
    const schemes = addresses.flatMap(({ to, scheme }) => (to === name ? scheme : []));
    const kind = guessKind(container, isCaller, schemes);
    const selected = dependsOn.flatMap((other) => services.get(other) ?? []);
    const cluster = [...services.values()].find(
      (other) => other.kind === kind && isBroker(other) && areClustered(other.container, container),
    );
    if (is === 'Service' && (selected.length < 2 || !selected.every(isProgram))) {
      if (selected[0]) services.set(name, selected[0]);
    } else if (!kind || container.replicas === 0) {
      leftOut.push({ name: is, owner: name });
    } else if (cluster) {
      cluster.count = countInstances(container, kind, leftOut, cluster.count);
      services.set(name, cluster);
    } else if (taken.size >= SERVICES_MAX) {
      leftOut.push({ name: is, owner: name }, { name: 'workloads', maximum: SERVICES_MAX });
    } else {
      // A broker's address only leads a client to the cluster, which names the others.
      const reached = brokerKinds.includes(kind) ? container : withReachedPods(container, containers, leftOut);
      const count = countInstances(reached, kind, leftOut);
      services.set(name, { name: freeName(name, taken), container, kind, count, needs: new Set() });
    }
  }
  return services;
}

/** Only services and proxies call others, and each has one client of each kind of broker. */
function connect(containers: readonly Container[], services: ReadonlyMap<string, Service>, leftOut: Omission[]): void {
  const known = new Set(containers.map(({ name }) => name));
  for (const container of containers) {
    const { name, dependsOn, variables, resolve } = container;
    const service = services.get(name);
    if (service?.container !== container) continue;
    for (const wanted of isProgram(service) ? listNeeded(container) : dependsOn) {
      const other = services.get(wanted);
      if (other === service || (other ? service.needs.has(other) : known.has(wanted))) continue;
      const hasClient = other && isBroker(other) && [...service.needs].some(({ kind }) => kind === other.kind);
      if (isProgram(service) && other && !hasClient && !reachedFrom([other]).has(service)) service.needs.add(other);
      else leftOut.push({ name: `${name} → ${wanted}` });
    }
    const outside = variables.filter((one) => isProgram(service) && leadsElsewhere(one, (host) => !!resolve?.(host)));
    leftOut.push(...outside.map(([variable]) => ({ name: `${name} → $${variable}` })));
  }
}

/**
 * A store that nobody calls belongs as `orders-db` to `orders`, or to the only service unless that names another of its
 * kind. A proxy without services behind it serves files, as a service does.
 */
function completeCalls(all: readonly Service[]): void {
  const owners = all.filter(({ kind }) => kind === 'service');
  const called = owners.flatMap(({ needs }) => [...needs]);
  for (const store of all.filter((one) => !isProgram(one) && !isBroker(one) && !isCalled(one, all))) {
    const isOnlyOwner = owners.length === 1 && !called.some(({ kind }) => kind === store.kind);
    owners.find(({ name }) => isOnlyOwner || store.name.replace(/[-_][^-_]+$/, '') === name)?.needs.add(store);
  }
  for (const proxy of all.filter(({ kind }) => kind === 'balancer')) {
    if (proxy.needs.size === 0 || ![...proxy.needs].every(isProgram)) proxy.kind = 'service';
  }
}

/**
 * Turns a proxy before several different programs into a service that routes by path, unless a label gives its role.
 * @returns the new balancers, one for each program with several instances
 */
function splitRoutes(proxy: Service, taken: Set<string>): readonly Service[] {
  if (proxy.kind !== 'balancer' || proxy.container.role !== undefined) return [];
  const behind = [...proxy.needs];
  const programs = grouped(behind, (one) => behind.find((other) => areReplicas(one.container, other.container)));
  if (programs.size < 2) return [];
  const container = { ...proxy.container, is: 'Service', isPublic: false, readSettings: () => ({}) };
  const routes = [...programs.values()].map((replicas): Service => {
    const first = replicas[0]!;
    if (replicas.length === 1 && first.count === 1) return first;
    const name = freeName(`${stemOf(first.container)}-upstream`, taken);
    return { name, container, kind: 'balancer', count: 1, needs: new Set(replicas) };
  });
  proxy.kind = 'service';
  proxy.needs = new Set(routes);
  proxy.routesByPath = true;
  return routes.filter((route) => !behind.includes(route));
}

/** The entry points: the frontmost programs that publish a port, or else the parts that nothing calls. */
function entriesOf(all: readonly Service[]): readonly Service[] {
  const exposed = all.filter((service) => isProgram(service) && service.container.isPublic);
  const behind = reachedFrom(exposed.flatMap(({ needs }) => [...needs]));
  if (exposed.length > 0) return exposed.filter((service) => !behind.has(service));
  const roots = all.filter((service) => !isBroker(service) && !isCalled(service, all));
  return roots.some(isProgram) ? roots.filter((root) => isProgram(root) && ![...root.needs].some(isBroker)) : roots;
}

/** A consumer has one broker, and its calls must not publish there, or every message would bring another. */
function findSource(consumer: Service, requested: ReadonlySet<Service>, leftOut: Omission[]): Service | undefined {
  const source = [...consumer.needs].find(isBroker);
  const publishes = (callee: Service) =>
    [...reachedFrom([callee])].some((one) => requested.has(one) && one.needs.has(source!));
  for (const other of source ? consumer.needs : []) {
    if (other === source || !(isBroker(other) || publishes(other))) continue;
    consumer.needs.delete(other);
    leftOut.push({ name: `${consumer.name} → ${other.name}` });
  }
  return source;
}

function arrow(key: string, ends: readonly Service[]): JsonObject {
  const names = ends.map(({ name }) => name);
  return names.length === 0 ? {} : { [key]: names.length === 1 ? names[0]! : names };
}

function writePart(service: Service, source: Service | undefined, leftOut: Omission[]): JsonObject {
  const { kind, count, container, needs } = service;
  const like = kind === 'balancer' && findProxy(container);
  const [called, brokers] = [[...needs].filter((other) => !isBroker(other)), [...needs].filter(isBroker)];
  return {
    is: kind,
    ...(like && { like }),
    ...(isBroker(service) ? kind !== 'mqtt' && { brokers: count } : count > 1 && { count }),
    ...container.readSettings({ kind, count, consumes: source?.kind }, leftOut),
    ...arrow('calls', called),
    ...(service.routesByPath && { work: '0s', callShares: called.map(() => Number((1 / called.length).toFixed(3))) }),
    ...arrow(source ? 'consumes' : 'publishes', brokers),
  };
}

/** The file does not name the publishers: services that get requests publish, and the others consume. */
function partsOf(all: readonly Service[], taken: Set<string>, leftOut: Omission[]): JsonObject {
  const [found, brokers] = [entriesOf(all), all.filter(isBroker)];
  // Each entry gets clients, and a broker may get a producer and a consumer.
  const room = Math.max(0, PARTS_MAX - all.length - 2 * brokers.length);
  const entries = found.slice(0, limitTo(room, found.length, 'services with clients', leftOut));
  const requested = reachedFrom(entries);
  const sources = all.map((service) => (requested.has(service) ? undefined : findSource(service, requested, leftOut)));
  const added = (name: string, part: JsonObject) => [freeName(name, taken), part] as const;
  const unfed = brokers.filter((broker) => !requested.has(broker));
  const unread = brokers.filter((broker) => !sources.includes(broker));
  return Object.fromEntries([
    ...entries.map(({ name }) => added(entries.length > 1 ? `${name}-users` : 'users', { ...CLIENTS, calls: name })),
    ...unfed.map(({ name }) => added('producer', { ...CLIENTS, publishes: name })),
    ...all.map((service, at) => [service.name, writePart(service, sources[at], leftOut)]),
    ...unread.map(({ name }) => added('consumer', { is: 'service', consumes: name })),
  ]);
}

/**
 * @param containers a `Service` comes after the containers that it selects
 * @throws InputError where none serves requests or messages
 */
export function importContainers(containers: readonly Container[]): Imported {
  const [leftOut, taken] = [new Array<Omission>(), new Set<string>()];
  const services = listServices(containers, taken, leftOut);
  if (services.size === 0) throw fileError('config.no-services');
  connect(containers, services, leftOut);
  const all = [...new Set(services.values())];
  completeCalls(all);
  all.push(...all.flatMap((proxy) => splitRoutes(proxy, taken)));
  const proxies = all.flatMap(({ name, routesByPath }) => (routesByPath ? name : []));
  const selectors = all.flatMap(({ name, container }) => (container.is === 'Service' ? name : []));
  const document = { parts: partsOf(all, taken, leftOut), until: '20s' };
  return { document, leftOut, guessesRoles: true, selectors, proxies };
}

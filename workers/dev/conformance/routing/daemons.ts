/** FRR's daemons: how each is configured for a case, and how its routes are read. */
import { areaOfLink, areasOfNode, range, type Case } from './cases.ts';

/** A router's end of a link. */
export type Port = {
  readonly name: string;
  readonly address: string;
  readonly peer: number;
  readonly peerAddress: string;
  readonly cost: number;
  readonly area: number;
  readonly isShared: boolean;
};

/** The last byte of every address is the router's number plus one. */
export const addressOf = (router: number): string => `10.0.0.${router + 1}`;
export const routerAt = (address: string): number => Number.parseInt(address.split('.')[3]!) - 1;

export function portsOf(given: Case, router: number): Port[] {
  return given.links.flatMap((link, index) => {
    const [a, b, costFromA, costFromB] = link;
    if (a !== router && b !== router) return [];
    const [peer, cost] = a === router ? [b, costFromA] : [a, costFromB];
    const isShared = b === given.routers;
    const subnet = isShared ? '10.2.0' : `10.1.${index}`;
    const [address, peerAddress] = [`${subnet}.${router + 1}`, `${subnet}.${peer + 1}`];
    return [{ name: `link${index}`, address, peer, peerAddress, cost, area: areaOfLink(given, link), isShared }];
  });
}

export type FrrRoute = { readonly prefix: string; readonly cost: number; readonly gateways: readonly string[] };

export type Daemon = {
  readonly name: string;
  /** Tables that have not changed for so many seconds have converged: longer than any timer that may be running. */
  readonly stillSeconds: number;
  configuration(given: Case, router: number): string[];
  readonly showRoutes: string;
  parseRoutes(output: string): FrrRoute[];
};

/** A router's address is a stub network at this cost, where Netsplit routes to the router itself. */
const STUB_COST = 1;

const ospf: Daemon = {
  name: 'ospfd',
  stillSeconds: 20,
  configuration: (given, router) => [
    ...portsOf(given, router).flatMap(({ name, area, cost, isShared }) => [
      `interface ${name}`,
      `ip ospf network ${isShared ? 'broadcast' : 'point-to-point'}`,
      `ip ospf cost ${cost}`,
      'ip ospf hello-interval 1',
      'ip ospf dead-interval 8',
      `ip ospf area ${area}`,
    ]),
    ...areasOfNode(given, router).flatMap((area) => [
      `interface stub${area}`,
      `ip ospf cost ${STUB_COST}`,
      'ip ospf passive',
      `ip ospf area ${area}`,
    ]),
    'router ospf',
    `ospf router-id ${addressOf(router)}`,
    'ospf abr-type standard',
  ],
  showRoutes: 'show ip ospf route json',
  parseRoutes: (output) =>
    Object.entries<{ cost: number; nexthops?: { ip: string }[] }>(JSON.parse(output)).map(([prefix, route]) => ({
      prefix,
      cost: route.cost - STUB_COST,
      gateways: (route.nexthops ?? []).map(({ ip }) => ip),
    })),
};

const RIP_INFINITY = 16;
/** The same limit for distances that leave out the stub network. */
export const RIP_INFINITY_BETWEEN_ROUTERS = RIP_INFINITY - STUB_COST;
const splitHorizonCommands = {
  off: 'no ip rip split-horizon',
  simple: 'ip rip split-horizon',
  poisoned: 'ip rip split-horizon poisoned-reverse',
};

const rip: Daemon = {
  name: 'ripd',
  stillSeconds: 25,
  configuration: (given, router) => [
    'access-list all seq 5 permit any',
    ...portsOf(given, router).flatMap(({ name }) => [`interface ${name}`, splitHorizonCommands[given.splitHorizon]]),
    'router rip',
    'version 2',
    'timers basic 5 18 10',
    'allow-ecmp',
    'network 10.0.0.0/8',
    ...portsOf(given, router).map(({ name, cost }) => `offset-list all in ${cost} ${name}`),
  ],
  showRoutes: 'show ip rip',
  parseRoutes: (output) =>
    [...output.matchAll(/^R\(n\) +(\S+) +(\S+) +(\d+)/gm)]
      .filter(([, , , metric]) => Number(metric) < RIP_INFINITY)
      .map(([, prefix, via, metric]) => ({ prefix: prefix!, cost: Number(metric) - STUB_COST, gateways: [via!] })),
};

const relations = ['provider', 'peer', 'customer'] as const;
const asNumberOf = (router: number): number => 65_001 + router;
export const bgpRouterLine = (router: number): string => `router bgp ${asNumberOf(router)}`;

/** Without policies every neighbour counts as a customer, which is told all routes. */
function relationTo({ providers }: Case, router: number, neighbour: number): (typeof relations)[number] {
  const sells = (from: number, to: number): boolean => providers.some(([a, b]) => a === from && b === to);
  if (providers.length === 0 || sells(router, neighbour)) return 'customer';
  return sells(neighbour, router) ? 'provider' : 'peer';
}

type BgpPath = { bestpath?: true; multipath?: true; path: string; nexthops: { ip: string }[] };

const bgp: Daemon = {
  name: 'bgpd',
  stillSeconds: 15,
  configuration: (given, router) => [
    ...range(relations.length).flatMap((rank) => [
      `route-map from-${relations[rank]} permit 10`,
      `set local-preference ${100 * (rank + 1)}`,
    ]),
    'route-map customers-only permit 10',
    `match local-preference ${100 * relations.length}`,
    bgpRouterLine(router),
    `bgp router-id ${addressOf(router)}`,
    'no bgp ebgp-requires-policy',
    'bgp bestpath as-path multipath-relax',
    ...portsOf(given, router).flatMap(({ peer, peerAddress }) => [
      `neighbor ${peerAddress} remote-as ${asNumberOf(peer)}`,
      `neighbor ${peerAddress} timers connect 2`,
    ]),
    'address-family ipv4 unicast',
    `network ${addressOf(router)}/32 route-map from-customer`,
    ...portsOf(given, router).flatMap(({ peer, peerAddress }) => {
      const relation = relationTo(given, router, peer);
      const exported = relation === 'customer' ? [] : [`neighbor ${peerAddress} route-map customers-only out`];
      return [`neighbor ${peerAddress} route-map from-${relation} in`, ...exported];
    }),
  ],
  showRoutes: 'show bgp ipv4 unicast json',
  parseRoutes: (output) =>
    Object.entries<BgpPath[]>(JSON.parse(output).routes ?? {}).flatMap(([prefix, paths]) =>
      paths
        .filter(({ bestpath, multipath }) => bestpath ?? multipath)
        .map(({ path, nexthops }) => ({ prefix, cost: path.split(' ').length, gateways: [nexthops[0]!.ip] })),
    ),
};

export const daemons = { ospf, rip, bgp } as const;

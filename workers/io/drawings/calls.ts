/** Who calls whom. People also draw answers, the flow of data, and lines without heads. */
import { partKinds } from '../../protocols/systems/parts/kinds.ts';
import { reachedFrom } from '../configs/containers.ts';
import type { Omission } from '../configs/imported.ts';
import { stemOf } from '../configs/roles.ts';
import { isBroker, isProgram, omit, type Link, type Part } from './parts.ts';

export const listParts = (links: readonly Link[]): readonly Part[] => [
  ...new Set(links.flatMap(({ from, to }) => [from, to])),
];

export const turned = (link: Link): Link => ({ ...link, from: link.to, to: link.from });

const REPLICA = /replica|standby|slave|secondary|follower|复制|同步|从库/i;

/** A database or a cache with an arrow to its replica is one part with more instances. */
export function joinReplicas(links: readonly Link[]): readonly Link[] {
  const primaries = new Map<Part, Part>();
  const primaryOf = (part: Part): Part => (primaries.has(part) ? primaryOf(primaries.get(part)!) : part);
  for (const link of links) {
    const { from, to } = REPLICA.test(link.from.name) && !REPLICA.test(link.to.name) ? turned(link) : link;
    const [primary, replica] = [primaryOf(from), primaryOf(to)];
    const isStore = primary.kind === 'database' || primary.kind === 'cache';
    if (primary === replica || !isStore || !REPLICA.test(`${link.label} ${to.name}`)) continue;
    if (replica.kind !== primary.kind && replica.role !== 'service') continue;
    primary.count = (primary.count ?? 1) + (replica.count ?? 1);
    primary.replicas.push(replica, ...replica.replicas);
    primaries.set(replica, primary);
  }
  return links
    .map((link) => ({ ...link, from: primaryOf(link.from), to: primaryOf(link.to) }))
    .filter(({ from, to }) => from !== to);
}

/** What is named like a client, but is called by a program, is a service. */
export function settleClients(links: readonly Link[]): void {
  for (const part of listParts(links)) {
    const isAnswer = (link: Link): boolean => links.some(({ from, to }) => from === part && to === link.from);
    const callers = links.filter((link) => link.to === part && link.directed && !isAnswer(link));
    const calls = links.some(({ from, to, directed }) => from === part || (to === part && !directed));
    const isCalled = callers.some(({ from }) => isProgram(from) || (!calls && isBroker(from)));
    // A program may write to its users, but a gateway that leads to "User" leads to their service.
    const isRouted = callers.some(({ from }) => from.kind === 'balancer');
    if ((part.role === 'app' && isCalled) || (part.role === 'clients' && isRouted)) part.kind = 'service';
  }
}

/** How many arrows lie between the clients and each part; without clients, from the parts at which none ends. */
export function measureDepths(links: readonly Link[]): (part: Part) => number {
  const parts = listParts(links);
  const isRoot = (part: Part): boolean => isProgram(part) && links.every(({ to }) => to !== part);
  const depths = new Map<Part, number>();
  for (const starts of [
    parts.filter(({ kind }) => kind === 'clients'),
    parts.filter(isRoot),
    ...parts.map((part) => [part]),
  ]) {
    const reached = new Map<Part, number>(starts.flatMap((part) => (depths.has(part) ? [] : [[part, 0]])));
    for (const [part, depth] of reached) {
      depths.set(part, depth);
      const next = links.flatMap(({ from, to, directed }) =>
        from === part ? to : to === part && !directed ? from : [],
      );
      for (const other of next) if (!depths.has(other) && !reached.has(other)) reached.set(other, depth + 1);
    }
  }
  return (part) => depths.get(part) ?? parts.length;
}

/** Requests go from clients through programs and caches to databases, whichever way the data is drawn. */
const rankOf = ({ kind }: Part): number =>
  ['clients', 'service', 'cache', 'database'].indexOf(kind.replace('balancer', 'service'));

/** Adds the calls, those nearest to the clients first. An arrow back to a caller is its answer. */
export function connectCalls(links: readonly Link[], depthOf: (part: Part) => number, leftOut: Omission[]): void {
  const calls = links.map((link) => {
    const order = rankOf(link.from) - rankOf(link.to) || (link.directed ? 0 : depthOf(link.from) - depthOf(link.to));
    // A message to a user is no request of that user.
    return order > 0 && !(link.to.kind === 'clients' && link.directed) ? turned(link) : link;
  });
  const isBackward = ({ from, to }: Link): number => Number(depthOf(to) < depthOf(from));
  for (const call of calls.toSorted((a, b) => isBackward(a) - isBackward(b))) {
    const { from, to } = call;
    const mayCall = partKinds[from.kind === 'balancer' ? 'service' : from.kind].arrows.calls?.includes(to.kind);
    if (mayCall && !reachedFrom([to]).has(from)) from.needs.add(to);
    else if (!to.needs.has(from)) leftOut.push(omit(call));
  }
}

/**
 * As among containers, a proxy is a balancer only before replicas, and otherwise a service that routes by path.
 * @returns whether it routes
 */
export function settleProxy(proxy: Part): boolean {
  if (proxy.kind !== 'balancer') return false;
  const behind = [...proxy.needs].filter(isProgram);
  const areReplicas = proxy.role === 'balancer' || new Set(behind.map(stemOf)).size === 1;
  if (areReplicas && behind.length > 0 && behind.length === proxy.needs.size) return false;
  proxy.kind = 'service';
  return behind.length > 1;
}

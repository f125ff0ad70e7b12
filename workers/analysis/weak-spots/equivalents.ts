/** Groups the nodes and links of a settled run whose failures do the same, so that one of each group is tried. */
import type { Kernel } from '../../core/kernel/kernel.ts';
import { trafficOf } from '../../core/kernel/network.ts';
import type { LinkRecord, NodeRecord } from '../../core/kernel/world.ts';
import { BUSY } from '../../core/model/presentation/system.ts';
import { MILLISECOND, type Nanoseconds } from '../../core/model/time.ts';
import { otherEnd } from '../../core/model/topology.ts';
import { isSameSequence } from '../../core/util/counts.ts';
import { grouped, sum } from '../../core/util/list.ts';
import { getOrInsert } from '../../core/util/map.ts';
import { tableGet } from '../../core/util/table.ts';
import { expansionOf } from '../../io/scenarios/short/source.ts';
import { listAllTimeouts } from '../../protocols/systems/parts/reactions.ts';
import { viewsOf } from '../runs/facts.ts';
import { observe } from './system/observation.ts';

/** The first item represents the others. */
export type Equivalents<Item> = { readonly id: string; readonly items: Item[] };

const ROUTERS = ['router', 'network', 'segment'];
const STATELESS = ['service', 'balancer'];
/** With fewer, half the traffic would still count as similar. */
const PACKETS_TO_COMPARE = 50;
/** Zones are at most this far apart. Between regions, the delay itself may be the harm. */
const ZONE_LATENCY_MAX = 2 * MILLISECOND;
/** A latency is negligible if the design's shortest timeout is at least this many times as long. */
const TIMEOUT_PER_LATENCY = 20;

export const packetsOf = (link: LinkRecord): number => sum(trafficOf(link).map(({ packets }) => packets));

const glyphOf = ({ world }: Kernel, node: NodeRecord) => viewsOf(world, node).at(-1)?.glyph;

export const isBroker = (kernel: Kernel, node: NodeRecord): boolean => glyphOf(kernel, node) === 'broker';

/** Chance makes the packet counts of equivalent instances differ by this much. An idle one represents none that is used. */
function isSimilar(a: number, b: number): boolean {
  const most = Math.max(a, b);
  return (a === 0) === (b === 0) && Math.abs(a - b) <= 0.2 * most + 2 * Math.sqrt(most);
}

/** Groups the items of each kind that are equivalent to the first of their group. */
function groupEquivalents<Item>(
  items: readonly Item[],
  kindOf: (item: Item) => string,
  isEquivalent: (a: Item, b: Item) => boolean,
) {
  const kinds = new Map<string, Equivalents<Item>[]>();
  for (const item of items) {
    const kind = kindOf(item);
    const groups = getOrInsert(kinds, kind, () => []);
    const group = groups.find(({ items: [first] }) => isEquivalent(first!, item));
    if (group) group.items.push(item);
    else groups.push({ id: `${kind}#${groups.length}`, items: [item] });
  }
  return [...kinds.values()].flat();
}

/** A node's processes and roles. A router's links have their own costs, so it is equivalent to no other. */
function kindOfNode({ world, setup }: Kernel, node: NodeRecord, region: string | null | undefined): string {
  const { id } = node.spec;
  const views = viewsOf(world, node);
  if (ROUTERS.includes(views.at(-1)?.glyph ?? 'router')) return id;
  const runs = setup.scenario.processes.flatMap(({ nodes }, at) => (nodes !== 'all' && nodes.includes(id) ? at : []));
  return JSON.stringify([runs, views.map(({ glyph, role }) => [glyph, role]), region]);
}

/** Whether two nodes have the same neighbours and similar traffic, which separates out a busy or an idle node. */
function isUsedAlike({ world }: Kernel, a: NodeRecord, b: NodeRecord): boolean {
  const neighboursOf = (node: NodeRecord, other: NodeRecord): string[] =>
    node.links.map((link) => otherEnd(world.links[link]!.spec, node.spec.id)).filter((id) => id !== other.spec.id);
  return isSimilar(a.sent, b.sent) && isSameSequence(neighboursOf(a, b).sort(), neighboursOf(b, a).sort());
}

/** Groups the equivalent nodes of each region. */
export function groupNodes(kernel: Kernel, nodes: readonly NodeRecord[]): Equivalents<NodeRecord>[] {
  const kindOf = (node: NodeRecord): string => kindOfNode(kernel, node, node.spec.region);
  return groupEquivalents(nodes, kindOf, (a, b) => isUsedAlike(kernel, a, b));
}

/** The longest latency that makes no difference to a system; null for any other scenario. */
function findNegligibleLatency({ setup }: Kernel): Nanoseconds | null {
  const parts = expansionOf(setup.scenario, setup.registry)?.parts ?? [];
  const latencies = parts.flatMap(listAllTimeouts).map((timeout) => timeout / TIMEOUT_PER_LATENCY);
  return parts.length > 0 ? Math.min(ZONE_LATENCY_MAX, ...latencies) : null;
}

/** A link's settings, without a negligible latency. */
function describeLink({ spec }: LinkRecord, negligible: Nanoseconds): string {
  const directions = spec.directions.map((each) => (each.latency > negligible ? each : { ...each, latency: 0 }));
  return JSON.stringify(directions);
}

/** A node's links, by the kind of their other end. */
function groupLinksOf(kernel: Kernel, node: NodeRecord) {
  const { links, nodes } = kernel.world;
  const otherOf = ({ ends }: LinkRecord) => ends.map((end) => nodes[end]!).find((end) => end !== node)!;
  return grouped(
    node.links.map((at) => links[at]!),
    (link) => kindOfNode(kernel, otherOf(link), null),
  );
}

/** Whether two nodes have the same links to each kind of neighbour, and exchange about as many packets with it. */
function isLinkedAlike(kernel: Kernel, a: NodeRecord, b: NodeRecord, negligible: Nanoseconds): boolean {
  const describe = (links: readonly LinkRecord[]) => links.map((link) => describeLink(link, negligible)).sort();
  const count = (links: readonly LinkRecord[]) => sum(links.map(packetsOf));
  const linksOfB = groupLinksOf(kernel, b);
  return [...groupLinksOf(kernel, a)].every(([kind, links]) => {
    const others = linksOfB.get(kind) ?? [];
    return isSameSequence(describe(links), describe(others)) && isSimilar(count(links), count(others));
  });
}

/**
 * Joins the groups of a system that differ only in their zone. Some nodes stay apart: one with data of its own, one
 * with too little traffic to compare, and a busy one, for which a slightly longer way to its database may decide
 * whether it copes alone.
 */
export function joinZones(kernel: Kernel, groups: readonly Equivalents<NodeRecord>[]): Equivalents<NodeRecord>[] {
  const negligible = findNegligibleLatency(kernel);
  if (negligible === null) return [...groups];
  const { time } = kernel.world;
  const { busy } = observe(kernel, time) ?? {};
  const isBusy = ({ spec }: NodeRecord) => ((busy && tableGet(busy, spec.id)?.scarcest) ?? 0) > (BUSY / 2) * time;
  const staysApart = (node: NodeRecord): boolean =>
    !STATELESS.includes(glyphOf(kernel, node) ?? '') || node.sent < PACKETS_TO_COMPARE || isBusy(node);
  const joined = groupEquivalents(
    groups,
    ({ id, items }) => (items.some(staysApart) ? id : `${items.length} ${kindOfNode(kernel, items[0]!, null)}`),
    ({ items: [a] }, { items: [b] }) => isUsedAlike(kernel, a!, b!) && isLinkedAlike(kernel, a!, b!, negligible),
  );
  const inOrder = joined.toSorted((a, b) => groups.indexOf(a.items[0]!) - groups.indexOf(b.items[0]!));
  return inOrder.map(({ items: some }) => ({ id: some[0]!.id, items: some.flatMap(({ items }) => items) }));
}

/** Equivalent links join equivalent nodes, and have the same cost and similar traffic. Other links are left out. */
export function groupLinks(
  kernel: Kernel,
  links: readonly LinkRecord[],
  nodeGroups: readonly Equivalents<NodeRecord>[],
): Equivalents<LinkRecord>[] {
  const groupOf = new Map(nodeGroups.flatMap(({ id, items }) => items.map((node) => [node, id])));
  const endsOf = ({ ends }: LinkRecord) => ends.flatMap((end) => groupOf.get(kernel.world.nodes[end]!) ?? []);
  const kindOf = (link: LinkRecord) => JSON.stringify([endsOf(link).sort(), link.spec.directions[0].cost]);
  const negligible = findNegligibleLatency(kernel);
  const isEquivalent = (a: LinkRecord, b: LinkRecord): boolean =>
    isSimilar(packetsOf(a), packetsOf(b)) &&
    (negligible === null || describeLink(a, negligible) === describeLink(b, negligible));
  const between = links.filter((link) => endsOf(link).length === 2);
  return groupEquivalents(between, kindOf, isEquivalent);
}

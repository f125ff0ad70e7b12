/** Turns the wish for a copy of a node, or for its removal, into the changes that its protocols declare. */
import type { NetworkChange } from '../../core/model/intervention.ts';
import {
  findKind,
  memberChangesIn,
  originalOf,
  plainNode,
  wholeTopology,
  withAdded,
  type Joining,
} from '../../core/model/members.ts';
import type { AnyProtocolAppearance, NodeKind } from '../../core/model/presentation/appearance.ts';
import type { Scenario } from '../../core/model/scenario.ts';
import { otherEnd, type LinkSpec, type NodeId, type NodeSpec, type Topology } from '../../core/model/topology.ts';
import { newLink } from '../../core/model/new-elements.ts';

/** `joins` is undefined for a node that cannot be copied. */
type Membership = { readonly kind: NodeKind; readonly joins: Joining | undefined; readonly isInCluster: boolean };

/** A scenario with the user's interventions, and what its protocols declare. */
export type DeclaredScenario = Scenario & {
  readonly appearanceOf: (protocol: string) => Partial<AnyProtocolAppearance> | undefined;
};

/** A node's kind, from its highest protocol, and how a copy joins. Any protocol may refuse a copy or need a restart. */
export function membershipOf(node: NodeId, { processes, interventions, appearanceOf }: DeclaredScenario): Membership {
  const id = originalOf(node, interventions);
  const own = processes.filter(({ nodes }) => nodes === 'all' || nodes.includes(id));
  const layers = own.flatMap(({ protocol, config }) => {
    const { nodes = {}, members } = appearanceOf(protocol) ?? {};
    const kind = findKind(id, config, Object.values(nodes));
    const glyph = Object.keys(nodes).find((key) => nodes[key] === kind) ?? '';
    const { kinds, cluster } = members?.(config) ?? {};
    return kind
      ? [{ kind, joins: kinds?.[glyph], isInCluster: cluster === glyph, refuses: kinds && !kinds[glyph] }]
      : [];
  });
  const top: Membership = layers.at(-1) ?? { kind: plainNode, joins: 'by-itself', isInCluster: false };
  if (layers.some(({ refuses }) => refuses)) return { ...top, joins: undefined };
  const restarts = layers.some(({ joins }) => joins === 'restart');
  return top.joins && restarts ? { ...top, joins: 'restart' } : top;
}

/** The node that "Add a server" copies: of several that serve, the selected one, or else one of the first kind. */
export function findServer(
  scenario: DeclaredScenario,
  nodes: readonly NodeSpec[],
  selected?: NodeId,
): NodeSpec | undefined {
  const { appearanceOf } = scenario;
  const top = scenario.processes.findLast(({ protocol }) => appearanceOf(protocol)?.nodes);
  const appearance = top && appearanceOf(top.protocol);
  const kinds = Object.keys(appearance?.members?.(top!.config).kinds ?? {}).map((glyph) => appearance!.nodes![glyph]);
  const servers = nodes.flatMap((node) => {
    const { kind, joins } = membershipOf(node.id, scenario);
    return joins && kinds.includes(kind) && !kind.offersWork
      ? { node, rank: node.id === selected ? -1 : kinds.indexOf(kind) }
      : [];
  });
  const bestRank = Math.min(...servers.map(({ rank }) => rank));
  const unassigned = nodes.filter(({ id }) => membershipOf(id, scenario).kind === plainNode);
  // One node may compute for the whole network, as in a search. Its copy would compute the same again.
  const computesForAll = servers.length === 1 && unassigned.length > 0 && unassigned.length === nodes.length - 1;
  const candidates = computesForAll ? unassigned : servers.flatMap(({ node, rank }) => (rank === bestRank ? node : []));
  // The first and the last often have a special part, such as the primary or the slow server.
  return candidates[candidates.length >> 1];
}

/** The next name in a series: `S4` after `S3`, `D` after `C`, `Lab2` after `Lab`. */
export function nextName(name: string, taken: ReadonlySet<string>): string {
  let next = name;
  while (taken.has(next)) {
    next = /^[a-y]$/i.test(next)
      ? String.fromCodePoint(next.codePointAt(0)! + 1)
      : next.replace(/\d{0,9}$/, (number) => String(Number(number || 1) + 1));
  }
  return next;
}

/** The links of a copy: those of its original `like`, and one to `like` if its cluster links members directly. */
function linksOfCopy(copy: NodeId, like: NodeId, scenario: DeclaredScenario, { nodes, links }: Topology): LinkSpec[] {
  const { kind, isInCluster } = membershipOf(like, scenario);
  const isPeer = (id: NodeId): boolean => id !== like && membershipOf(id, scenario).kind === kind;
  const own = links.filter(({ ends }) => ends.includes(like) && ends[0] !== ends[1]);
  const toPeer = own.find((link) => isPeer(otherEnd(link, like)));
  const taken = new Set(links.map(({ id }) => id));
  const linked = (from: NodeId, to: NodeId, model?: LinkSpec): LinkSpec => {
    const link = newLink((id) => taken.has(id), from, to);
    taken.add(link.id);
    return { ...link, ...model, id: link.id, ends: link.ends };
  };
  const copied = own.map((link) =>
    link.ends[0] === like ? linked(copy, link.ends[1], link) : linked(link.ends[0], copy, link),
  );
  const meetsOriginal = isInCluster && (toPeer !== undefined || !nodes.some(({ id }) => isPeer(id)));
  return meetsOriginal ? [...copied, linked(like, copy, toPeer ?? own[0])] : copied;
}

/** Names and links the copies. A name is never used twice in a run, since protocols remember their former members. */
export function completeChanges(
  wished: readonly NetworkChange[],
  before: DeclaredScenario,
  network: Topology,
): NetworkChange[] {
  const changes: NetworkChange[] = [];
  for (const change of wished) {
    const soFar = { id: '', at: { time: 0, done: 0, order: 0 }, do: { kind: 'redraw', changes } } as const;
    const scenario = { ...before, interventions: [...before.interventions, soFar] };
    if (change.kind !== 'add-node' || change.like === undefined) {
      changes.push(change);
      continue;
    }
    const known = wholeTopology(scenario).nodes;
    const { id, label, name: _name, position: _position, drawn: _drawn, ...rest } = change.node;
    const node = {
      ...rest,
      id: nextName(id, new Set(known.map((each) => each.id))),
      // The page may have shown the original's label in another language.
      label: nextName(known.find((each) => each.id === id)?.label ?? label, new Set(known.map((each) => each.label))),
    };
    const links = linksOfCopy(node.id, change.like, scenario, withAdded(network, changes));
    changes.push({ ...change, node }, ...links.map((link) => ({ kind: 'add-link', link }) as const));
  }
  return withoutCrossLinks(changes, before);
}

/** Drops the links from a copy to other originals: routers that are copied together link to each other’s copies. */
function withoutCrossLinks(changes: readonly NetworkChange[], scenario: DeclaredScenario): NetworkChange[] {
  const [originals, copies] = [new Map<NodeId, NodeKind>(), new Map<NodeId, NodeKind>()];
  for (const { member, copy } of changes.flatMap(memberChangesIn)) {
    const { kind, joins, isInCluster } = membershipOf(member, scenario);
    if (!copy || joins !== 'by-itself' || isInCluster) continue;
    originals.set(member, kind);
    copies.set(copy.id, kind);
  }
  const crosses = (link: LinkSpec): boolean =>
    link.ends.some((end) => copies.has(end) && copies.get(end) === originals.get(otherEnd(link, end)));
  return changes.filter((change) => change.kind !== 'add-link' || !crosses(change.link));
}

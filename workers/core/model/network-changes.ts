/** Computes the changes that make the drawn network match an edge list that the user has typed. Pure. */
import { defaultDirection, type LinkSpec, type NodeId, type NodeSpec, type Topology } from './topology.ts';
import type { NetworkChange } from './intervention.ts';
import { newLink, newNode } from './new-elements.ts';

/** An edge list: nodes by name, and links by the names of their ends, with the cost of each direction. */
export type EdgeList = {
  readonly nodes: readonly string[];
  readonly links: readonly { readonly ends: readonly [string, string]; readonly costs: readonly [number, number] }[];
};

/** The changes that turn the network `before` into `after`: remove or add nodes and links, and set link parameters. */
export function changesBetween(before: Topology, after: Topology): readonly NetworkChange[] {
  const nodes = new Set(after.nodes.map(({ id }) => id));
  const links = new Set(after.links.map(({ id }) => id));
  const oldNodes = new Set(before.nodes.map(({ id }) => id));
  const oldLinks = new Map(before.links.map((link) => [link.id, link]));
  const stays = ({ id, ends }: LinkSpec): boolean => links.has(id) && ends.every((end) => nodes.has(end));
  return [
    ...before.links.flatMap((link): NetworkChange[] =>
      stays(link) || !link.ends.every((end) => nodes.has(end)) ? [] : [{ kind: 'remove-link', link: link.id }],
    ),
    ...before.nodes.flatMap(({ id }): NetworkChange[] => (nodes.has(id) ? [] : [{ kind: 'remove-node', node: id }])),
    ...after.nodes.flatMap((node): NetworkChange[] => (oldNodes.has(node.id) ? [] : [{ kind: 'add-node', node }])),
    ...after.links.flatMap((link): NetworkChange[] => {
      const old = oldLinks.get(link.id);
      if (!old) return [{ kind: 'add-link', link }];
      const [there, back] = link.directions;
      if (JSON.stringify(old.directions) === JSON.stringify(link.directions)) return [];
      if (JSON.stringify(there) === JSON.stringify(back)) return [{ kind: 'set-link', link: link.id, set: there }];
      return link.ends.map((from, at) => ({ kind: 'set-link', link: link.id, from, set: link.directions[at]! }));
    }),
  ];
}

/**
 * Builds the topology that the edge list `plan` describes. A node whose label is in the existing topology keeps its id,
 * and so does a link between the same two nodes.
 */
export function applyEdgeList({ nodes, links }: Topology, plan: EdgeList): Topology {
  const byLabel = new Map(nodes.map((node) => [node.label, node]));
  const nodeIds = new Set(nodes.map(({ id }) => id));
  const named = plan.nodes.map((label): NodeSpec => {
    const known = byLabel.get(label);
    if (known) return known;
    const { id } = newNode((candidate) => nodeIds.has(candidate));
    nodeIds.add(id);
    return { id, label };
  });
  const idOf = new Map(named.map(({ id, label }) => [label, id]));
  const unmatched = [...links];
  const linkIds = new Set(links.map(({ id }) => id));
  return {
    nodes: named,
    links: plan.links.map(({ ends: [a, b], costs }): LinkSpec => {
      const [from, to] = [idOf.get(a) ?? a, idOf.get(b) ?? b];
      const at = unmatched.findIndex(
        ({ ends }) => (ends[0] === from && ends[1] === to) || (ends[0] === to && ends[1] === from),
      );
      const [old] = at < 0 ? [] : unmatched.splice(at, 1);
      if (!old) {
        const link = newLink((id) => linkIds.has(id), from, to, [
          { ...defaultDirection, cost: costs[0] },
          { ...defaultDirection, cost: costs[1] },
        ]);
        linkIds.add(link.id);
        return link;
      }
      const [there, back] = old.ends[0] === from ? costs : [costs[1], costs[0]];
      return {
        ...old,
        directions: [
          { ...old.directions[0], cost: there },
          { ...old.directions[1], cost: back },
        ],
      };
    }),
  };
}

/** Detects a rename: if exactly one node's label differs in the edge list, returns that node and its new label. */
export function renamedIn(
  { nodes }: Topology,
  plan: EdgeList,
): { readonly node: NodeId; readonly label: string } | null {
  if (nodes.length !== plan.nodes.length) return null;
  const gone = nodes.filter(({ label }) => !plan.nodes.includes(label));
  const added = plan.nodes.filter((label) => !nodes.some((node) => node.label === label));
  const [node, label] = [gone[0], added[0]];
  return gone.length === 1 && node && label !== undefined ? { node: node.id, label } : null;
}

/** The maps of neighbours that the broadcast workload suggests. All nodes reach all others, whatever the map says. */

export const TOPOLOGIES = ['grid', 'line', 'tree', 'tree2', 'tree3', 'tree4', 'total'] as const;
export type TopologyName = (typeof TOPOLOGIES)[number];

type Neighbours = (index: number, count: number) => readonly number[];

const grid: Neighbours = (index, count) => {
  const side = Math.ceil(Math.sqrt(count));
  const column = index % side;
  return [index + side, index - side, column + 1 < side ? index + 1 : -1, column > 0 ? index - 1 : -1];
};

function tree(children: number): Neighbours {
  return (index) => [
    Math.floor((index - 1) / children),
    ...Array.from({ length: children }, (_item, child) => index * children + child + 1),
  ];
}

const neighbours: { readonly [name in TopologyName]: Neighbours } = {
  grid,
  line: (index) => [index - 1, index + 1],
  tree: tree(2),
  tree2: tree(2),
  tree3: tree(3),
  tree4: tree(4),
  total: (index, count) => Array.from({ length: count }, (_item, other) => other).filter((other) => other !== index),
};

/** Each node's neighbours, in Maelstrom's order. */
export function topologyOf(name: TopologyName, nodes: readonly string[]): { readonly [node: string]: string[] } {
  if (name === 'line' && nodes.length === 1) return {};
  const named = (index: number): string[] => neighbours[name](index, nodes.length).flatMap((at) => nodes[at] ?? []);
  return Object.fromEntries(nodes.map((node, index) => [node, named(index)]));
}

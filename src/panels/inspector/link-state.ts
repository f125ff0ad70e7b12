import type { Frame, LinkAt } from '../../run/state/types.ts';

/** How a link stands, by its key. An intact link carries nothing either while a node at its end is down. */
export function linkStateKey({ spec, state }: LinkAt, { nodes }: Pick<Frame, 'nodes'>) {
  const cuts = state.cut.filter((place) => place !== null).length;
  if (cuts > 0) return cuts === 2 ? 'link.cut' : 'link.cut-one-way';
  return nodes.some((node) => !node.up && spec.ends.includes(node.spec.id)) ? 'link.node-down' : 'link.up';
}

import { joinNames } from '../../core/util/names.ts';
import type { ProcessSpec } from '../../core/model/scenario.ts';
import type { Topology } from '../../core/model/topology.ts';

/**
 * What lets every node reach every other one, before what runs above it is looked at: where some are no neighbours, all
 * have their routes from the first event on.
 */
export function waysIn({ nodes, links }: Topology): readonly ProcessSpec[] {
  const pairs = new Set(links.filter(({ ends: [a, b] }) => a !== b).map(({ ends }) => joinNames(ends.toSorted())));
  return pairs.size * 2 === nodes.length * (nodes.length - 1)
    ? []
    : [{ protocol: 'dijkstra', nodes: 'all', config: {} }];
}

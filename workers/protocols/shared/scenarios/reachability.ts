import type { Placed } from '../../../core/model/placement.ts';
import { SECOND } from '../../../core/model/time.ts';
import { joinNames } from '../../../core/util/names.ts';
import type { ProcessSpec } from '../../../core/model/scenario.ts';
import type { Topology } from '../../../core/model/topology.ts';

/** Dijkstra's routing on all nodes, which has its routes from the first event on; nothing for a full mesh. */
export function routingIfNeeded({ nodes, links }: Topology): readonly ProcessSpec[] {
  const pairs = new Set(links.filter(({ ends: [a, b] }) => a !== b).map(({ ends }) => joinNames(ends.toSorted())));
  return pairs.size * 2 === nodes.length * (nodes.length - 1)
    ? []
    : [{ protocol: 'dijkstra', nodes: 'all', config: {} }];
}

/** A consensus protocol with a server on every node. Users may change the `settings`. */
export function placeCluster(network: Topology, protocol: string, settings: readonly string[]): Placed {
  return {
    processes: [...routingIfNeeded(network), { protocol, nodes: 'all', config: {} }],
    parameters: settings.map((config) => ({ sets: [{ protocol, config }] })),
    horizon: 10 * SECOND,
    speed: 0.02,
  };
}

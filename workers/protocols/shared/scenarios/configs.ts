import type { Scenario } from '../../../core/model/scenario.ts';
import { defaultsOf, type ConfigOf, type Settings } from '../../../core/model/setting.ts';
import type { NodeId } from '../../../core/model/topology.ts';

/** The configuration with which each node starts a protocol; nodes that do not run the protocol are left out. */
export function configsOf<S extends Settings>(
  { processes, topology }: Scenario,
  protocol: string,
  settings: S,
): ReadonlyMap<NodeId, ConfigOf<S>> {
  const configs = new Map<NodeId, ConfigOf<S>>();
  for (const spec of processes.filter((process) => process.protocol === protocol)) {
    const config = { ...defaultsOf(settings, spec.config), ...spec.config };
    const nodes = spec.nodes === 'all' ? topology.nodes.map(({ id }) => id) : spec.nodes;
    for (const node of nodes) configs.set(node, config);
  }
  return configs;
}

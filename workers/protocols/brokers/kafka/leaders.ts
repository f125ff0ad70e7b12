/** Who leads the users' partitions, for the warnings and for an answer alike. */
import type { WorldView } from '../../../core/model/invariant.ts';
import type { NodeId } from '../../../core/model/topology.ts';
import { tableGet, tableKeys } from '../../../core/util/table.ts';
import { brokerAt } from './checks.ts';
import { isRegistered } from './metadata.ts';
import type { Partition } from './state.ts';
import { isInternal } from './topics.ts';

/** The partitions by name, from the newest metadata among the brokers that are up. */
export function listPartitions(worldView: WorldView): ReadonlyMap<string, Partition> {
  const known = worldView.nodes
    .flatMap((node) => brokerAt(worldView, node)?.metadata.partitions ?? [])
    .flatMap((partitions) => tableKeys(partitions).map((name) => [name, tableGet(partitions, name)!] as const))
    .filter(([name]) => !isInternal(name));
  return new Map(known.sort(([, a], [, b]) => a.version - b.version));
}

/** A partition's leader, if it works. A restarted broker leads nothing until it is registered. */
export function findWorkingLeader({ leader }: Partition, worldView: WorldView): NodeId | null {
  const broker = leader !== null && !worldView.isPaused(leader) && brokerAt(worldView, leader);
  return broker && isRegistered(broker) ? leader : null;
}

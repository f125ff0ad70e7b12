/** A caller's pools of connections, and a database's count of the connections that pools hold open. */
import type { NodeId } from '../../../core/model/topology.ts';
import { emptyNumberMap, numberMapRemove, numberMapSet } from '../../../core/util/number-map.ts';
import { emptyTable, tableForEach, tableGet, tableKeys, tableSet } from '../../../core/util/table.ts';
import { WHOLE_POOL, type HttpRequest, type Instance, type InstanceState, type Pool, type Process } from './state.ts';

const emptyPool: Pool = { inUse: 0, waiting: emptyNumberMap() };

export const poolFor = ({ pools }: InstanceState, node: NodeId): Pool => tableGet(pools, node) ?? emptyPool;

/** @param by 1 takes a connection, and −1 gives it back */
export function useConnections(instance: Instance, node: NodeId, by: number): void {
  const { inUse, waiting } = poolFor(instance, node);
  instance.pools = tableSet(instance.pools, node, { inUse: inUse + by, waiting });
}

export function joinPoolQueue(self: Process, instance: Instance, node: NodeId, id: number): void {
  const { inUse, waiting } = poolFor(instance, node);
  const longer = numberMapSet(waiting, id, { id, since: self.monotonic });
  instance.pools = tableSet(instance.pools, node, { inUse, waiting: longer });
  if (self.config.poolTimeout > 0) self.setTimer(`pool:${id}`, self.config.poolTimeout);
}

export function leavePoolQueue(self: Process, instance: Instance, node: NodeId, id: number): void {
  const { inUse, waiting } = poolFor(instance, node);
  instance.pools = tableSet(instance.pools, node, { inUse, waiting: numberMapRemove(waiting, id) });
  self.clearTimer(`pool:${id}`);
}

export function countWaitingForPools({ pools }: InstanceState): number {
  let count = 0;
  tableForEach(pools, ({ waiting }) => (count += waiting.size));
  return count;
}

/** An idle instance that is scaled away closes its connections. */
export function closePools(self: Process, instance: Instance): void {
  for (const node of tableKeys(instance.pools)) self.send(node, { kind: 'Release', connection: WHOLE_POOL });
  instance.pools = emptyTable();
}

export function countHeldConnections({ held }: InstanceState): number {
  let count = 0;
  tableForEach(held, (own) => (count += own));
  return count;
}

/**
 * A database lets a pool open connections while it has any left. They stay open when they are idle.
 * @returns whether this request has a connection
 */
export function grantConnection(self: Process, instance: Instance, from: NodeId, { context }: HttpRequest): boolean {
  const [inUse = 1, open = 0] = context?.pool ?? [];
  const own = tableGet(instance.held, from) ?? 0;
  if (Math.max(inUse, open) <= own || (open === 0 && instance.held.size === 0)) return true;
  const limit = self.config.maxConnections || instance.workers;
  const granted = Math.min(Math.max(inUse, open), own + limit - countHeldConnections(instance));
  if (open > 0 && granted > own) instance.held = tableSet(instance.held, from, granted);
  if (Math.max(own, granted) >= inUse) return true;
  self.note('service.no-connection', { node: self.id, caller: from, limit });
  return false;
}

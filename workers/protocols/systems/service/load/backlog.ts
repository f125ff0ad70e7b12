/** Charges a consumer's late, waiting and dropped messages to the places that hold them up. */
import { SATURATED } from '../../../../core/model/presentation/system.ts';
import type { NodeId } from '../../../../core/model/topology.ts';
import { isQueue } from './charges.ts';
import type { Locator, RequestSite } from './locate.ts';
import { workingInstances, type Part } from './parts.ts';

/** An instance's busy workers in its last second. A consumer may be saturated with one, as with a prefetch of 1. */
function meanBusy(node: NodeId, { worldView }: Locator): number {
  const [state] = workingInstances(worldView, [node]);
  return state ? state.workers * (state.load.seconds.at(-1) ?? 1) : Infinity;
}

/** Where a consumer's backlog is held up: at its stopped instances, its busy workers, or the broker. */
export function locateBacklog(part: Part, locator: Locator): readonly RequestSite[] {
  const locateWorkers = (node: NodeId) =>
    locator.contents(node).workers.map((_job, turn) => locator.behindQueue(node, 'waiting', turn));
  const wanted = part.nodes.filter((node) => !locator.isOnStandby(node));
  const held = wanted.flatMap((node) => locator.stopped(node) ?? locateWorkers(node));
  const atBroker = locator.atBroker(part.nodes[0]!, 'waiting');
  // Ordinary work explains less than a fault at the broker if an instance is idle, now or often.
  const isIdle = (node: NodeId): boolean => locateWorkers(node).length === 0 || meanBusy(node, locator) < SATURATED;
  const hasRoom = held.every(isQueue) && wanted.some(isIdle);
  const cutOff = atBroker.filter(({ caller }) => wanted.some((node) => node === caller));
  return held.length === 0 || (hasRoom && !atBroker.every(isQueue)) ? atBroker : [...held, ...cutOff];
}

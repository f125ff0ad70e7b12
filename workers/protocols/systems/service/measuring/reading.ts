/** What the metrics read of an instance and of its events. */
import type { TapeEvent } from '../../../../core/model/event.ts';
import type { WorldView } from '../../../../core/model/invariant.ts';
import type { Notes } from '../../../../core/model/note.ts';
import type { NodeId } from '../../../../core/model/topology.ts';
import { numberMapGet } from '../../../../core/util/number-map.ts';
import { isEventOf, stateOf } from '../../../shared/folds/access.ts';
import { listJobs } from '../held-jobs.ts';
import { service } from '../protocol.ts';
import type { Call, InstanceState, Job } from '../state.ts';

/** Undefined for a balancer, and while the node is down. */
export function instanceAt(worldView: WorldView, node: NodeId): InstanceState | undefined {
  const state = stateOf(service, worldView, node);
  return state?.role === 'balancer' ? undefined : state;
}

export function listJobsAt(worldView: WorldView, node: NodeId): readonly Job[] {
  const instance = instanceAt(worldView, node);
  return instance ? listJobs(instance) : [];
}

/** The attempt that has just gone out. */
export function findCall(worldView: WorldView, { node, span }: Notes['service.call']): Call | undefined {
  const instance = instanceAt(worldView, node);
  return instance && numberMapGet(instance.calls, Number(span.slice(node.length + 1)));
}

/** The spans of the attempts that an event has carried out. */
export function listServed(event: TapeEvent, worldView: WorldView): readonly string[] {
  return (isEventOf(service, event) && instanceAt(worldView, event.node)?.served) || [];
}

/** The live metrics time a request from arrival at its client to the answer. Publishers are measured at the broker. */
import type { Detail } from '../../../../core/model/headline.ts';
import type { WorldView } from '../../../../core/model/invariant.ts';
import type { Scenario } from '../../../../core/model/scenario.ts';
import type { NodeId } from '../../../../core/model/topology.ts';
import type { AccountDraft } from '../../../../core/model/work/account.ts';
import { configOf } from '../../../shared/folds/access.ts';
import { keyOf, timedByNotes } from '../../../shared/folds/headline.ts';
import { configsOf } from '../../../shared/scenarios/configs.ts';
import { groupOfCall, isAsync } from '../endpoints.ts';
import { service } from '../protocol.ts';
import { serviceSettings } from '../settings.ts';
import { listJobsAt } from './reading.ts';
import { unloadedTime } from './unloaded.ts';

/** A call between parts may be optional or retried, so only clients' calls and async calls are judged on their own. */
function detailOf(scenario: Scenario, group: string): Detail | null {
  const details = [...configsOf(scenario, 'service', serviceSettings)].flatMap(([node, config]) =>
    config.calls
      .filter((call) => groupOfCall(config, call) === group)
      .map((call) => (isAsync(config, call) ? 'async' : config.clients.includes(node) ? 'share' : 'inner')),
  );
  return (['share', 'async', 'inner'] as const).find((detail) => details.includes(detail)) ?? null;
}

/** Only services, caches and databases have a utilisation, and clients of a store or a broker may need none of these. */
export function hasNodeWithWorkers(scenario: Scenario): boolean {
  return [...configsOf(scenario, 'service', serviceSettings)].some(
    ([node, { clients, balancers }]) => !clients.includes(node) && !balancers.includes(node),
  );
}

/** A callee serves a crashed service's calls all the same, so only those that have not reached it fail. */
function withdrawTakenCalls(work: AccountDraft, worldView: WorldView, caller: NodeId): void {
  if (configOf(service, worldView, caller)?.clients.includes(caller)) return;
  for (const { source } of worldView.nodes.flatMap((node) => listJobsAt(worldView, node))) {
    if (source.kind === 'call' && source.client === caller) work.withdraw(keyOf(caller, source.request));
  }
}

export const serviceHeadline = timedByNotes({
  unit: 'requests',
  concerns: ({ processes }) =>
    processes.some(
      ({ protocol, config: { clients, calls } }) =>
        protocol === 'service' && [clients, calls].every((list) => Array.isArray(list) && list.length > 0),
    ),
  needs: unloadedTime,
  detailOf,
  // Only a store that elects a leader, and routers, take time to start.
  startsAtOnce: ({ processes }) => !processes.some(({ protocol }) => ['kv', 'link-state'].includes(protocol)),
  notes: {
    'service.request'(work, { trace, part, form }) {
      if (form === undefined) work.request(trace, part);
    },
    'service.endpoint': (work, { node, call, endpoint }) => work.request(keyOf(node, call), endpoint),
    'service.endpoint-end'(work, { node, call, form }) {
      if (form === undefined) work.deliver(keyOf(node, call));
      else if (form === 'timeout') work.timeOut(keyOf(node, call));
      else work.fail(keyOf(node, call));
    },
    'service.done': (work, { trace }) => work.deliver(trace),
    'service.fail': (work, { trace, form }) => (form === 'timeout' ? work.timeOut(trace) : work.fail(trace)),
  },
  on: ['intervention'],
  observe(work, { event, worldView }) {
    for (const effect of event.effects) {
      if (effect.kind === 'node' && !effect.up) withdrawTakenCalls(work, worldView, effect.node);
    }
  },
});

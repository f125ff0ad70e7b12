/** From a request's arrival at its client to the answer. Clients that only publish are measured by their broker. */
import { listEndpoints } from './endpoints.ts';
import type { Scenario } from '../../../core/model/scenario.ts';
import type { Nanoseconds } from '../../../core/model/time.ts';
import type { NodeId } from '../../../core/model/topology.ts';
import { keyOf, timedByNotes } from '../../shared/folds/headline.ts';
import { configsOf } from '../../shared/scenarios/configs.ts';
import { serviceSettings } from './settings.ts';

/**
 * The work and the round trips of all calls that a part's request or message makes, one after the other.
 * @param group a part; any other name stands for the slowest consumer
 */
function unloadedDelay(scenario: Scenario, group: string): Nanoseconds {
  const configs = configsOf(scenario, 'service', serviceSettings);
  const latency = scenario.topology.links.reduce((most, { directions }) => Math.max(most, directions[0].latency), 0);
  const known = new Map<NodeId, Nanoseconds>();
  const slowest = (nodes: readonly NodeId[]): Nanoseconds => Math.max(0, ...nodes.map(delayAt));
  function delayAt(node: NodeId): Nanoseconds {
    const config = configs.get(node);
    if (!config || known.has(node)) return known.get(node) ?? 0;
    // A scenario in the full form may have calls that go in a circle.
    known.set(node, 0);
    const isBalancer = config.balancers.includes(node);
    const called = isBalancer ? [config.servers] : config.calls.map(({ nodes }) => nodes);
    const works = listEndpoints(config).map(({ steps }) => steps.reduce((sum, { work = 0 }) => sum + work, 0));
    const own = isBalancer || config.clients.includes(node) ? 0 : Math.max(...works);
    known.set(
      node,
      called.reduce((sum, nodes) => sum + 2 * latency + slowest(nodes), own),
    );
    return known.get(node)!;
  }
  const nodes = [...configs.keys()];
  const own = nodes.filter((node) => (configs.get(node)!.part || node) === group.split('/')[0]);
  return slowest(own.length > 0 || group === '' ? own : nodes.filter((node) => configs.get(node)!.consumes));
}

/** Only services, caches and databases have a utilisation, and clients of a store or a broker may need none of these. */
export function hasNodeWithWorkers(scenario: Scenario): boolean {
  return [...configsOf(scenario, 'service', serviceSettings)].some(
    ([node, { clients, balancers }]) => !clients.includes(node) && !balancers.includes(node),
  );
}

export const serviceHeadline = timedByNotes({
  unit: 'requests',
  concerns: ({ processes }) =>
    processes.some(
      ({ protocol, config: { clients, calls } }) =>
        protocol === 'service' && [clients, calls].every((list) => Array.isArray(list) && list.length > 0),
    ),
  needs: unloadedDelay,
  isDetail: (group) => group.includes('/'),
  // Only a store that elects a leader, and routers, take time to start.
  startsAtOnce: ({ processes }) => !processes.some(({ protocol }) => ['kv', 'link-state'].includes(protocol)),
  notes: {
    'service.request'(work, { trace, part, form }) {
      if (form === undefined) work.request(String(trace), String(part));
    },
    'service.endpoint': (work, { node, call, endpoint }) => work.request(keyOf(node, call), String(endpoint)),
    'service.endpoint-end'(work, { node, call, form }) {
      if (form === undefined) work.deliver(keyOf(node, call));
      else if (form === 'timeout') work.timeOut(keyOf(node, call));
      else work.fail(keyOf(node, call));
    },
    'service.done': (work, { trace }) => work.deliver(String(trace)),
    'service.fail': (work, { trace, form }) =>
      form === 'timeout' ? work.timeOut(String(trace)) : work.fail(String(trace)),
  },
});

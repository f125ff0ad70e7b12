/** The workloads in which clients add 0, 1, 2, … to a set and read it. */
import { topologyOf } from '../topologies.ts';
import { isAny, isListOf } from './answers.ts';
import { checkSet, type SetFields } from './set-check.ts';
import type { Workload } from './workload.ts';

function setWorkload(fields: SetFields): Workload<number> {
  return {
    answers: { [fields.add]: {}, read: { [fields.elements]: isListOf(isAny) } },
    start: () => 0,
    next: (element, _client, _options, random) =>
      random(2) === 0
        ? { state: element + 1, request: { type: fields.add, [fields.element]: element } }
        : { state: element, request: { type: 'read' } },
    final: (state) => ({ state, request: { type: 'read' } }),
    check: (history) => checkSet(history, fields),
  };
}

export const broadcast: Workload<number> = {
  ...setWorkload({ add: 'broadcast', element: 'message', elements: 'messages' }),
  outcomeOfError: ({ type }) => (type === 'read' ? 'fail' : undefined),
  setup: ({ topology, nodes }) => ({ type: 'topology', topology: topologyOf(topology, nodes) }),
};

export const growOnlySet: Workload<number> = {
  ...setWorkload({ add: 'add', element: 'element', elements: 'value' }),
  outcomeOfError: () => 'info',
};

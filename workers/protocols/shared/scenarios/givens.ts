/** The givens of an exercise, which people write as an object with an entry for each node. */
import type { Scenario } from '../../../core/model/scenario.ts';
import { validateValue, type Misfit, type Nodes } from '../../../core/model/setting.ts';
import type { NodeId } from '../../../core/model/topology.ts';
import { isObject, sortedEntries, type Json } from '../../../core/util/json.ts';
import { shown } from '../../../core/util/shown.ts';

type Judge = (value: Json, name: string, nodes: Nodes) => Misfit | null;

/** Validates each value of an object with arbitrary keys. */
export function eachValue(judge: Judge): Judge {
  return (value, name, nodes) => {
    if (!isObject(value)) return { key: 'value.type', args: { path: name, found: shown(value), expected: 'Object' } };
    const misfits = sortedEntries(value).map(([key, item]) => judge(item, `${name}.${key}`, nodes));
    return misfits.find(Boolean) ?? null;
  };
}

/** Validates an object whose keys are nodes. */
export function eachNode(judge: Judge): Judge {
  return (value, name, nodes) => {
    const strangers = sortedEntries(value).map(([key]) => validateValue({ type: 'node' }, key, name, nodes));
    return strangers.find(Boolean) ?? eachValue(judge)(value, name, nodes);
  };
}

/** The requests that a scenario makes of a protocol, as workload or as events. */
export function requestsTo(protocol: string, { workload, interventions }: Scenario): { node: NodeId; request: Json }[] {
  const actions = interventions.flatMap(({ do: action }) => (action.kind === 'request' ? action : []));
  return [...workload, ...actions].filter(({ process }) => process === protocol);
}

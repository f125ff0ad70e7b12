/** Shows the nodes of a built-in scenario under their names in the page's language. */
import type { NodeSpec } from '../../../workers/core/model/topology.ts';
import { getOrInsert } from '../../../workers/core/util/map.ts';
import type { DisplayNames } from '../../base/i18n/names.ts';
import { translateOr } from '../../base/i18n/text.ts';
import type { Frame, NodeAt } from '../state/types.ts';

const localLabel = (scenario: string, label: string): string => translateOr(`node-name.${scenario}.${label}`, label);

/** A text that the worker has written with the labels of nodes, with their names in the page's language instead. */
export function withLocalNames(text: string, { scenario }: DisplayNames): string {
  const named = scenario ? text.replace(/[\w-]+/g, (word) => localLabel(scenario().id, word)) : text;
  // Chinese has spaces only around Latin words.
  return named === text ? text : named.replace(/(?<=\p{Script=Han}) (?=\p{Script=Han})/gu, '');
}

/**
 * Null where no node has another name. The drawing compares with `===`, so what has not changed keeps its object.
 * @param nodes those of the scenario
 */
export function frameNamer(scenario: string, nodes: readonly NodeSpec[]): ((frame: Frame) => Frame) | null {
  if (nodes.every(({ label }) => localLabel(scenario, label) === label)) return null;
  const specOf = remembering((spec: NodeSpec) => ({ ...spec, label: localLabel(scenario, spec.label) }));
  const nodeOf = remembering((node: NodeAt) => ({ ...node, spec: specOf(node.spec) }));
  const nodesOf = remembering((all: readonly NodeAt[]): readonly NodeAt[] => all.map(nodeOf));
  // Drawings read the labels again only for another number of the topology, so the renamed one has its own.
  return (frame) => ({ ...frame, topology: frame.topology + 0.5, nodes: nodesOf(frame.nodes) });
}

function remembering<Value extends object>(change: (value: Value) => Value): (value: Value) => Value {
  const known = new WeakMap<Value, Value>();
  return (value) => getOrInsert(known, value, () => change(value));
}

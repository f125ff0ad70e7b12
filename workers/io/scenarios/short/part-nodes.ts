/** The part of each node of a system, as the parts have made their nodes. */
import type { PartsByNode, ShortForm } from '../../../core/contract/types.ts';
import { originalOf } from '../../../core/model/members.ts';
import type { Scenario } from '../../../core/model/scenario.ts';
import type { NodeId } from '../../../core/model/topology.ts';
import type { JsonObject } from '../../../core/util/json.ts';
import { getOrInsert } from '../../../core/util/map.ts';
import { controlPlaneOf, instancesOf, nodesOfPart, type Part } from '../../../protocols/systems/parts/part.ts';
import { listParts } from './parts.ts';
import { Reader } from './reader.ts';
import { unlessInvalid } from '../../text/input-error.ts';

type PartNode = Omit<ShortForm['instances'][number], 'region'>;

export function listPartNodes(part: Part): PartNode[] {
  const instances = new Set(instancesOf(part));
  return nodesOfPart(part).map((id) => {
    if (id === controlPlaneOf(part)) return { id, part: part.name, isControlPlane: true };
    return { id, part: part.name, ...(!instances.has(id) && { isMonitor: true }) };
  });
}

const nodesByDocument = new WeakMap<JsonObject, ReadonlyMap<NodeId, PartNode>>();

/** A source may have errors: an unfinished system is still edited, and a file in the full form runs anyway. */
function nodesIn({ source }: Scenario): ReadonlyMap<NodeId, PartNode> {
  if (!source?.document['parts']) return new Map();
  return getOrInsert(nodesByDocument, source.document, () => {
    const parts = unlessInvalid(() => listParts(new Reader(), source.document)) ?? [];
    return new Map(parts.flatMap(listPartNodes).map((each) => [each.id, each]));
  });
}

export const partsByNode = (scenario: Scenario): PartsByNode =>
  Object.fromEntries([...nodesIn(scenario)].map(([id, { part }]) => [id, part]));

/** A node's part and its role there. An instance that has joined by an intervention gets those of its original. */
export const findPartNode = (node: NodeId, scenario: Scenario): PartNode | undefined =>
  nodesIn(scenario).get(node) ?? nodesIn(scenario).get(originalOf(node, scenario.interventions));

/** The name of an instance's part. Any other name, such as a monitor's or a part's own, is returned unchanged. */
export function partOfInstance(node: NodeId, scenario: Scenario): string {
  const found = findPartNode(node, scenario);
  return !found || found.isMonitor || found.isControlPlane ? node : found.part;
}

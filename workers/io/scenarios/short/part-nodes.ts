/** The part of each node of a system, as the parts have made their nodes. */
import type { ShortForm } from '../../../core/contract/types.ts';
import { originalOf } from '../../../core/model/members.ts';
import type { Scenario } from '../../../core/model/scenario.ts';
import type { NodeId } from '../../../core/model/topology.ts';
import type { JsonObject } from '../../../core/util/json.ts';
import { getOrInsert } from '../../../core/util/map.ts';
import { controlPlaneOf, instancesOf, nodesOfPart, type Part } from '../../../protocols/systems/parts/part.ts';
import { Names } from './nodes.ts';
import { readParts } from './parts.ts';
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

/** The parts of a source, or none if it is invalid: a file in the full form runs whatever errors its source has. */
function listParts(document: JsonObject): readonly Part[] {
  const reader = new Reader();
  return unlessInvalid(() => readParts(reader, document, new Names(reader), 'messages'))?.parts ?? [];
}

const nodesByDocument = new WeakMap<JsonObject, ReadonlyMap<NodeId, PartNode>>();

/** A node's part and its role there. An instance that has joined by an intervention gets those of its original. */
export function findPartNode(node: NodeId, { source, interventions }: Scenario): PartNode | undefined {
  if (!source?.document['parts']) return undefined;
  const nodes = getOrInsert(nodesByDocument, source.document, () => {
    const all = listParts(source.document).flatMap(listPartNodes);
    return new Map(all.map((each) => [each.id, each]));
  });
  return nodes.get(node) ?? nodes.get(originalOf(node, interventions));
}

/** The name of an instance's part. Any other name, such as a monitor's or a part's own, is returned unchanged. */
export function partOfInstance(node: NodeId, scenario: Scenario): string {
  const found = findPartNode(node, scenario);
  return !found || found.isMonitor || found.isControlPlane ? node : found.part;
}

/** Finds the names that the parts and instances of one design have in another. */
import { isObject, type JsonObject } from '../util/json.ts';
import type { Scenario } from './scenario.ts';
import type { NodeId } from './topology.ts';
import { isSameJson } from '../util/canonical.ts';
import { lookUp } from '../util/names.ts';

/** The new ids of nodes and links whose old ids others may have now. What is removed has the empty id. */
export type Renumbered = { readonly [id: string]: string };

export type Designs = readonly [from: Scenario, to: Scenario, renumbered?: Renumbered | undefined];

export function partsOf({ source }: Pick<Scenario, 'source'>) {
  const parts = source?.document['parts'];
  return isObject(parts) ? parts : {};
}

/** What is renamed has the same definition under a new name. */
function findNewName(name: string, before: JsonObject, after: JsonObject): string | undefined {
  if (Object.hasOwn(after, name)) return name;
  return Object.keys(after)
    .sort()
    .find((other) => !Object.hasOwn(before, other) && isSameJson(before[name], after[other]));
}

/** A part's name in the other design. */
export function retargetPart(name: string, [from, to]: Designs): string | undefined {
  return findNewName(name, partsOf(from), partsOf(to));
}

function endpointsOf(name: string, scenario: Scenario): JsonObject {
  const part = partsOf(scenario)[name];
  return isObject(part) && isObject(part['endpoints']) ? part['endpoints'] : {};
}

/** A group of work is named after a part, or after an endpoint, as in `api/buy`. */
export function retargetGroup(group: string, designs: Designs): string {
  const [own = '', ...path] = group.split('/');
  const [part, endpoint] = [retargetPart(own, designs) ?? own, path.join('/')];
  if (path.length === 0) return part;
  return `${part}/${findNewName(endpoint, endpointsOf(own, designs[0]), endpointsOf(part, designs[1])) ?? endpoint}`;
}

/** The same instance of the part `own`. A node without a counterpart keeps its id. */
export function retargetNode(node: NodeId, own: string, designs: Designs): NodeId {
  const given = lookUp(designs[2] ?? {}, node);
  if (given !== undefined) return given;
  const part = retargetPart(own, designs);
  if (part === undefined) return node;
  const suffix = node.slice(own.length);
  const ids = suffix === '' || suffix === '-1' ? [part, `${part}-1`] : [part + suffix];
  return ids.find((id) => designs[1].topology.nodes.some((each) => each.id === id)) ?? node;
}

/** Finds the nodes or links of a target: the part, region or border between groups at which a user aimed an action. */
import {
  listHit,
  withoutTarget,
  type AddressedIntervention,
  type Intervention,
  type NodeGroup,
  type Target,
} from '../../core/model/intervention.ts';
import { isSameAction } from '../../core/model/same-action.ts';
import { changesIn, designAfter } from '../../core/model/members.ts';
import type { Scenario } from '../../core/model/scenario.ts';
import type { NodeId, NodeSpec } from '../../core/model/topology.ts';
import { findPartNode } from './short/part-nodes.ts';
import { partObjectOf } from './short/reader.ts';
import type { Warning } from './warnings.ts';
import { isSameJson } from '../../core/util/canonical.ts';
import { partsOf } from '../../core/model/retarget.ts';

export function listStaying({ topology, interventions }: Scenario): NodeSpec[] {
  const changes = interventions.flatMap((each) => changesIn(each.do));
  return topology.nodes.filter(({ id }) => !changes.some((each) => each.kind === 'remove-node' && each.node === id));
}

/** Whether a node belongs to a group. A part excludes its control plane, which has to repair a fault of the part. */
function isIn(group: NodeGroup, { id, region }: NodeSpec, design: Scenario): boolean {
  const { part = '', isControlPlane } = findPartNode(id, design) ?? {};
  if (group.withoutClients && partObjectOf(partsOf(design)[part])['is'] === 'clients') return false;
  if (group.part !== undefined && (group.part !== part || isControlPlane)) return false;
  return (group.node ?? id) === id && (group.region ?? region) === region;
}

/** The nodes of a group, or the links of a border. */
export function listMembers(target: Target, design: Scenario): string[] {
  const nodes = listStaying(design);
  const nodesIn = (groups: readonly NodeGroup[]) =>
    new Set(nodes.filter((node) => groups.some((group) => isIn(group, node, design))).map(({ id }) => id));
  if (!('side' in target)) return [...nodesIn([target])];
  const side = nodesIn(target.side);
  const otherSide = nodesIn(target.otherSide ?? [{}]);
  const leaves = (a: NodeId, b: NodeId): boolean => side.has(a) && !side.has(b) && otherSide.has(b);
  return design.topology.links.filter(({ ends: [a, b] }) => leaves(a, b) || leaves(b, a)).map(({ id }) => id);
}

/** The same intervention on other nodes or links. */
export function aimAt(ids: readonly string[], action: Intervention): Intervention[] {
  if (ids.length === 0) return [];
  if (action.kind === 'heal') return [{ ...action, links: ids }];
  if (action.kind !== 'partition') return ids.map((id) => ({ ...action, ['link' in action ? 'link' : 'node']: id }));
  return [{ ...action, cuts: ids.map((link) => action.cuts.find((cut) => cut.link === link) ?? { link }) }];
}

/**
 * The interventions that hit an action's target, or else its names, in a design with its past.
 * @param also further nodes or links to hit
 * @returns null if the target is gone; empty if the action has hit all of it already
 */
export function resolveTarget(one: AddressedIntervention, design: Scenario, also: readonly string[] = []) {
  const aimed = one.target ? listMembers(one.target, design) : listExistingHit(one.do, design);
  const actions = aimAt([...new Set([...aimed, ...also])], one.do);
  if (actions.length === 0) return null;
  const past = design.interventions.filter(({ at }) => at.time === one.at.time);
  const justDone = one.target ? past.slice(past.findLastIndex((each) => each.do.kind !== one.do.kind) + 1) : [];
  return actions
    .filter((each) => !justDone.some((done) => isSameJson(done.do, each)))
    .map((each, index) => ({ ...one, id: index === 0 ? one.id : `${one.id}.${index}`, do: each }));
}

function listExistingHit(action: Intervention, { topology: { nodes, links } }: Scenario): string[] {
  const known = new Set([...nodes, ...links].map(({ id }) => id));
  return listHit(action).filter((id) => known.has(id));
}

/** Aims each action at the present members of its target, since a saved file’s parts may have been edited. */
export function withCurrentMembers(scenario: Scenario): Scenario {
  const interventions: AddressedIntervention[] = [];
  const update = (one: AddressedIntervention, target: Target): AddressedIntervention[] => {
    const design = designAfter(scenario, interventions, one.at.time);
    const members = listMembers(target, design);
    const named = scenario.interventions.flatMap((each) => (isSameAction(each, one) ? listHit(each.do) : []));
    // A name that was changed by hand holds over the target.
    const isOutside = listExistingHit(one.do, design).some((id) => !members.includes(id));
    if (named.length === 0 || isOutside) return [withoutTarget(one)];
    // An unedited file keeps its ids and their order, and so its digest.
    if (isSameJson([...new Set(named)].sort(), members.sort())) return [one];
    return resolveTarget(one, design) ?? [withoutTarget(one)];
  };
  for (const one of scenario.interventions) interventions.push(...(one.target ? update(one, one.target) : [one]));
  return { ...scenario, interventions };
}

export function warnOfIgnoredTargets(written: Scenario, resolved: Scenario): Warning[] {
  const untargeted = new Set(resolved.interventions.flatMap(({ id, target }) => (target ? [] : id)));
  return written.interventions
    .filter(({ id, target }) => target && untargeted.has(id))
    .map(({ id, target }) => ({ key: 'warning.target', args: { id, target: JSON.stringify(target) } }));
}

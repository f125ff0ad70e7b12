/** The nodes and links that a target stands for in one design. */
import { withoutTarget, type Intervention, type NodeGroup, type Target } from '../../core/model/intervention.ts';
import { isSameAction } from '../../core/model/same-action.ts';
import { changesIn, designAfter } from '../../core/model/members.ts';
import type { Scenario } from '../../core/model/scenario.ts';
import type { NodeId, NodeSpec } from '../../core/model/topology.ts';
import { isObject } from '../../core/util/json.ts';
import { findPartNode } from './short/part-nodes.ts';
import { objectOf } from './short/reader.ts';
import type { Warning } from './warnings.ts';

export function listStaying({ topology, interventions }: Scenario): NodeSpec[] {
  const changes = interventions.flatMap((each) => changesIn(each.do));
  return topology.nodes.filter(({ id }) => !changes.some((each) => each.kind === 'remove-node' && each.node === id));
}

/** A fault of a part spares the control plane that is to repair it. */
function isIn(group: NodeGroup, { id, region }: NodeSpec, design: Scenario): boolean {
  const { part = '', isControlPlane } = findPartNode(id, design) ?? {};
  const written = objectOf(design.source?.document['parts'])[part];
  if (group.withoutClients && (isObject(written) ? written['is'] : written) === 'clients') return false;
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

/** The node or the links that an intervention names. */
export function listHit(action: Intervention): readonly string[] {
  if (action.kind === 'partition') return action.cuts.map(({ link }) => link);
  if (action.kind === 'heal') return action.links;
  const id = 'link' in action ? action.link : 'node' in action && action.node;
  return typeof id === 'string' ? [id] : [];
}

/** The same intervention on other nodes or links. */
export function aimAt(ids: readonly string[], action: Intervention): Intervention[] {
  if (ids.length === 0) return [];
  if (action.kind === 'heal') return [{ ...action, links: ids }];
  if (action.kind !== 'partition') return ids.map((id) => ({ ...action, ['link' in action ? 'link' : 'node']: id }));
  return [{ ...action, cuts: ids.map((link) => action.cuts.find((cut) => cut.link === link) ?? { link }) }];
}

/** A saved text has its actions as events with a `target`, and its parts may have been edited since. */
export function withTargetsResolved(scenario: Scenario): Scenario {
  const { interventions: all, topology } = scenario;
  const known = new Set([...topology.nodes, ...topology.links].map(({ id }) => id));
  const interventions = all.flatMap((one, index) => {
    if (!one.target) return one;
    const members = listMembers(one.target, designAfter(scenario, all.slice(0, index), one.at.time));
    // A name that was changed by hand holds over the target.
    const isOutside = listHit(one.do).some((id) => known.has(id) && !members.includes(id));
    if (members.length === 0 || isOutside) return withoutTarget(one);
    const together = all.filter((each) => isSameAction(each, one));
    const named = new Set(together.flatMap((each) => listHit(each.do)));
    const staying = listHit(one.do).filter((id) => members.includes(id));
    const gained = one === together.at(-1) ? members.filter((id) => !named.has(id)) : [];
    return aimAt([...staying, ...gained], one.do).map((action, more) => ({
      ...one,
      id: more === 0 ? one.id : `${one.id}.${more}`,
      do: action,
    }));
  });
  return { ...scenario, interventions };
}

export function warnOfIgnoredTargets(written: Scenario, resolved: Scenario): Warning[] {
  const untargeted = new Set(resolved.interventions.flatMap(({ id, target }) => (target ? [] : id)));
  return written.interventions
    .filter(({ id, target }) => target && untargeted.has(id))
    .map(({ id, target }) => ({ key: 'warning.target', args: { id, target: JSON.stringify(target) } }));
}

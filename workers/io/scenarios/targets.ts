/** Resolves what an action is aimed at in another design: after an edit, for a new instance, and side by side. */
import { listHit, type AddressedIntervention, type Intervention } from '../../core/model/intervention.ts';
import { isSameAction } from '../../core/model/same-action.ts';
import { isSystem } from '../../core/model/members.ts';
import { retargetNode, retargetPart, type Designs } from '../../core/model/retarget.ts';
import type { LinkId, NodeId } from '../../core/model/topology.ts';
import type { JsonObject } from '../../core/util/json.ts';
import { lookUp } from '../../core/util/names.ts';
import { findPartNode } from './short/part-nodes.ts';
import { listMembers, resolveTarget } from './target-members.ts';

type Interventions = readonly AddressedIntervention[];

const CUTS = ['cut', 'partition'];
const FAULTS_BY_REPAIR = { restore: CUTS, heal: CUTS, restart: ['crash', 'stop'], resume: ['pause'] };

/** The nodes or links that wait for this kind of repair, each with its fault. */
export function findUnrepaired(repair: Intervention['kind'], past: Interventions): Map<string, AddressedIntervention> {
  const faults = lookUp(FAULTS_BY_REPAIR, repair) ?? [];
  const unrepaired = new Map<string, AddressedIntervention>();
  for (const each of past) {
    for (const id of listHit(each.do)) {
      if (lookUp(FAULTS_BY_REPAIR, each.do.kind) === faults) unrepaired.delete(id);
      else if (faults.includes(each.do.kind) && !unrepaired.has(id)) unrepaired.set(id, each);
    }
  }
  return unrepaired;
}

/** If a repair ends a fault in the first design: all that this fault still hits in the second, to be repaired too. */
function listAlsoRepaired(repair: Intervention, [from, to]: Designs): string[] {
  const unrepaired = findUnrepaired(repair.kind, from.interventions);
  const touched = new Set(listHit(repair).flatMap((id) => unrepaired.get(id) ?? []));
  for (const id of listHit(repair)) unrepaired.delete(id);
  const ended = [...touched].filter((fault) => ![...unrepaired.values()].some((each) => isSameAction(each, fault)));
  const unrepairedInSecond = [...findUnrepaired(repair.kind, to.interventions)];
  return unrepairedInSecond.filter(([, fault]) => ended.some((each) => isSameAction(each, fault))).map(([id]) => id);
}

export const renameNode = (node: NodeId, designs: Designs): NodeId =>
  retargetNode(node, findPartNode(node, designs[0])?.part ?? node, designs);

function renameLink(link: LinkId, designs: Designs): LinkId {
  const [from, to, renumbered = {}] = designs;
  const given = lookUp(renumbered, link) ?? to.topology.links.find(({ id }) => id === link)?.id;
  if (given !== undefined) return given;
  const ends = from.topology.links.find(({ id }) => id === link)?.ends.map((end) => renameNode(end, designs));
  return to.topology.links.find((each) => ends?.every((end) => each.ends.includes(end)))?.id ?? link;
}

/** A region's name in the second design. It counts as renamed if it is gone there, and a new region has its nodes. */
function renameRegion(region: string, designs: Designs): string {
  const [from, to] = designs;
  const nodes = listMembers({ region }, from).map((node) => renameNode(node, designs));
  const now = to.topology.nodes.find(({ id }) => nodes.includes(id))?.region ?? region;
  return listMembers({ region }, to).length + listMembers({ region: now }, from).length === 0 ? now : region;
}

const renamers = {
  link: renameLink,
  node: renameNode,
  from: renameNode,
  to: renameNode,
  part: retargetPart,
  region: renameRegion,
};

/** An intervention or a target in the names of the other design. What is gone keeps its name. */
export function rename<Named extends JsonObject>(named: Named, designs: Designs): Named {
  if (!isSystem(designs[0])) return named;
  const entries = Object.entries(named).map(([key, value]) => {
    if (typeof value === 'string') return [key, lookUp(renamers, key)?.(value, designs) ?? value];
    if (!Array.isArray(value)) return [key, value];
    return [key, value.map((item) => (key === 'links' ? renameLink(item, designs) : rename(item, designs)))];
  });
  return Object.fromEntries(entries);
}

/**
 * One intervention of a design, as those that stand for it in another. Each design has its past: see `designAfter`.
 * @returns null if it has no place there
 */
export function retargetAction(one: AddressedIntervention, designs: Designs): AddressedIntervention[] | null {
  const [from, to] = designs;
  const action = rename(one.do, designs);
  if (listHit(action).length === 0) return [{ ...one, do: action }];
  const renamed = { id: one.id, at: one.at, do: action, ...(one.target && { target: rename(one.target, designs) }) };
  const resolved = resolveTarget(renamed, to, listAlsoRepaired(one.do, designs));
  if (resolved) return resolved;
  // A part that has shrunk keeps its fault, and needs fewer repairs.
  const fault = findUnrepaired(action.kind, from.interventions).get(listHit(one.do)[0]!);
  return fault && to.interventions.some((each) => isSameAction(each, fault)) ? [] : null;
}

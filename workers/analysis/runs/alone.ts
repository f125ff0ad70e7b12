/** Splits an action that hits several parts of a system, such as the crash of a zone, so that each part is run alone. */
import { listHit, withoutTarget, type AddressedIntervention } from '../../core/model/intervention.ts';
import type { Scenario } from '../../core/model/scenario.ts';
import { isSameJson } from '../../core/util/canonical.ts';
import { findPartNode } from '../../io/scenarios/short/part-nodes.ts';
import { aimAt } from '../../io/scenarios/target-members.ts';

/** What an action does to one part. */
export type PartShare = { readonly part: string; readonly interventions: readonly AddressedIntervention[] };

/** The part of a node, or the parts at both ends of a link. */
function partsAt(id: string, design: Scenario): string[] {
  const nodes = design.topology.links.find((link) => link.id === id)?.ends ?? [id];
  return nodes.flatMap((node) => findPartNode(node, design)?.part ?? []);
}

/** An intervention that names no node or link is in every share. */
function narrowTo(part: string, whole: AddressedIntervention, design: Scenario): AddressedIntervention[] {
  const hit = listHit(whole.do);
  const own = hit.filter((id) => partsAt(id, design).includes(part));
  const actions = own.length === hit.length ? [whole.do] : aimAt(own, whole.do);
  return actions.map((action) => ({ ...withoutTarget(whole), do: action }));
}

/**
 * Each part's share of an action: its own nodes, or its own links across a border.
 * @param action its interventions, with its follow-ups and repairs
 * @param design the scenario with the nodes, links and interventions of the run
 * @returns nothing outside a system, and where the action cannot be divided, such as the cut of one link
 */
export function splitByPart(action: readonly AddressedIntervention[], design: Scenario): PartShare[] {
  const parts = new Set(action.flatMap((each) => listHit(each.do).flatMap((id) => partsAt(id, design))));
  const shares = [...parts].map((part) => ({
    part,
    interventions: action.flatMap((each) => narrowTo(part, each, design)),
  }));
  return shares.every(({ interventions }) => isSameJson(interventions, shares[0]!.interventions)) ? [] : shares;
}

import { listHit, type AddressedIntervention } from '../model/intervention.ts';
import { wholeTopology } from '../model/members.ts';
import type { Kept } from '../model/placement.ts';
import type { BranchEdit } from './branch.ts';
import type { BranchInfo } from './run.ts';

/** What an edit of a scenario's source has kept of the run before it. */
export function keptBy(edit: BranchEdit | null | undefined): Kept | undefined {
  return edit?.kind === 'draw' && edit.do.kind === 'source' ? edit.do.kept : undefined;
}

/** The faults of the run before a branch's edit that the edit has left without a target. */
export function listDropped({ edit, facts, interventions }: BranchInfo): readonly AddressedIntervention[] {
  if (edit?.kind !== 'draw' || edit.do.kind !== 'settings' || !facts) return keptBy(edit)?.dropped ?? [];
  const { nodes, links } = wholeTopology(facts.scenario, interventions);
  const ids = new Set([...nodes, ...links].map(({ id }) => id));
  return interventions.filter((each) => listHit(each.do).some((id) => !ids.has(id)));
}

export function isBySlider(edit: BranchEdit | null | undefined): boolean {
  return edit?.kind === 'draw' && edit.do.kind === 'settings' && edit.do.bySlider === true;
}

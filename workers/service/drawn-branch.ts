/** What an edit of the scenario itself makes of a branch. */
import { keptBy } from '../core/contract/source-edits.ts';
import type { Setup } from '../core/kernel/world.ts';
import { inOrder } from '../core/model/intervention.ts';
import { drawn, interventionsAfter } from '../io/scenarios/drawn.ts';
import type { BranchEdit } from './contract.ts';

/** @param wantedBefore how far the branch before the edit was to be computed (ns) */
export function planDrawn(setup: Setup, edit: Extract<BranchEdit, { kind: 'draw' }>, wantedBefore: number) {
  const kept = keptBy(edit);
  const scenario = drawn(setup.scenario, edit.do, setup.registry);
  const isNew = edit.do.kind === 'source';
  const interventions = isNew
    ? inOrder((kept ?? scenario).interventions)
    : interventionsAfter(edit.do, setup.scenario, setup.interventions, setup.registry);
  const last = kept?.interventions.reduce((latest, { at }) => Math.max(latest, at.time), 0) ?? 0;
  const wanted = Math.max(isNew ? 0 : wantedBefore, scenario.horizon, last + scenario.horizon / 2);
  const count = isNew ? (kept?.dropped.length ?? 0) : setup.interventions.length - interventions.length;
  const dropped = count > 0 ? [{ key: 'warning.interventions-dropped', args: { count } }] : [];
  return { edited: { ...setup, scenario, seed: scenario.seed, interventions }, wanted, dropped };
}

/** What an edit of the scenario itself makes of a branch. */
import { keptBy } from '../core/contract/source-edits.ts';
import type { Setup } from '../core/kernel/world.ts';
import { inOrder } from '../core/model/intervention.ts';
import { drawn, interventionsAfter, withoutLiveChanges } from '../io/scenarios/drawn.ts';
import type { BranchEdit } from './contract.ts';

/**
 * The setup after an edit, how far to compute it (`wanted`), and a warning if interventions are `dropped`.
 * @param wantedBefore how far the branch before the edit was to be computed (ns)
 */
export function planDrawn(setup: Setup, edit: Extract<BranchEdit, { kind: 'draw' }>, wantedBefore: number) {
  const kept = keptBy(edit);
  const scenario = drawn(setup.scenario, edit.do, setup.registry);
  const isNewSource = edit.do.kind === 'source';
  const interventions = isNewSource
    ? inOrder((kept ?? scenario).interventions)
    : interventionsAfter(edit.do, setup.scenario, setup.interventions, setup.registry);
  const lastKeptAt = kept?.interventions.reduce((latest, { at }) => Math.max(latest, at.time), 0) ?? 0;
  const wanted = Math.max(isNewSource ? 0 : wantedBefore, scenario.horizon, lastKeptAt + scenario.horizon / 2);
  const toRepeat = withoutLiveChanges(edit.do, setup.scenario, setup.interventions);
  const count = isNewSource ? (kept?.dropped.length ?? 0) : toRepeat.length - interventions.length;
  const dropped = count > 0 ? [{ key: 'warning.interventions-dropped', args: { count } }] : [];
  return { edited: { ...setup, scenario, seed: scenario.seed, interventions }, wanted, dropped };
}

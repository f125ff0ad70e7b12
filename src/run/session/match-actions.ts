/** Finds the actions of one side-by-side run among those that the other has already. */
import type { AddressedIntervention } from '../../../workers/core/model/intervention.ts';
import { isSameAction } from '../../../workers/core/model/same-action.ts';
import { isSameJson } from '../../../workers/core/util/canonical.ts';
import type { BranchEdit, BranchId, Problem } from '../../../workers/service/contract.ts';
import { branchWithAncestors, continuesAction, findBranch, placeOf } from '../state/branches.ts';
import type { OpenSession } from './session.ts';

/** The branches that one action of the user has made, in one run or in both. */
export type ActionBranches = { readonly run: OpenSession; readonly branch: BranchId }[];

function listActions(run: OpenSession): ActionBranches[] {
  const actions: ActionBranches[] = [];
  for (const info of run.store.getState().branches.slice(1)) {
    if (!continuesAction(info)) actions.push([]);
    actions.at(-1)?.push({ run, branch: info.branch });
  }
  return actions;
}

/** A branch's interventions, each with its original target, which is dropped when a part of its action is removed. */
function listWithTargets({ store }: OpenSession, branch = store.getState().branch): AddressedIntervention[] {
  const ancestry = branchWithAncestors(store.getState().branches, branch);
  const targeted = ancestry.flatMap(({ interventions }) => interventions.filter(({ target }) => target));
  return ancestry[0]!.interventions.map(
    (one) => targeted.find((each) => each.id === one.id && isSameAction(each, one)) ?? one,
  );
}

/** A branch's edit, and the intervention that the edit adds or removes. */
function readEdit({ run, branch }: ActionBranches[number]) {
  const { edit, parent } = findBranch(run.store.getState().branches, branch)!;
  if (edit?.kind === 'remove') return { edit, subject: listWithTargets(run, parent!).find(({ id }) => id === edit.id) };
  return { edit, subject: edit?.kind === 'add' ? { id: '', ...edit } : undefined };
}

/** Whether an edit does all that another does. The settings that two runs may differ in change in only one. */
function includes(edit: BranchEdit | null, other: BranchEdit | null): boolean {
  const [own, part] = [edit, other].map((each) => each?.kind === 'draw' && each.do.kind === 'settings' && each.do);
  return own && part ? isSameJson(own, { ...part, set: { ...own.set, ...part.set } }) : isSameJson(edit, other);
}

function isSameEdit(one: ActionBranches[number], other: ActionBranches[number]): boolean {
  const a = readEdit(one);
  const b = readEdit(other);
  if (!a.subject || !b.subject) return includes(a.edit, b.edit) || includes(b.edit, a.edit);
  return a.edit?.kind === b.edit?.kind && isSameAction(a.subject, b.subject);
}

/** Both runs' actions in one list, in order. An action that both runs have becomes a single entry. */
export function mergeActions(first: OpenSession, second: OpenSession): ActionBranches[] {
  const areSame = (a: ActionBranches, b: ActionBranches) => a.some((one) => b.some((other) => isSameEdit(one, other)));
  const actions = listActions(first);
  let insertAt = 0;
  for (const made of listActions(second)) {
    const same = actions.find((each) => each.every(({ run }) => run === first) && areSame(each, made));
    if (same) same.push(...made);
    else actions.splice(insertAt, 0, made);
    insertAt = actions.indexOf(same ?? made) + 1;
  }
  return actions;
}

/** The interventions in `beside` that match intervention `id`: their whole action, if `id` is alone in its own. */
export async function listCounterparts(run: OpenSession, branch: BranchId, id: string, beside: OpenSession) {
  const own = listWithTargets(run, branch);
  const one = own.find((each) => each.id === id);
  if (!one || beside.closed) return [];
  const same = listWithTargets(beside).filter((each) => isSameAction(one, each));
  const isAloneInAction = own.every((each) => each === one || !isSameAction(one, each));
  if (isAloneInAction) return same;
  const { other } = await run.simulator.shareActions({ ...placeOf(run), branch }, placeOf(beside), one.at.time, [
    { do: one.do },
  ]);
  return same.filter((each) => isSameJson(each.do, (other[0] ?? one).do));
}

/** Why a recorded run cannot stand beside the first; null if it can. */
export function findMismatch(first: OpenSession, second: OpenSession): Problem | null {
  const { scenario } = first.store.getState().info;
  const { info, problem } = second.store.getState();
  // Unrelated runs cannot be compared. The page never writes such a link, but links are untrusted input.
  const isRelated =
    info.scenario.id === scenario.id || JSON.stringify(info.scenario.topology) === JSON.stringify(scenario.topology);
  if (isRelated && problem?.key !== 'share.unreadable') return null;
  return problem ?? { key: 'share.unreadable', args: {} };
}

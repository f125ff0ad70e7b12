/** The branches that a lesson needs: its own scenario, the run of each step, and the learner's attempts. */
import type { Result, BranchEdit, BranchId, BranchInfo, TaskStart } from '../../../workers/service/contract.ts';
import type { AddressedIntervention } from '../../../workers/core/model/intervention.ts';
import type { Attempt, LessonProgress } from '../../../workers/core/model/presentation/lesson.ts';
import { algorithmCode, type Scenario, type Source } from '../../../workers/core/model/scenario.ts';
import type { Json, JsonObject } from '../../../workers/core/util/json.ts';
import { canonicalText, isSameJson } from '../../../workers/core/util/canonical.ts';
import { loadProtocolsOfRun } from '../../base/i18n/text.ts';
import { findBranch, branchWithAncestors } from '../../run/state/branches.ts';
import type { Session } from '../../run/state/types.ts';

type Interventions = readonly AddressedIntervention[];

/** The nearest ancestor, or the branch itself, that sets the scenario. Branch 0 sets one, so it always exists. */
function draftOf(branches: readonly BranchInfo[], branch: BranchId): BranchInfo {
  return branchWithAncestors(branches, branch).find(({ facts }) => facts)!;
}

function settingsOf({ edit }: BranchInfo): JsonObject | undefined {
  return edit?.kind === 'draw' && edit.do.kind === 'settings' ? edit.do.set : undefined;
}

/** Like `draftOf`, but before the settings of a task. */
function baseOf(branches: readonly BranchInfo[], branch: BranchId): BranchInfo {
  return branchWithAncestors(branches, branch).find((info) => info.facts && !settingsOf(info))!;
}

/** All settings that were changed on the way to a branch, since `baseOf`. */
function changedSettings(branches: readonly BranchInfo[], branch: BranchId): JsonObject | undefined {
  const line = branchWithAncestors(branches, branch);
  const sets = line.slice(0, line.indexOf(baseOf(branches, branch))).flatMap((info) => settingsOf(info) ?? []);
  return sets.length === 0 ? undefined : Object.assign({}, ...sets.toReversed());
}

/** Compares by content, since the author's first intervention and the learner's have the same id. */
function without(all: Interventions, others: Interventions): Interventions {
  const keyOf = ({ at, do: action }: AddressedIntervention): string => canonicalText([at, action]);
  const keys = others.map(keyOf);
  return all.filter((each) => {
    const index = keys.indexOf(keyOf(each));
    if (index >= 0) keys.splice(index, 1);
    return index < 0;
  });
}

/** The ids that these interventions have in a branch. */
export function idsIn({ interventions }: BranchInfo, wanted: Interventions): readonly string[] {
  return without(interventions, without(interventions, wanted)).map(({ id }) => id);
}

/** Two drops of the same packet are equal, whatever their times. */
export function isSameAttempt(one: Attempt, other: Attempt): boolean {
  const essenceOf = ({ interventions, set = {}, code = '' }: Attempt): Json => [
    interventions.map(({ at, do: action }) => (action.kind === 'drop' ? action : [at, action])),
    set,
    code,
  ];
  return canonicalText(essenceOf(one)) === canonicalText(essenceOf(other));
}

function rerunWith(source: Source): BranchEdit {
  return { kind: 'draw', do: { kind: 'source', source, rerun: true } };
}

/** Applies the edits as a chain of branches, without switching to them. */
async function edited(session: Session, from: BranchInfo, edits: readonly BranchEdit[]): Promise<Result<BranchInfo>> {
  const { simulator, store } = session;
  const [edit, ...rest] = edits;
  if (!edit) return { ok: true, value: from };
  const made = await simulator.branch(store.getState().info.run, from.branch, edit);
  if (!made.ok) return made;
  const { facts } = made.value;
  if (facts) await loadProtocolsOfRun(facts);
  store.setState(({ branches }) => ({ branches: [...branches, made.value] }));
  return edited(session, made.value, rest);
}

/** The branch with the lesson's own scenario. After a reload only the learner's draft may be left of it. */
export function findHome(session: Session, { mode, source }: LessonProgress): Promise<Result<BranchInfo>> {
  const { branches, branch } = session.store.getState();
  const base = baseOf(branches, mode ? branch : 0);
  const hasSource = ({ facts }: BranchInfo): boolean => !source || isSameJson(facts?.scenario.source, source);
  const home = [base, ...branches].find(hasSource);
  return edited(session, home ?? base, source && !home ? [rerunWith(source)] : []);
}

/** The lesson's scenario with the settings or the code of an attempt. */
function draftWith(session: Session, home: BranchId, { set, code }: Attempt): Promise<Result<BranchInfo>> {
  const { branches } = session.store.getState();
  const original = findBranch(branches, home)!;
  if (code !== undefined) {
    const written = branches.find(({ facts }) => facts && algorithmCode(facts.scenario) === code);
    const source = { document: { ...original.facts?.scenario.source?.document, code } };
    return edited(session, written ?? original, written ? [] : [rerunWith(source)]);
  }
  const known = branches.find(
    (info) =>
      info.facts &&
      baseOf(branches, info.branch) === original &&
      isSameJson(changedSettings(branches, info.branch), set),
  );
  return edited(session, known ?? original, known || !set ? [] : [{ kind: 'draw', do: { kind: 'settings', set } }]);
}

/** The branch of the lesson's scenario with exactly these interventions and changes, created if it is missing. */
export async function branchWith(session: Session, home: BranchId, run: Attempt): Promise<Result<BranchInfo>> {
  const { interventions } = run;
  const all = (): readonly BranchInfo[] => session.store.getState().branches;
  const draft = await draftWith(session, home, run);
  if (!draft.ok) return draft;
  const editsFor = (info: BranchInfo): BranchEdit[] => [
    ...without(info.interventions, interventions).map(({ id }) => ({ kind: 'remove', id }) as const),
    ...without(interventions, info.interventions).map((each) => ({ kind: 'add', ...each }) as const),
  ];
  const nearest = all()
    .filter(({ branch }) => draftOf(all(), branch).branch === draft.value.branch)
    .reduce((best, other) => (editsFor(other).length < editsFor(best).length ? other : best));
  return edited(session, nearest, editsFor(nearest));
}

function differsInCodeAlone(one: Scenario, other: Scenario): boolean {
  const rest = ({ source }: Scenario): JsonObject => ({ ...source?.document, code: null });
  return algorithmCode(one) !== undefined && algorithmCode(other) !== undefined && isSameJson(rest(one), rest(other));
}

/** The current branch's additions to a task's run. Null if it has changed that run or its scenario in another way. */
export function attemptIn({ store }: Session, home: BranchId, start: TaskStart): Attempt | null {
  const { branches, branch } = store.getState();
  const { interventions } = findBranch(branches, branch)!;
  const original = findBranch(branches, home)!.facts!.scenario;
  const { scenario } = baseOf(branches, branch).facts!;
  const isOriginal = scenario === original || differsInCodeAlone(scenario, original);
  if (!isOriginal || without(start.interventions, interventions).length > 0) return null;
  const set = changedSettings(branches, branch);
  const code = algorithmCode(scenario);
  return {
    interventions: without(interventions, start.interventions),
    ...(set && { set }),
    ...(code !== undefined && code !== algorithmCode(original) && { code }),
  };
}

export function isEmpty({ interventions, set, code }: Attempt): boolean {
  return interventions.length === 0 && !set && code === undefined;
}

/** Whether the current branch is another run than a step's own. */
export function hasChanges(session: Session, home: BranchId, start: TaskStart): boolean {
  const attempt = attemptIn(session, home, start);
  return attempt === null || !isEmpty(attempt);
}

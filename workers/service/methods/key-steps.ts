/** Lists the key steps of a branch, or of two runs side by side. */
import { findChangedInstances, findChangedMembers } from '../../analysis/key-steps/changed-members.ts';
import { findKeySteps } from '../../analysis/key-steps/key-steps.ts';
import { loadStepsRequest } from '../../analysis/key-steps/request.ts';
import { memberChangesIn } from '../../core/model/members.ts';
import type { KeySteps, RunBeside, RunBranch } from '../contract.ts';
import { Urgency } from '../jobs.ts';
import type { Branch, Run } from '../run.ts';
import { isExperiment, untouched } from './answers.ts';
import type { Service } from './service.ts';

/** The members that a branch's edit adds or removes, while the run goes on or by beginning it again. */
function findMembers(run: Run, { info: { edit, parent }, tape }: Branch, isPair: boolean) {
  if (edit?.kind === 'add') return isPair ? undefined : findChangedInstances(edit.do, tape.setup);
  const beginsAgain = edit?.kind === 'draw' && (edit.do.kind === 'source' || memberChangesIn(edit.do).length > 0);
  return beginsAgain ? findChangedMembers(run.branch(parent!)!.tape.setup, tape.setup) : undefined;
}

/** @param isLatest false once the run has a newer request */
export async function listKeySteps(
  { jobs, runs, catalog }: Service,
  first: RunBranch,
  beside: RunBeside | undefined,
  isReopened: boolean,
  isLatest: () => boolean,
): Promise<KeySteps | null> {
  const asked = beside ? [first, beside] : [first];
  const areOpen = (): boolean => asked.every(({ run, branch }) => runs.tape(run, branch));
  if (!areOpen()) return null;
  const { run, branch } = runs.find(first.run, first.branch);
  const found = asked.map((each) => runs.find(each.run, each.branch));
  const tapes = found.map((each) => each.branch.tape);
  const request = await loadStepsRequest(untouched(run, branch).tape.setup.scenario, tapes, catalog);
  if (!areOpen() || !isLatest()) return null;
  const before = found.map((each) =>
    each.branch.info.edit?.kind === 'draw' ? undefined : each.run.before(each.branch)?.info.interventions,
  );
  const isCompared = beside?.isCompared ?? false;
  const members = isCompared ? undefined : findMembers(run, branch, beside !== undefined);
  const isEdit = found.every((each) => each.branch.info.edit?.kind === 'draw' && isExperiment(each.branch));
  const unedited = isEdit ? found.map((each) => each.run.lastFinished(each.run.before(each.branch)!).tape) : undefined;
  const hasNewSettings = isReopened && !beside && !run.before(branch);
  const search = findKeySteps({ ...request, before, members, unedited, hasNewSettings, isCompared });
  return jobs.newest(`${run.id}/key-steps`, Urgency.keySteps, search);
}

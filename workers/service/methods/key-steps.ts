/** Lists the key steps of a branch, or of two runs side by side. */
import { findKeySteps } from '../../analysis/key-steps/key-steps.ts';
import { loadStepsRequest } from '../../analysis/key-steps/request.ts';
import { isBySlider } from '../../core/contract/source-edits.ts';
import { memberChangesIn } from '../../core/model/members.ts';
import type { KeySteps, RunBeside, RunBranch } from '../contract.ts';
import { Urgency } from '../jobs.ts';
import type { Branch } from '../branch.ts';
import type { Run } from '../run.ts';
import { isExperiment, untouched } from './answers.ts';
import type { Service } from './service.ts';

/** A slider changes a value in the story that is being told, and begins no other. */
function beforeSliders(run: Run, branch: Branch): Branch {
  return isBySlider(branch.info.edit) ? beforeSliders(run, run.before(branch)!) : branch;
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
  const shown = asked.map((each) => runs.find(each.run, each.branch));
  const found = shown.map((each) => ({ ...each, branch: beforeSliders(each.run, each.branch) }));
  const { run, branch } = found[0]!;
  const isMoved = shown.some((each) => isBySlider(each.branch.info.edit));
  const moved = isMoved ? shown.map((each) => each.branch.tape) : undefined;
  const tapes = found.map((each) => each.branch.tape);
  const request = await loadStepsRequest(untouched(run, branch).tape.setup.scenario, tapes, catalog);
  if (!areOpen() || !isLatest()) return null;
  const before = found.map((each) =>
    each.branch.info.edit?.kind === 'draw' ? undefined : each.run.before(each.branch)?.info.interventions,
  );
  const isCompared = beside?.isCompared ?? false;
  const { edit } = branch.info;
  const added = edit?.kind === 'draw' ? memberChangesIn(edit.do).flatMap(({ copy }) => copy?.id ?? []) : [];
  const isEdit = found.every((each) => each.branch.info.edit?.kind === 'draw' && isExperiment(each.branch));
  const unedited = isEdit
    ? found.map((each) => each.run.lastFinished(each.run.before(each.branch)!).tape.setup)
    : undefined;
  const hasNewSettings = isReopened && !beside && !run.before(branch);
  const search = findKeySteps({ ...request, moved, before, added, unedited, hasNewSettings, isCompared });
  return jobs.newest(`${run.id}/key-steps`, Urgency.keySteps, search);
}

/** Lists the key steps of a branch, or of two runs side by side. */
import { findChangedInstances, findChangedMembers } from '../../analysis/key-steps/changed-members.ts';
import { findKeySteps } from '../../analysis/key-steps/key-steps.ts';
import { loadStepsRequest } from '../../analysis/key-steps/request.ts';
import { memberChangesIn } from '../../core/model/members.ts';
import type { Simulator } from '../contract.ts';
import { Urgency } from '../jobs.ts';
import { isExperiment, untouched } from './answers.ts';
import type { Service } from './service.ts';

/** @param isLatest false once the run has a newer request */
export function keyStepMethods({ jobs, runs, catalog }: Service, isLatest: () => boolean): Pick<Simulator, 'keySteps'> {
  return {
    async keySteps(id, number, beside) {
      const asked = [{ run: id, branch: number }, ...(beside ? [beside] : [])];
      const areOpen = (): boolean => asked.every(({ run, branch }) => runs.tape(run, branch));
      if (!areOpen()) return null;
      const { run, branch } = runs.find(id, number);
      const tapes = asked.map((each) => runs.tape(each.run, each.branch)!);
      const request = await loadStepsRequest(untouched(run, branch).tape.setup.scenario, tapes, catalog);
      if (!areOpen() || !isLatest()) return null;
      const { edit, parent } = branch.info;
      const beginsAgain = edit?.kind === 'draw' && (edit.do.kind === 'source' || memberChangesIn(edit.do).length > 0);
      const instances = !beside && edit?.kind === 'add' ? findChangedInstances(edit.do, branch.tape.setup) : undefined;
      const members = beginsAgain ? findChangedMembers(run.branch(parent!)!.tape.setup, branch.tape.setup) : instances;
      const found = asked.map((each) => runs.find(each.run, each.branch));
      const before = found.map((each) =>
        each.branch.info.edit?.kind === 'draw' ? undefined : each.run.before(each.branch)?.info.interventions,
      );
      const isEdit = !beside && edit?.kind === 'draw' && isExperiment(branch.info, branch.tape.setup.scenario);
      const unedited = isEdit ? run.lastFinished(run.before(branch)!).tape : undefined;
      return jobs.newest(`${id}/key-steps`, Urgency.keySteps, findKeySteps({ ...request, before, members, unedited }));
    },
  };
}

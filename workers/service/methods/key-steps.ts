/** Lists the key steps of a branch, or of two runs side by side. */
import { findKeySteps } from '../../analysis/key-steps/key-steps.ts';
import { loadStepsRequest } from '../../analysis/key-steps/request.ts';
import type { Simulator } from '../contract.ts';
import { Urgency } from '../jobs.ts';
import { untouched } from './answers.ts';
import type { Service } from './service.ts';

/** @param isLatest false once the run has a newer request. Imports end in any order, and the older must not cancel it. */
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
      const { edit } = branch.info;
      const actedAt = !beside && edit?.kind === 'add' ? edit.at.time : undefined;
      return jobs.newest(`${id}/key-steps`, Urgency.keySteps, findKeySteps({ ...request, actedAt }));
    },
  };
}

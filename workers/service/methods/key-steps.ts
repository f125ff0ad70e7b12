/** Lists the key steps of a branch, or of two runs side by side. */
import { findKeySteps } from '../../analysis/key-steps/key-steps.ts';
import type { Simulator } from '../contract.ts';
import { Urgency } from '../jobs.ts';
import type { Service } from './service.ts';

export function keyStepMethods({ jobs, runs }: Service): Pick<Simulator, 'keySteps'> {
  return {
    async keySteps(run, branch, beside) {
      const [a, b] = [runs.tape(run, branch), beside && runs.tape(beside.run, beside.branch)];
      if (!a || (beside && !b)) return null;
      return jobs.newest(`${run}/key-steps`, Urgency.ahead, findKeySteps(a, b ?? undefined));
    },
  };
}

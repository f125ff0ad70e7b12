/** Runs the trials of availability in this thread. */
import { listChanges } from '../../analysis/availability/changes.ts';
import { planAvailability } from '../../analysis/availability/plan.ts';
import type { Runner } from '../../analysis/availability/report/search.ts';
import { sampleTrial } from '../../analysis/availability/trial.ts';
import { registry } from '../../protocols/registry.ts';

export const localRunner: Runner = {
  size: 1,
  plan: async (scenario) => planAvailability({ scenario, registry }),
  sample: async (scenario, plan, trial) => sampleTrial({ scenario, registry }, plan, trial),
  listChanges: async (original, scenario, failure) => listChanges({ scenario, registry }, original, failure),
};

/** The worker's methods for weak spots, loaded with the first search. They throw an `InputError` for invalid input. */
import { writeReport } from '../analysis/report/report.ts';
import { planWeakSpots } from '../analysis/weak-spots/plan.ts';
import { tryFailure } from '../analysis/weak-spots/trial.ts';
import { singleFaults, USUAL_DURATION } from '../core/model/fault.ts';
import type { Catalog } from '../protocols/catalog.ts';
import type { OpenRequest, ReportRequest, Spot, FailureTrial, TrialTerms, WeakSpotPlan } from './contract.ts';
import { requestedScenario } from './requested-scenario.ts';

export async function planRequested(request: OpenRequest, catalog: Catalog): Promise<WeakSpotPlan> {
  return planWeakSpots(await requestedScenario(request, catalog), { faults: singleFaults, duration: USUAL_DURATION });
}

export async function tryRequested(
  request: OpenRequest,
  terms: TrialTerms,
  trial: FailureTrial,
  catalog: Catalog,
): Promise<Spot> {
  return tryFailure(await requestedScenario(request, catalog), terms, trial);
}

export async function writeRequested(request: OpenRequest, report: ReportRequest, catalog: Catalog): Promise<string> {
  return writeReport((await requestedScenario(request, catalog)).scenario, report, catalog);
}

/** The worker's methods for weak spots, loaded with the first search. They throw an `InputError` for invalid input. */
import { writeReport } from '../analysis/report/report.ts';
import { planWeakSpots } from '../analysis/weak-spots/plan.ts';
import { tryFailure } from '../analysis/weak-spots/trial.ts';
import { allSingleFaults } from '../core/model/fault.ts';
import { registryFor } from '../io/scenarios/needs.ts';
import type { Catalog } from '../protocols/catalog.ts';
import type { Fixes, OpenRequest, ReportRequest, Spot, FailureTrial, TrialTerms, WeakSpotPlan } from './contract.ts';
import { requestedScenario } from './requested-scenario.ts';

const method = { faults: allSingleFaults };

export async function planRequested(request: OpenRequest, catalog: Catalog): Promise<WeakSpotPlan> {
  return planWeakSpots(await requestedScenario(request, catalog), method);
}

export async function tryRequested(
  request: OpenRequest,
  terms: TrialTerms,
  trial: FailureTrial,
  catalog: Catalog,
): Promise<Spot> {
  return tryFailure(await requestedScenario(request, catalog), terms, trial);
}

export async function fixRequested(request: OpenRequest, spot: Spot, catalog: Catalog): Promise<Fixes> {
  const { findFixes } = await import('../analysis/weak-spots/system/fixes.ts');
  const { scenario } = await requestedScenario(request, catalog);
  return findFixes({ scenario, registry: await registryFor(scenario, catalog) }, method, [spot])[0]!;
}

export async function writeRequested(request: OpenRequest, report: ReportRequest, catalog: Catalog): Promise<string> {
  return writeReport((await requestedScenario(request, catalog)).scenario, report, catalog);
}

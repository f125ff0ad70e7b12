/**
 * The worker's methods for bug searches by random faults, model checking, parameter sweeps and weak spots. They start
 * their own simulations, and do not touch the open runs.
 */
import type { Simulator, OpenRequest } from '../contract.ts';
import type { Searches } from '../searches.ts';
import { resultOf, type Service } from './service.ts';
import { requestedScenario } from '../requested-scenario.ts';
import { allSingleFaults } from '../../core/model/fault.ts';
import { registryFor } from '../../io/scenarios/needs.ts';
import { checkMemory } from '../../io/scenarios/size.ts';
import type { Runnable } from '../../analysis/runs/run.ts';

const loadSweeps = () => import('../sweeps.ts');
const loadWeakSpots = () => import('../weak-spots.ts');

const ALL_FAULTS = { faults: allSingleFaults };

export function searchMethods(service: Service) {
  let loaded: Searches | null = null;

  async function loadSearches(): Promise<Searches> {
    const searches = await import('../searches.ts');
    return (loaded ??= new searches.Searches(service.catalog));
  }

  const load = (request: OpenRequest) => requestedScenario(request, service.catalog);

  /** Another value of a setting, or a remedy, may need other protocols. */
  async function withAllProtocols(request: OpenRequest): Promise<Runnable> {
    const { scenario } = await load(request);
    return { scenario, registry: await registryFor(scenario, service.catalog) };
  }

  return {
    hunt: (...args) => resultOf(async () => (await loadSearches()).hunt(...args)),
    counterexample: (...args) => resultOf(async () => (await loadSearches()).counterexample(...args)),
    explore: (...args) => resultOf(async () => (await loadSearches()).explore(...args)),
    exploredWay: async () => (await loadSearches()).exploredWay(),

    async variables(request) {
      const { variablesOf } = await loadSweeps();
      const { scenario, registry } = await withAllProtocols(request);
      return variablesOf(scenario, registry);
    },

    async planSweep(request) {
      const { planSweep } = await loadSweeps();
      return resultOf(async () => {
        const { scenario, registry } = await withAllProtocols({ scenario: request.scenario });
        return planSweep(scenario, request, registry);
      });
    },

    async sweepRun(request, method) {
      const { measure } = await loadSweeps();
      return resultOf(async () => {
        const { scenario, registry } = await load(request);
        checkMemory(scenario, registry, method.until ?? scenario.horizon);
        return measure(scenario, registry, method);
      });
    },

    async planWeakSpots(request) {
      const { planWeakSpots } = await loadWeakSpots();
      return resultOf(async () => planWeakSpots(await load(request), ALL_FAULTS));
    },

    async tryFailure(request, terms, trial) {
      const { tryFailure } = await loadWeakSpots();
      return resultOf(async () => tryFailure(await load(request), terms, trial));
    },

    async findFixes(request, spot) {
      const { findFixes } = await import('../../analysis/weak-spots/system/fixes.ts');
      return resultOf(async () => findFixes(await withAllProtocols(request), ALL_FAULTS, [spot])[0]!);
    },

    async planAvailability(request) {
      const { planAvailability } = await import('../../analysis/availability/plan.ts');
      return resultOf(async () => planAvailability(await withAllProtocols(request)));
    },

    async sampleTrial(request, plan, trial) {
      const { sampleTrial } = await import('../../analysis/availability/trial.ts');
      return resultOf(async () => sampleTrial(await withAllProtocols(request), plan, trial));
    },

    async listChanges(request, original, failure) {
      const { listChanges } = await import('../../analysis/availability/changes.ts');
      return resultOf(async () => listChanges(await withAllProtocols(request), original, failure));
    },

    async writeReport(request, report) {
      const { writeReport } = await loadWeakSpots();
      return resultOf(async () => writeReport((await load(request)).scenario, report, service.catalog));
    },
  } satisfies Partial<Simulator>;
}

// Scenarios that run the same protocols are simulated and drawn by the same code: one of them shows whether the browser
// can do it.
import type { Scenario } from '../../workers/core/model/scenario.ts';
import { families } from './bundle.ts';

const protocolsOf = ({ processes }: Scenario): string =>
  [...new Set(processes.map(({ protocol }) => protocol))].toSorted().join();

export const takesAllScenarios = process.env['NETSPLIT_SCENARIOS'] === 'all';

/** The first scenario with each set of protocols, or all, by family. */
export const kinds = families.map(({ name, scenarios }) => ({
  name,
  scenarios: takesAllScenarios
    ? scenarios
    : [...new Map(scenarios.toReversed().map((scenario) => [protocolsOf(scenario), scenario])).values()].toReversed(),
}));

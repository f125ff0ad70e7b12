/** The built-in scenarios on which properties are tested, and what several of those tests do to them. */
import type { TapeEvent } from '../../core/model/event.ts';
import type { AddressedIntervention } from '../../core/model/intervention.ts';
import type { Scenario } from '../../core/model/scenario.ts';
import { builtinScenarios } from '../../protocols/registry.ts';
import { actions } from './small.ts';

function protocolSet({ processes }: Scenario): string {
  return [...new Set(processes.map(({ protocol }) => protocol))].toSorted().join();
}

/** The first scenario of each set of protocols. */
export const sampleScenarios = builtinScenarios.filter(
  (scenario) => scenario === builtinScenarios.find((other) => protocolSet(other) === protocolSet(scenario)),
);

/** `npm test` and `npm run test:full` ask for the `sample`, unless the variable says `all`. Vitest alone takes all. */
export const isSample = process.env['NETSPLIT_SCENARIOS'] === 'sample';

export const testedScenarios = isSample ? sampleScenarios : builtinScenarios;

/** For a test that computes each run many times: the `sample` has one scenario of each family, and `all` one of each set. */
export const fewScenarios = isSample
  ? sampleScenarios.filter((scenario) => scenario === sampleScenarios.find(({ family }) => family === scenario.family))
  : sampleScenarios;

/** A link is cut and restored, and a node crashes and restarts, in the middle of these events. */
export function faultsDuring(events: readonly TapeEvent[], node: string, link: string): AddressedIntervention[] {
  const at = (share: number): number => events[Math.floor(share * (events.length - 1))]!.time;
  const faults = actions(
    [at(0.4), { kind: 'cut', link }],
    [at(0.5), { kind: 'crash', node }],
    [at(0.6), { kind: 'restart', node }],
    [at(0.7), { kind: 'restore', link }],
  );
  return faults.map((fault) => ({ ...fault, id: `test-${fault.id}` }));
}

import type { ProtocolEntry, Registry } from '../model/protocol.ts';
import type { Scenario } from '../model/scenario.ts';
import { findEntry } from './create.ts';

/** The protocols of a scenario, each once, in the order of the scenario's processes. */
export function protocolsOf(scenario: Scenario, registry: Registry): readonly ProtocolEntry[] {
  const names = [...new Set(scenario.processes.map((process) => process.protocol))];
  return names.map((name) => findEntry(registry, name));
}

/** Whether a scenario replays a recording of real processes. */
export function isOfRealProcesses(scenario: Scenario, registry: Registry): boolean {
  return protocolsOf(scenario, registry).some(({ isRecorded }) => isRecorded?.(scenario));
}

/** The behaviour version of each protocol that a scenario runs, by protocol name. */
export function behavioursOf(scenario: Scenario, registry: Registry): { readonly [protocol: string]: number } {
  return Object.fromEntries(protocolsOf(scenario, registry).map(({ protocol }) => [protocol.name, protocol.behaviour]));
}

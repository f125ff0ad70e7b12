import type { AddressedIntervention, Intervention } from '../../core/model/intervention.ts';
import type { Registry } from '../../core/model/protocol.ts';
import type { Scenario } from '../../core/model/scenario.ts';

/**
 * The scenario with one protocol in the place of others that do the same, such as Multi-Paxos instead of Raft. It runs
 * where they did, with those of their settings that it has as well, and is asked what they were to be asked.
 */
export function exchanged(
  scenario: Scenario,
  protocol: string,
  others: readonly string[],
  registry: Registry,
): Scenario {
  const known = registry.find((entry) => entry.protocol.name === protocol)?.settings ?? {};
  const nameOf = (process: string): string => (others.includes(process) ? protocol : process);
  const actionOf = (action: Intervention): Intervention =>
    'process' in action ? { ...action, process: nameOf(action.process) } : action;
  return {
    ...scenario,
    processes: scenario.processes.map((spec) => {
      if (!others.includes(spec.protocol)) return spec;
      return {
        ...spec,
        protocol,
        config: Object.fromEntries(Object.entries(spec.config).filter(([name]) => Object.hasOwn(known, name))),
      };
    }),
    workload: scenario.workload.map((request) => ({ ...request, process: nameOf(request.process) })),
    interventions: scenario.interventions.map((intervention): AddressedIntervention => ({
      ...intervention,
      do: actionOf(intervention.do),
    })),
  };
}

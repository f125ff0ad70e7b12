import { protocolsOf } from '../core/kernel/protocols.ts';
import type { Registry } from '../core/model/protocol.ts';
import type { Scenario } from '../core/model/scenario.ts';
import { hasServedClients } from '../protocols/shared/layers/served-store.ts';
import { InputError } from '../io/text/input-error.ts';

/**
 * Prepares a scenario for exploration, which delivers to any node, so a user's algorithm needs no routing.
 * @throws InputError for several protocols: the processes of a node would have to notify each other synchronously
 */
export function explorable(scenario: Scenario, registry: Registry): Scenario {
  if (hasServedClients(scenario)) throw new InputError('explore.clients');
  const entries = protocolsOf(scenario, registry);
  const routing = entries.at(-1)?.code ? entries.filter(({ protocol }) => protocol.seesMap) : [];
  const names = entries.filter((entry) => !routing.includes(entry)).map(({ protocol }) => protocol.name);
  if (names.length > 1) throw new InputError('explore.one-protocol', { id: scenario.id, names });
  return { ...scenario, processes: scenario.processes.filter(({ protocol }) => names.includes(protocol)) };
}

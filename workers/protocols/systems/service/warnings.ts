/** Warns where sending calls as single messages gives other results than TCP's segments would. */
import type { ProtocolWarning } from '../../../core/model/protocol.ts';
import type { Scenario } from '../../../core/model/scenario.ts';
import { SECOND } from '../../../core/model/time.ts';
import { departureWarnings } from '../../balancing/balancer.ts';
import type { LinkDirection } from '../../../core/model/topology.ts';

/** Ten segments: TCP sends more only after a round trip, until its window has grown (RFC 6928). */
const INITIAL_WINDOW = 14_480;

/** Whether a link's bandwidth-delay product exceeds the initial window. */
function slowsLargeBodies({ latency = 0, bandwidth = 0 }: Partial<LinkDirection>): boolean {
  return latency > 0 && (bandwidth === 0 || (2 * latency * bandwidth) / SECOND > 8 * INITIAL_WINDOW);
}

function transportWarnings({ processes, topology, interventions }: Scenario): readonly ProtocolWarning[] {
  const own = processes.filter(({ protocol, transport }) => protocol === 'service' && transport);
  if (own.length === 0) return [];
  const directions: readonly Partial<LinkDirection>[] = [
    ...topology.links.flatMap((link) => link.directions),
    ...interventions.flatMap(({ do: action }) => (action.kind === 'set-link' ? action.set : [])),
  ];
  const bytes = Math.max(...own.map(({ config }) => Number(config['responseBytes'] ?? 0)));
  const isRouted = processes.some(({ protocol }) => protocol === 'link-state');
  const isLossy = directions.some(({ loss = 0 }) => loss > 0);
  const isLarge = bytes > INITIAL_WINDOW && (isRouted || directions.some(slowsLargeBodies));
  return [
    ...(isLossy ? [{ key: 'warning.messages-with-loss', args: {} } as const] : []),
    ...(isLarge ? [{ key: 'warning.messages-too-large', args: { bytes } } as const] : []),
  ];
}

export function serviceWarnings(scenario: Scenario): readonly ProtocolWarning[] {
  return [...transportWarnings(scenario), ...departureWarnings(scenario, 'service')];
}

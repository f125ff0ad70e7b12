import type { ProtocolWarning } from '../../../../core/model/protocol.ts';
import type { Scenario } from '../../../../core/model/scenario.ts';
import { configsOf } from '../../../shared/scenarios/configs.ts';
import { areaBetween } from '../areas.ts';
import { linkStateSettings } from '../settings.ts';

/** Names the first link that carries nothing because its ends share no area. The end may be a segment's switch. */
export function linkStateWarnings(scenario: Scenario): ProtocolWarning[] {
  const configs = configsOf(scenario, 'link-state', linkStateSettings);
  const unused = scenario.topology.links.filter(
    ({ ends: [a, b] }) => configs.has(a) && configs.has(b) && areaBetween(configs.get(a)!, a, b) === null,
  );
  if (unused.length === 0) return [];
  const [a, b] = unused[0]!.ends;
  return [{ key: 'warning.link-in-no-area', args: { a, b, count: unused.length } }];
}

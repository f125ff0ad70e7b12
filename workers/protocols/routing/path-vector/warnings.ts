import type { ProtocolWarning } from '../../../core/model/protocol.ts';
import type { Scenario } from '../../../core/model/scenario.ts';
import { configsOf } from '../../shared/scenarios/configs.ts';
import { pathVectorSettings } from './settings.ts';

/** Says so where links have costs that play no part. */
export function pathVectorWarnings(scenario: Scenario): ProtocolWarning[] {
  const configs = configsOf(scenario, 'path-vector', pathVectorSettings);
  const isIgnored = scenario.topology.links.some(({ ends, directions }) =>
    ends.some((end, at) => configs.get(end)?.aigp === false && directions[at]!.cost !== 1),
  );
  return isIgnored ? [{ key: 'warning.link-costs-ignored', args: {} }] : [];
}

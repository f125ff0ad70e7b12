import type { ProtocolWarning } from '../../../core/model/protocol.ts';
import type { Scenario } from '../../../core/model/scenario.ts';
import { writeDuration } from '../../../core/model/time.ts';
import { configsOf } from '../../shared/scenarios/configs.ts';
import { absentWarnings, distinct, nodesRunning, warningIf } from '../warnings.ts';
import { gossipSettings } from './settings.ts';

export function gossipWarnings(scenario: Scenario): readonly ProtocolWarning[] {
  const configs = [...new Set(configsOf(scenario, 'gossip', gossipSettings).values())];
  const ofTimes = configs.flatMap(({ probeTimeout, probeInterval }) =>
    warningIf(probeTimeout >= probeInterval, 'warning.gossip-probe-timeout', {
      timeout: writeDuration(probeTimeout),
      interval: writeDuration(probeInterval),
    }),
  );
  const belowConsul = nodesRunning(scenario, 'gossip', ({ above }) => above === 'consul');
  return [...distinct(ofTimes), ...absentWarnings('Consul', belowConsul, nodesRunning(scenario, 'consul'))];
}

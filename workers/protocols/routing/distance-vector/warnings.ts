import type { ProtocolWarning } from '../../../core/model/protocol.ts';
import type { Scenario } from '../../../core/model/scenario.ts';
import { configsOf } from '../../shared/scenarios/configs.ts';
import { findConflicts } from '../../shared/scenarios/conflicts.ts';
import { RouteOracle } from '../route-oracle.ts';
import { distanceVectorSettings } from './settings.ts';

/** Names the first pair of connected routers that get no route, because their distance counts as infinite. */
function beyondInfinity(scenario: Scenario): ProtocolWarning[] {
  const configs = configsOf(scenario, 'distance-vector', distanceVectorSettings);
  const routers = [...configs.keys()];
  const indexOf = new Map(routers.map((node, index) => [node, index]));
  const edges = scenario.topology.links.flatMap(({ id, ends, directions }) => {
    const [a, b] = ends.map((end) => indexOf.get(end));
    if (a === undefined || b === undefined) return [];
    return [
      { link: id, from: a, to: b, cost: directions[0].cost },
      { link: id, from: b, to: a, cost: directions[1].cost },
    ];
  });
  for (const [source, from] of routers.entries()) {
    // An oracle keeps all distances that it has computed: one for each source needs less memory.
    const oracle = new RouteOracle(routers.length, edges);
    const { infinity } = configs.get(from)!;
    for (const [target, to] of routers.entries()) {
      const cost = oracle.distance(source, target);
      if (cost < infinity || cost === Infinity) continue;
      return [{ key: 'warning.beyond-infinity', args: { from, to, cost, infinity } }];
    }
  }
  return [];
}

export function distanceVectorWarnings(scenario: Scenario): ProtocolWarning[] {
  const conflicting = findConflicts(scenario, 'distance-vector', distanceVectorSettings, (config, conflicts) => {
    const { routeTimeout, updateInterval, updateJitter, triggeredWaitMin, triggeredWaitMax } = config;
    const isWithinJitter = routeTimeout > updateInterval && routeTimeout <= updateInterval + updateJitter;
    return [
      conflicts.outlasts('routeTimeout', 'updateInterval'),
      conflicts.when(
        isWithinJitter || updateJitter >= updateInterval,
        'setting-too-large',
        'updateJitter',
        isWithinJitter ? 'routeTimeout' : 'updateInterval',
      ),
      conflicts.when(triggeredWaitMax < triggeredWaitMin, 'range-empty', 'triggeredWaitMax', 'triggeredWaitMin'),
      conflicts.needs(['triggeredWaitMin', 'triggeredWaitMax'], 'triggeredUpdates', config.triggeredUpdates),
    ];
  });
  return [...beyondInfinity(scenario), ...conflicting];
}

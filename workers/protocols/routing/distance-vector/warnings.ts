import type { ProtocolWarning } from '../../../core/model/protocol.ts';
import type { Scenario } from '../../../core/model/scenario.ts';
import type { LinkSpec } from '../../../core/model/topology.ts';
import { workingLinks } from '../../shared/scenarios/working-links.ts';
import { configsOf } from '../../shared/scenarios/configs.ts';
import { findConflicts } from '../../shared/scenarios/conflicts.ts';
import { edgesBetween } from '../real-network.ts';
import { RouteOracle } from '../route-oracle.ts';
import { distanceVectorSettings } from './settings.ts';
import { requestsTo } from '../../shared/scenarios/givens.ts';
import { givenTable, routesIn } from './given.ts';
import type { Request } from './state.ts';

/** Names the first pair of connected routers that get no route, because their distance counts as infinite. */
function beyondInfinity(scenario: Scenario, links: readonly LinkSpec[]): ProtocolWarning[] {
  const configs = configsOf(scenario, 'distance-vector', distanceVectorSettings);
  const routers = [...configs.keys()];
  const edges = edgesBetween(routers, links);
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

function everBeyondInfinity(scenario: Scenario): ProtocolWarning[] {
  for (const links of workingLinks(scenario)) {
    const warnings = beyondInfinity(scenario, links);
    if (warnings.length > 0) return warnings;
  }
  return [];
}

/** Warns of given routes and updates that name a router which is not a neighbour, or a distance beyond infinity. */
function unfitGivens(scenario: Scenario): ProtocolWarning[] {
  const requests = requestsTo('distance-vector', scenario);
  return [...configsOf(scenario, 'distance-vector', distanceVectorSettings)].flatMap(([node, { tables, infinity }]) => {
    const updates = requests.flatMap((made) => (made.node === node ? (made.request as Request) : []));
    const routes = [...givenTable(tables, node), ...updates.flatMap((update) => routesIn(update.routes))];
    const neighbour = [...routes.flatMap(({ via }) => via ?? []), ...updates.map(({ to }) => to)].find(
      (other) =>
        other === node || !scenario.topology.links.some(({ ends }) => ends.includes(node) && ends.includes(other)),
    );
    const cost = routes.find(({ metric }) => metric > infinity)?.metric;
    return [
      ...(neighbour === undefined ? [] : [{ key: 'warning.no-neighbour', args: { node, neighbour } } as const]),
      ...(cost === undefined ? [] : [{ key: 'warning.above-infinity', args: { cost, infinity } } as const]),
    ];
  });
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
  return [...everBeyondInfinity(scenario), ...unfitGivens(scenario), ...conflicting];
}

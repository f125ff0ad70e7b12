import type { ProtocolWarning } from '../../../../core/model/protocol.ts';
import type { Scenario } from '../../../../core/model/scenario.ts';
import { configsOf } from '../../../shared/scenarios/configs.ts';
import { findConflicts } from '../../../shared/scenarios/conflicts.ts';
import { areaBetween } from '../areas.ts';
import { haveSameTimers, linkStateSettings } from '../settings.ts';

/** Warns of the first link that OSPF does not use because its two ends share no area. */
function linksInNoArea(scenario: Scenario): ProtocolWarning[] {
  const configs = configsOf(scenario, 'link-state', linkStateSettings);
  const unused = scenario.topology.links.filter(
    ({ ends: [a, b] }) => configs.has(a) && configs.has(b) && areaBetween(configs.get(a)!, a, b) === null,
  );
  if (unused.length === 0) return [];
  const [a, b] = unused[0]!.ends;
  return [{ key: 'warning.link-in-no-area', args: { a, b, count: unused.length } }];
}

/** Warns of the first two routers on a link or a segment whose hello or dead intervals differ. */
function differingTimers(scenario: Scenario): ProtocolWarning[] {
  const configs = configsOf(scenario, 'link-state', linkStateSettings);
  const firstOnSegment = new Map<string, string>();
  for (const { ends } of scenario.topology.links) {
    if (!ends.every((end) => configs.has(end))) continue;
    const segment = ends.find((end) => configs.get(end)!.segments.includes(end));
    const a = ends[0] === segment ? ends[1] : ends[0];
    if (segment !== undefined && !firstOnSegment.has(segment)) firstOnSegment.set(segment, a);
    const b = segment === undefined ? ends[1] : firstOnSegment.get(segment)!;
    if (!haveSameTimers(configs.get(a)!, configs.get(b)!)) return [{ key: 'warning.timers-differ', args: { a, b } }];
  }
  return [];
}

export function linkStateWarnings(scenario: Scenario): ProtocolWarning[] {
  const conflicting = findConflicts(scenario, 'link-state', linkStateSettings, (config, conflicts) => [
    conflicts.outlasts('deadInterval', 'helloInterval'),
    conflicts.outlasts('retransmitInterval', 'ackDelay'),
    conflicts.needs(['lateBy'], 'lateRouter', config.lateRouter !== ''),
    conflicts.needs(['priority'], 'segments', config.segments.length > 0),
  ]);
  return [...linksInNoArea(scenario), ...differingTimers(scenario), ...conflicting];
}

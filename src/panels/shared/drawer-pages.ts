import { appearanceOf } from '../../base/protocols/appearance.ts';
import type { Session } from '../../run/state/types.ts';

/** Whether the run is about a connection, whose bytes can be followed. */
export function hasStreams({ store }: Session): boolean {
  const { processes, topology } = store.getState().info.scenario;
  return topology.nodes.length === 2 && processes.every(({ protocol }) => appearanceOf(protocol)?.streams === true);
}

/** Whether so many protocols stand on each other that there is something to sort out. */
export function isStacked({ store }: Session): boolean {
  return new Set(store.getState().info.scenario.processes.map(({ protocol }) => protocol)).size > 2;
}

/**
 * At which page the drawer opens: a run that tells what its nodes do, or has charts, is read there; so are two runs
 * that a scenario compares.
 */
export function firstPage(session: Session): 'activity' | 'streams' | 'charts' | 'spacetime' {
  const { activity = false, charts = false, scenario } = session.store.getState().info;
  if (activity && !scenario.processes.some(({ protocol }) => appearanceOf(protocol)?.opensAtCharts)) return 'activity';
  if (hasStreams(session)) return 'streams';
  return charts || scenario.opening.beside ? 'charts' : 'spacetime';
}

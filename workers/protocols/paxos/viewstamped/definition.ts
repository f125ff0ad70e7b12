import type { WorldView } from '../../../core/model/invariant.ts';
import type { NodeId } from '../../../core/model/topology.ts';
import { defineEntry } from '../../../core/model/protocol.ts';
import { findConflicts } from '../../shared/scenarios/conflicts.ts';
import { timingConflicts } from '../../shared/scenarios/election-timing.ts';
import { stateOf } from '../../shared/folds/access.ts';
import { measureLog } from '../../shared/folds/log-headline.ts';
import { viewstampedBugs } from './bugs.ts';
import { viewstampedBytes } from './bytes.ts';
import { viewstampedCharts, viewstampedElection } from './charts.ts';
import { viewstampedInvariants, viewstampedMetrics } from './checks.ts';
import { viewstampedPresenter } from './panels.ts';
import { viewstamped } from './protocol.ts';
import { viewstampedPlacement } from './placement.ts';
import { viewstampedRequests, viewstampedSettings } from './settings.ts';
import { majorityOfServers } from '../../shared/folds/conditions.ts';

/** A replica takes no part from its restart until it has recovered. */
function votersOf(worldView: WorldView): readonly (NodeId | null)[] {
  return worldView.nodes
    .filter((node) => worldView.config(node, viewstamped.name) !== undefined)
    .map((node) => ((stateOf(viewstamped, worldView, node)?.role ?? 'recovering') === 'recovering' ? null : node));
}

export const viewstampedDefinition = defineEntry({
  protocol: viewstamped,
  presenter: viewstampedPresenter,
  settings: viewstampedSettings,
  requests: viewstampedRequests,
  invariants: viewstampedInvariants,
  metrics: viewstampedMetrics,
  charts: viewstampedCharts,
  bytes: viewstampedBytes,
  ...measureLog({
    protocol: 'viewstamped',
    words: viewstampedElection,
    refuses: ['viewstamped.refused'],
    voters: (worldView) => [votersOf(worldView)],
    reconfigures: ['viewstamped.recovered'],
  }),
  keyMetric: 'longestSilenceMs',
  bugs: viewstampedBugs,
  placements: [viewstampedPlacement],
  warnings: (scenario) => {
    const { processes, topology } = scenario;
    const specs = processes.filter(({ protocol }) => protocol === viewstamped.name);
    const count = specs.reduce((sum, { nodes }) => sum + (nodes === 'all' ? topology.nodes : nodes).length, 0);
    // Fewer than three replicas get a warning below: recovery needs replies from a majority that does not include the
    // recovering replica (section 4.3).
    const timing = findConflicts(scenario, 'viewstamped', viewstampedSettings, (config, conflicts) => [
      timingConflicts(scenario, config, conflicts),
    ]);
    return count < 3 ? [{ key: 'warning.too-few-replicas', args: { count } }, ...timing] : timing;
  },
  conditions: majorityOfServers('viewstamped'),
  limit: { nodes: 100 },
});

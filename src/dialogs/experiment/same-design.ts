/** Whether an experiment's results describe the scenario that is open. */
import { pointsOf } from '../../../workers/analysis/sweep/report/points.ts';
import type { Scenario } from '../../../workers/core/model/scenario.ts';
import { isSameJson } from '../../../workers/core/util/canonical.ts';
import { draftBranch } from '../../run/state/drafts.ts';
import type { Session } from '../../run/state/types.ts';
import type { Experiment } from './experiment.ts';

/** What decides the events of a run. An experiment chooses its own seeds. */
const designOf = ({ topology, processes, workload, interventions, bugs, ttl, horizon }: Scenario) => ({
  topology,
  processes,
  workload,
  interventions,
  bugs,
  ttl,
  horizon,
});

const isSameDesign = (one: Scenario, other: Scenario): boolean => isSameJson(designOf(one), designOf(other));

function isPointOf({ scenario, plan }: Experiment, { source, store }: Session): boolean {
  if (source.kind !== 'scenario' || draftBranch(store.getState()) !== 0) return false;
  const { set } = source.request;
  const opened = source.request.scenario as Scenario | string;
  return (
    typeof opened === 'object' &&
    isSameDesign({ ...opened, horizon: scenario.horizon }, scenario) &&
    pointsOf(plan.axes).some(({ settings }) => isSameJson(settings, set))
  );
}

export function isAboutOpenDesign(experiment: Experiment, session: Session): boolean {
  return isSameDesign(experiment.scenario, session.store.getState().info.scenario) || isPointOf(experiment, session);
}

/** Asks how nodes come and go, given what the page shows. */
import type { Intervention } from '../../../workers/core/model/intervention.ts';
import { isSystem } from '../../../workers/core/model/members.ts';
import type { Plan } from '../../../workers/service/contract.ts';
import { placeOf } from '../state/branches.ts';
import { declaredScenarioOf, topologyOfFrame } from '../state/branch-scenario.ts';
import type { Session } from '../state/types.ts';
import { BEGINS_AGAIN, planRedrawing } from '../../../workers/io/members/plan-members.ts';

/** @param runs the side-by-side runs, which begin again together */
export async function planMembers(session: Session, runs: readonly Session[], action: Intervention): Promise<Plan> {
  const scenario = declaredScenarioOf(session.store.getState());
  const frame = session.player.frame();
  if (!frame) return {};
  if (isSystem(scenario)) return planInstances(session, runs, action);
  const all = runs.map(({ store }) => declaredScenarioOf(store.getState()));
  return planRedrawing(action, scenario, all, topologyOfFrame(frame), frame.playhead.event >= 0);
}

/** Plans adding or removing a system's instances. At 0 s, or while weak spots are listed, the user means the design. */
async function planInstances(session: Session, runs: readonly Session[], action: Intervention): Promise<Plan> {
  const { simulator, store, player } = session;
  const meansDesign = player.playhead.time === 0 || runs.some((run) => run.store.getState().showsWeakSpots);
  const plan = await simulator.planInstances(placeOf(session), runs.map(placeOf), action, meansDesign);
  // After a removal, the selected name may be another instance's.
  if (plan.edit && plan.says) store.setState({ selection: null });
  return plan.edit && !meansDesign ? { says: BEGINS_AGAIN, ...plan } : plan;
}

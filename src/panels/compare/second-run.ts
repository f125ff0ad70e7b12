/** Opens the second of two side-by-side runs. */
import { recordedBranches, type Result, type BranchId } from '../../../workers/service/contract.ts';
import type { JsonObject } from '../../../workers/core/util/json.ts';
import type { Runs } from '../../../workers/core/model/scenario.ts';
import { createPair, createPairFrom, type Pair } from '../../run/session/pair.ts';
import type { OpenSession } from '../../run/session/session.ts';
import type { Source } from '../../run/state/source.ts';

/** Opens a second run beside a session, with other parameter values or other protocols on the same network. */
export function openSecondRun(session: OpenSession, set: JsonObject, runs?: Runs): Promise<Result<Pair>> {
  return createPair(session, { set, ...(runs && { runs }) });
}

/** Opens the second run that was recorded with a session's run. */
export function openRecordedSecondRun(session: OpenSession, source: Source): Promise<Result<Pair>> {
  return createPairFrom(session, source);
}

/** Opens another branch of the same run beside it, at the same time. */
export async function openBranchAsSecondRun(session: OpenSession, branch: BranchId): Promise<Result<Pair>> {
  const { simulator, player, store } = session;
  const { run } = store.getState().info;
  const { time } = player.playhead;
  const event = await simulator.locate(run, branch, time);
  const exported = await session.waitFor('digest', () => simulator.export(run, branch, event, { time }));
  // An export leaves out earlier designs, but Undo needs them if this run is the one that stays.
  const { info, branches } = store.getState();
  const recording = { ...exported, ...recordedBranches(info.scenario, branches, branch) };
  return openRecordedSecondRun(session, { kind: 'recording', recording, own: true });
}

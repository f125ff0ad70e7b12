/** Opens the second of two side-by-side runs. */
import { recordedBranches, type Result, type BranchId } from '../../../workers/service/contract.ts';
import { createPairFrom, type Pair } from '../../run/session/pair.ts';
import type { OpenSession } from '../../run/session/session.ts';

export { createPair, createPairFrom } from '../../run/session/pair.ts';

/** Opens another branch of the same run beside it, at the same time. */
export async function openBranchAsSecondRun(session: OpenSession, branch: BranchId): Promise<Result<Pair>> {
  const { simulator, player, store } = session;
  const { run } = store.getState().info;
  const { time } = player.playhead;
  const event = await simulator.locate(run, branch, time);
  const exported = await session.waitFor('digest', () => simulator.export(run, branch, event, { time }));
  // An export leaves out the branches from before the last edit, but Undo needs them if the user keeps this run.
  const { info, branches } = store.getState();
  const recording = { ...exported, ...recordedBranches(info.scenario, branches, branch) };
  return createPairFrom(session, { kind: 'recording', recording, own: true });
}

import type { Runs } from '../../../workers/core/model/scenario.ts';
import type { Nanoseconds } from '../../../workers/core/model/time.ts';
import { factsOfBranch } from '../state/branches.ts';
import type { Session } from '../state/types.ts';
import { changesBetween } from '../../../workers/core/model/network-changes.ts';
import { topologyOfFrame } from '../state/branch-scenario.ts';

/**
 * The nodes and links that came or went during the run, which the next algorithm keeps. Right after an edit the picture
 * is still that of the branch before, so it is compared with that branch's network.
 */
function listChangesInRun({ player, store }: Session) {
  const frame = player.frame();
  const shown = factsOfBranch(store.getState().branches, player.chunk()?.branch ?? 0);
  return frame && shown ? changesBetween(shown.scenario.topology, topologyOfFrame(frame)) : [];
}

/** Changes the protocols that run on a drawn network. If the new run has traffic, the playhead goes to `trafficAt`. */
export async function chooseRuns(session: Session, chosen: Runs, trafficAt: Nanoseconds): Promise<void> {
  await session.edit({ kind: 'draw', do: { kind: 'run', runs: chosen, changes: listChangesInRun(session) } });
  const { runs, topology } = session.store.getState().info.scenario;
  if (runs?.traffic && topology.links.length > 0) session.player.seekTime(trafficAt);
}

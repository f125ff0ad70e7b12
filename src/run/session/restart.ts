/** Opens a run again in a new worker, after its worker has died. */
import { factsOfBranch, findBranch, openedBranches } from '../state/branches.ts';
import { openRun } from '../state/source.ts';
import type { OpenSession } from './session.ts';

/** Restarts the worker, reopens the run, and recreates its branches in order, so that they keep their numbers. */
export async function reopenRun({ client, simulator, source, store, player }: OpenSession): Promise<void> {
  await client.restart();
  const { branches, branch, stoppedAt } = store.getState();
  const opened = await openRun(simulator, source);
  if (!opened.ok) return store.setState({ problem: opened.problem });
  const info = opened.value;
  const made = openedBranches(info);
  for (const { parent, edit, branch: number } of branches) {
    if (parent === null || edit === null || findBranch(made, number)) continue;
    const result = await simulator.branch(info.run, parent, edit);
    if (result.ok) made.push(result.value);
  }
  player.screen.chunks.reopen(info.run);
  store.setState({
    // Keep the same scenario object: an open editor would take a new object for a new scenario, and drop its draft.
    info: { ...info, ...factsOfBranch(made, branch), scenario: store.getState().info.scenario },
    branches: made,
    stoppedAt: null,
    problem: null,
  });
  player.goTo(branch, stoppedAt ?? player.playhead.event, null);
}

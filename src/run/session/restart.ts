/** Opens a run again in a new worker, after its worker has died. */
import type { BranchInfo, RunInfo } from '../../../workers/service/contract.ts';
import { factsOfBranch, findBranch } from '../state/branches.ts';
import { openRun } from '../state/source.ts';
import type { OpenSession } from './session.ts';

/**
 * The branches of a newly opened run. The run's scenario is copied into branch 0, so that the original is still
 * available after later branches have edited it.
 */
export function openedBranches({ run: _run, branches, recorded: _recorded, ...facts }: RunInfo): BranchInfo[] {
  const [first, ...others] = branches;
  return first ? [{ ...first, facts }, ...others] : [];
}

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

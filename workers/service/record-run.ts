import { recordedBranches } from '../core/contract/recorded-branches.ts';
import { behavioursOf } from '../core/kernel/folds.ts';
import { firstViolations } from '../core/model/invariant.ts';
import { RECORDING_VERSION } from '../core/model/recording.ts';
import type { Steps } from '../core/tape/tape.ts';
import type { BranchId, Recording } from './contract.ts';
import type { Branch, Run } from './run.ts';
import { progressOf, untracked, type Track } from './tasks.ts';

/** So many events tell two tapes apart, and are computed again in a moment. */
const EVENTS_DIGESTED = 50_000;

/** The run as a file: it runs the same by itself. */
export function* recordRun(
  run: Run,
  { info, tape }: Branch,
  playhead: number,
  track: Track = untracked,
  undone?: readonly BranchId[],
): Steps<Recording> {
  const infos = run.branches.map((branch) => branch.info);
  const recorded = recordedBranches(run.scenario, infos, info.branch, undone);
  const events = Math.max(playhead + 1, Math.min(tape.events, EVENTS_DIGESTED));
  const digest = yield* track(tape.digest(events), () => progressOf(tape.digested, events));
  return {
    netsplit: RECORDING_VERSION,
    ...recorded,
    playhead,
    behaviours: behavioursOf(tape.setup.scenario, tape.setup.registry),
    events,
    ...(digest !== null && { digest }),
    violations: firstViolations(tape.head.world.violations),
  };
}

/** The scenario of a branch as a recording in which nothing has happened yet. */
export function recordScenario({ tape }: Branch): Recording {
  const { scenario, seed, registry } = tape.setup;
  return {
    netsplit: RECORDING_VERSION,
    scenario,
    seed,
    interventions: scenario.interventions,
    branches: [],
    branch: 0,
    playhead: -1,
    behaviours: behavioursOf(scenario, registry),
    events: 0,
  };
}

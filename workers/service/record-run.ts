import { recordedBranches } from '../core/contract/recorded-branches.ts';
import { behavioursOf } from '../core/kernel/protocols.ts';
import type { Pausable } from '../core/tape/tape.ts';
import type { BranchId, Recording } from './contract.ts';
import type { Branch } from './branch.ts';
import type { Run } from './run.ts';
import { progressInEvents, untracked, type Track } from './tasks.ts';
import { assembleRecording } from '../core/contract/assemble-recording.ts';

/**
 * The minimum number of events that a recording's digest covers, if that many have been computed. It is enough to tell
 * two runs apart, and quick to verify. The digest always extends at least to the playhead.
 */
const EVENTS_DIGESTED = 50_000;

/** The run with all its branches, as a recording. */
export function* recordRun(
  run: Run,
  { info, tape }: Branch,
  playhead: number,
  track: Track = untracked,
  undone?: readonly BranchId[],
  onlyBranches?: readonly BranchId[],
): Pausable<Recording> {
  const infos = run.branches
    .map((branch) => branch.info)
    .filter(({ branch }) => onlyBranches?.includes(branch) ?? true);
  const recorded = recordedBranches(run.scenario, infos, info.branch, undone);
  const events = Math.max(playhead + 1, Math.min(tape.events, EVENTS_DIGESTED));
  const digest = yield* track(tape.digest(events), () => progressInEvents(tape.digested, events));
  return assembleRecording({
    ...recorded,
    playhead,
    behaviours: behavioursOf(tape.setup.scenario, tape.setup.registry),
    events,
    digest,
    violations: tape.head.world.violations,
  });
}

/** A recording with the scenario of a branch and no events. */
export function recordScenario({ tape }: Branch): Recording {
  const { scenario, seed, registry } = tape.setup;
  return assembleRecording({
    scenario,
    seed,
    interventions: scenario.interventions,
    behaviours: behavioursOf(scenario, registry),
  });
}

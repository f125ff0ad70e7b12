import { firstViolations } from '../model/invariant.ts';
import { RECORDING_VERSION } from '../model/recording.ts';
import type { Recording } from './recording.ts';

type Parts = Pick<Recording, 'scenario' | 'seed' | 'interventions' | 'behaviours'> &
  Partial<Pick<Recording, 'branches' | 'branch' | 'undone' | 'playhead' | 'events' | 'violations'>> & {
    readonly digest?: string | null;
  };

/**
 * Builds a recording in the current format. By default the recording has one branch, and its playhead is before the
 * first event.
 */
export function assembleRecording(parts: Parts): Recording {
  const { scenario, seed, interventions, branches = [], branch = 0, undone, playhead = -1 } = parts;
  const { behaviours, events = playhead + 1, digest, violations } = parts;
  return {
    netsplit: RECORDING_VERSION,
    scenario,
    seed,
    interventions,
    branches,
    branch,
    ...(undone && { undone }),
    playhead,
    behaviours,
    events,
    ...(digest && { digest }),
    ...(violations && { violations: firstViolations(violations) }),
  };
}

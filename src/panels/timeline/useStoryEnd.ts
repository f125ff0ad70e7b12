import { useEffect, useState } from 'react';
import { useStore } from 'zustand';
import type { Nanoseconds } from '../../../workers/core/model/time.ts';
import { useRuns } from '../../run/state/runs.ts';
import type { Session, SessionState } from '../../run/state/types.ts';
import { endOfStory } from './axis.ts';

/** A user who has changed the run writes the story, and may need all of the time. */
function endOf({ index, info, branches }: SessionState): Nanoseconds {
  return branches.length > 1 ? Infinity : endOfStory(index, info.scenario.opening.time, info.scenario.horizon);
}

/** Where the rail ends at first: soon after the story of each run. Infinity once the playhead has gone further. */
export function useStoryEnd(session: Session): Nanoseconds {
  const [first, second = first] = useRuns(session);
  const end = Math.max(useStore(first!.session.store, endOf), useStore(second!.session.store, endOf));
  const [passed, setPassed] = useState<Session | null>(null);
  const run = first!.session;
  useEffect(() => {
    const look = (): void => {
      if (run.player.playhead.time > end) setPassed(run);
    };
    look();
    return run.player.onFrame(look);
  }, [run, end]);
  return passed === run ? Infinity : end;
}

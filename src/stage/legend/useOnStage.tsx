import { useEffect, useState } from 'react';
import { useRuns } from '../../run/state/runs.ts';
import type { Frame, Session } from '../../run/state/types.ts';
import { followSlowly } from '../../run/state/useFrame.ts';

/**
 * The marks that are on the stages of the page. While the run plays, marks are only added, so that the legend does not
 * flicker.
 * @param marksIn names the marks in a frame of this run or of the one beside it; the same function at every render
 */
export function useOnStage(
  session: Session,
  marksIn: (frame: Frame, isOwn: boolean) => readonly string[],
): readonly string[] {
  const runs = useRuns(session);
  const [marks, setMarks] = useState<readonly string[]>([]);
  useEffect(() => {
    let shown: readonly string[] | null = null;
    const look = (): void => {
      const now = runs.flatMap((run) => {
        const frame = run.session.player.frame();
        return frame ? marksIn(frame, run.session === session) : [];
      });
      const kept = session.store.getState().playing ? (shown ?? []) : [];
      const next = [...new Set([...kept, ...now])].toSorted();
      if (next.join() !== shown?.join()) setMarks(next);
      shown = next;
    };
    const stops = runs.map((run) => followSlowly(run.session, look));
    return () => stops.forEach((stop) => stop());
  }, [session, runs, marksIn]);
  return marks;
}

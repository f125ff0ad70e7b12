import { useStore } from 'zustand';
import { isPlayingLesson } from '../../run/state/lesson.ts';
import { useRuns } from '../../run/state/runs.ts';
import type { Session } from '../../run/state/types.ts';
import { lessonController } from '../lessons/controller.ts';

/** Whether a lesson waits for a prediction, which no picture may give away. */
export function useIsAsking(shown: Session): boolean {
  // Of two runs side by side, the first has the lesson.
  const { session } = useRuns(shown)[0]!;
  const step = useStore(session.store, (state) => (isPlayingLesson(state) ? state.lesson!.progress.step : -1));
  return useStore(
    lessonController(session).store,
    ({ loaded, isRevealed }) => !isRevealed && loaded?.lesson.steps[step]?.question !== undefined,
  );
}

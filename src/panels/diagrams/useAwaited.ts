import { useStore } from 'zustand';
import { isPlayingLesson } from '../../run/state/lesson.ts';
import { useRuns } from '../../run/state/runs.ts';
import type { Session } from '../../run/state/types.ts';
import { lessonController } from '../lessons/controller.ts';

/** What a lesson waits for: a prediction, which no picture may give away, or the solution of a task. */
export type Awaited = 'prediction' | 'solution' | null;

export function useAwaited(shown: Session): Awaited {
  // Of two runs side by side, the first has the lesson.
  const { session } = useRuns(shown)[0]!;
  const at = useStore(session.store, (state) => (isPlayingLesson(state) ? state.lesson!.progress.step : -1));
  return useStore(lessonController(session).store, ({ loaded, isRevealed }) => {
    const step = loaded?.lesson.steps[at];
    if (step?.task) return 'solution';
    return step?.question && !isRevealed ? 'prediction' : null;
  });
}

import type { BranchId, Recorded } from '../../../workers/service/contract.ts';
import type { Lesson, LessonProgress } from '../../../workers/core/model/presentation/lesson.ts';
import type { Source } from './source.ts';

/** The state of the lesson that belongs to a run. */
export type LessonState = {
  /** The lesson itself, or the id of a lesson in the built-in course. */
  readonly content: Lesson | string;
  readonly progress: LessonProgress;
  /**
   * While the lesson plays: the branch with the lesson's original scenario, from which the learner's attempts start.
   */
  readonly home?: BranchId;
  /** The ids of the interventions that the lesson has made, and not the learner. */
  readonly given?: readonly string[];
  /** The lesson was closed. It stays with the run, so that nothing written or solved is lost. */
  readonly closed?: boolean;
};

export const noProgress: LessonProgress = { step: 0, responses: [] };

/**
 * The lesson state for a newly opened run: the recorded progress if there is any, else the start. Null without a
 * lesson.
 */
export function lessonOf(source: Source, recorded: Recorded | undefined): LessonState | null {
  const content = recorded ? recorded.lesson : source.kind === 'scenario' ? source.lesson : undefined;
  return content === undefined ? null : { content, progress: recorded?.progress ?? noProgress };
}

export function isPlayingLesson({ lesson }: { readonly lesson?: LessonState | null }): boolean {
  return !!lesson && !lesson.closed && lesson.progress.mode !== 'edit';
}

/** Whether a lesson is open for its author, in editing or preview mode. */
export function isAuthoring({ lesson }: { readonly lesson?: LessonState | null }): boolean {
  return !!lesson && !lesson.closed && lesson.progress.mode !== undefined;
}

export function isEditingLesson({ lesson }: { readonly lesson?: LessonState | null }): boolean {
  return !!lesson && !lesson.closed && lesson.progress.mode === 'edit';
}

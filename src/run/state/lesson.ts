import type { BranchId, Recorded } from '../../../workers/service/contract.ts';
import type { Lesson, LessonProgress } from '../../../workers/core/model/presentation/lesson.ts';
import type { Source } from './source.ts';

/** The state of the lesson that belongs to a run. */
export type LessonState = {
  /** A lesson, or the id of one of the course. */
  readonly content: Lesson | string;
  readonly progress: LessonProgress;
  /** While the lesson plays: the branch that has the lesson's own scenario. */
  readonly home?: BranchId;
  /** The lesson was closed. It stays with the run, so that nothing written or solved is lost. */
  readonly closed?: boolean;
};

export const noProgress: LessonProgress = { step: 0, responses: [] };

/** The lesson with which a run opens: as it was left, or from its beginning. */
export function lessonOf(source: Source, recorded: Recorded | undefined): LessonState | null {
  const content = recorded ? recorded.lesson : source.kind === 'scenario' ? source.lesson : undefined;
  return content === undefined ? null : { content, progress: recorded?.progress ?? noProgress };
}

export function isPlayingLesson({ lesson }: { readonly lesson?: LessonState | null }): boolean {
  return !!lesson && !lesson.closed && lesson.progress.mode !== 'edit';
}

/** The lesson's author is editing or previewing it. */
export function isAuthoring({ lesson }: { readonly lesson?: LessonState | null }): boolean {
  return !!lesson && !lesson.closed && lesson.progress.mode !== undefined;
}

export function isEditingLesson({ lesson }: { readonly lesson?: LessonState | null }): boolean {
  return !!lesson && !lesson.closed && lesson.progress.mode === 'edit';
}

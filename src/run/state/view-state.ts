import type { RecordingExtras, ViewState } from '../../../workers/service/contract.ts';
import { EVENTS_MAX } from '../../../workers/core/model/recording.ts';
import type { Lesson } from '../../../workers/core/model/presentation/lesson.ts';
import { interventionsOf } from './branches.ts';
import { ownBranch, withoutPreviews } from './previews.ts';
import { isAuthoring } from './lesson.ts';
import type { Session, SessionState } from './types.ts';

/** The view state to save with a run (selection, speed, node positions, …). Values at their defaults are left out. */
export function viewStateOf({ store, player }: Session): ViewState {
  const {
    info,
    selection,
    speed,
    isAuto,
    positions,
    partPositions,
    undone = [],
    hidden = [],
    lesson,
  } = store.getState();
  const { opening } = info.scenario;
  const { time } = player.playhead;
  const asOpened =
    selection === null ? opening.select === undefined : selection.kind === 'node' && selection.id === opening.select;
  return {
    ...(time === (player.frame()?.current?.time ?? 0) ? {} : { time }),
    ...(asOpened ? {} : { selection: selection && { kind: selection.kind, id: selection.id } }),
    ...(isAuto ? {} : { speed }),
    ...(Object.keys(positions).length === 0 ? {} : { positions }),
    ...(partPositions && { partPositions }),
    ...(undone.length === 0 ? {} : { undone }),
    ...(hidden.join() === (info.belowSubject ?? []).join() ? {} : { hidden }),
    ...(lesson && { lesson: lesson.content, progress: lesson.progress }),
  };
}

/**
 * The event at which a saved file or share link will open: the event under the playhead, capped at the maximum number
 * of events that a recording may replay.
 */
export function sharedEvent({ player, store }: Session): number {
  return store.getState().previewedFailure ? -1 : Math.min(player.playhead.event, EVENTS_MAX - 1);
}

/** Whether the playhead is beyond the last event at which a saved file or share link can open. */
export function isBeyondRecording(session: Session): boolean {
  return session.player.playhead.event >= EVENTS_MAX;
}

/** The lesson that is being edited, updated with the author's interventions in the current branch. */
export function withAuthorsRun(lesson: Lesson, state: SessionState): Lesson {
  return { ...lesson, interventions: interventionsOf(state) };
}

/** A lesson as its author shares it: reset to the start, without the branches and answers from editing. */
function authoredLesson(state: SessionState): RecordingExtras | null {
  const { content, progress, home = state.branch } = state.lesson ?? {};
  if (typeof content !== 'object' || !isAuthoring(state)) return null;
  return { scenarioOf: home, lesson: progress?.mode === 'edit' ? withAuthorsRun(content, state) : content };
}

function sharedSight(session: Session): RecordingExtras {
  const state = session.store.getState();
  const { time, lesson, progress, ...sight } = viewStateOf(session);
  const authored = authoredLesson(state);
  if (authored) {
    const { undone: _undone, selection: _selection, ...look } = sight;
    return { ...look, ...authored };
  }
  return {
    ...sight,
    ...(time !== undefined && sharedEvent(session) === session.player.playhead.event && { time }),
    ...(state.previewBranches && {
      onlyBranches: withoutPreviews(state, ownBranch(state)).map(({ branch }) => branch),
    }),
    ...(lesson !== undefined && progress && !state.lesson?.closed && { lesson, progress }),
  };
}

/**
 * What a saved recording holds besides the run: the view state, a comment, and a side-by-side run.
 * @param second the side-by-side run, if any
 * @param comment the comment of the person who shares the run
 */
export async function extrasOf(first: Session, second: Session | undefined, comment: string): Promise<RecordingExtras> {
  const extras = { ...sharedSight(first), ...(comment.trim() !== '' && { comment: comment.trim() }) };
  if (!second) return extras;
  const { info, branch } = second.store.getState();
  return {
    ...extras,
    beside: await second.simulator.export(info.run, branch, sharedEvent(second), sharedSight(second)),
  };
}

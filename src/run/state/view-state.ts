import type { RecordingExtras, ViewState } from '../../../workers/service/contract.ts';
import { EVENTS_MAX } from '../../../workers/core/model/recording-limits.ts';
import { hiddenAtFirst } from './layers.ts';
import type { Session } from './types.ts';

/** How a run is before somebody's eyes, as far as that is not how its scenario opens. */
export function viewStateOf({ store, player }: Session): ViewState {
  const { info, selection, speed, positions, undone = [], hidden = [], story } = store.getState();
  const { opening } = info.scenario;
  const { time } = player.playhead;
  const asOpened =
    selection === null ? opening.select === undefined : selection.kind === 'node' && selection.id === opening.select;
  return {
    ...(time === (player.frame()?.current?.time ?? 0) ? {} : { time }),
    ...(asOpened ? {} : { selection }),
    ...(speed === opening.speed ? {} : { speed }),
    ...(Object.keys(positions).length === 0 ? {} : { positions }),
    ...(undone.length === 0 ? {} : { undone }),
    ...(hidden.join() === hiddenAtFirst(info, story).join() ? {} : { hidden }),
    ...(story && { story }),
  };
}

/**
 * The event at which a file or a link of a session opens: that under the playhead, or the last that a recording may
 * have.
 */
export function sharedEvent({ player }: Session): number {
  return Math.min(player.playhead.event, EVENTS_MAX - 1);
}

/** Whether the playhead is later than a file or a link can open. */
export function isBeyondRecording(session: Session): boolean {
  return sharedEvent(session) < session.player.playhead.event;
}

function sharedSight(session: Session): ViewState {
  const sight = viewStateOf(session);
  const { time: _time, ...timeless } = sight;
  return isBeyondRecording(session) ? timeless : sight;
}

/**
 * What goes into a recording of a session besides its run.
 * @param second the session that stands beside it
 * @param comment a sentence of whoever passes it on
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

import { useStore } from 'zustand';
import { algorithmCode } from '../../workers/core/model/scenario.ts';
import type { Session, SessionState } from '../run/state/types.ts';
import { isPlayingLesson } from '../run/state/lesson.ts';
import { useRuns } from '../run/state/runs.ts';

/** Whether the user is drawing: on an own sheet, or with the add tool on any network. */
export function useIsSheet({ store }: Session): boolean {
  return useStore(store, ({ info, tool }) => info.scenario.runs !== undefined || tool === 'add');
}

export const hasParts = ({ info }: SessionState): boolean => info.scenario.source?.document['parts'] !== undefined;

export const hasCode = ({ info }: SessionState): boolean => algorithmCode(info.scenario) !== undefined;

export const isWriting = (state: SessionState): boolean => state.writing ?? hasCode(state);

/**
 * The protocol of a built-in scenario that is written with the public interface, so that its code can be edited. For a
 * file that runs such a protocol, the scenario's text is edited instead.
 */
export function exampleIn({ info }: SessionState): string | undefined {
  return info.texts && algorithmCode(info.scenario) === undefined && info.scenario.source?.text === undefined
    ? info.scenario.processes.at(-1)?.protocol
    : undefined;
}

/** A built-in scenario opens on its nodes, which its texts refer to. So does a lesson, whose learner edits no part. */
function opensOnNodes(state: SessionState): boolean {
  return state.branches[0]?.facts?.scenario.revision !== undefined || isPlayingLesson(state);
}

/** Whether the stage shows parts instead of nodes. */
export function useShowsParts(session: Session): boolean {
  const isAlone = useRuns(session).length < 2;
  return useStore(session.store, (state) => isAlone && hasParts(state) && (state.showsParts ?? !opensOnNodes(state)));
}

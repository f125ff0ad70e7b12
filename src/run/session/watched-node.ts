import { senderOfPacket } from '../../../workers/core/model/packet.ts';
import type { NodeId } from '../../../workers/core/model/topology.ts';
import { isPlayingLesson } from '../state/lesson.ts';
import type { Frame, SessionState } from '../state/types.ts';

/**
 * The node whose inspector panels are loaded: the selected node, or the sender of a selected packet if that sender
 * has a protocol role (such as leader). During a lesson, it defaults to the node that the scenario selects initially.
 */
export function watchedNode(state: SessionState, frame: Frame | null): NodeId | null {
  const { selection, info } = state;
  if (selection?.kind === 'node') return selection.id;
  if (isPlayingLesson(state) && selection?.kind !== 'packet') return info.scenario.opening.select ?? null;
  if (selection?.kind !== 'packet') return null;
  const nodes = frame?.nodes ?? [];
  const sender = senderOfPacket(selection.id, (id) => nodes.some(({ spec }) => spec.id === id));
  const at = nodes.find(({ spec }) => spec.id === sender);
  return at?.processes.some(({ view }) => view.role !== undefined) ? sender : null;
}

/** How a manager waits for the outcome, and how it ends the transaction. */
import type { NoteKeyOf, Notes } from '../../../core/model/note.ts';
import type { NodeId } from '../../../core/model/topology.ts';
import type { Process } from './roles.ts';
import type { ManagerState } from './state.ts';

/** The notes whose only arguments are the node and the sender of the decision. */
type EndNote = {
  [Key in NoteKeyOf<'commit'>]: { node: NodeId; from: null } extends Notes[Key] ? Key : never;
}[NoteKeyOf<'commit'>];

export function waitForOutcome(self: Process): void {
  if (self.config.silence > 0) self.setTimer('silence', self.config.silence);
}

export function end(
  self: Process,
  state: ManagerState,
  phase: 'committed' | 'aborted',
  note: EndNote,
  from: NodeId | null = null,
): ManagerState {
  for (const timer of ['work', 'patience', 'silence'] as const) self.clearTimer(timer);
  self.persist({ phase });
  self.note(note, { node: self.id, from });
  return { ...state, phase, asked: [], blocked: false, recovered: false, termination: null };
}

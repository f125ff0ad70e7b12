/** The end of a read. A state machine is told of it; a user, who reads the variable `x`, gets its value from the log. */
import type { NodeId } from '../../../core/model/topology.ts';
import { notifyStateMachine } from '../../shared/layers/replicated-log.ts';
import { entryAt } from './log.ts';
import type { Process } from './persistence.ts';
import type { State } from './state.ts';

const USER = 'user@';

/** @returns the `ref` of a read that a user asks for now */
export function beginUserRead(self: Process): string {
  const ref = `${USER}${self.monotonic}`;
  self.note('raft.read-asked', { node: self.id, ref });
  return ref;
}

/** The value of the last applied command `x ← VALUE`, and its index; null if the log has none. */
export function findValue({ log, lastApplied }: State): { readonly value: string; readonly index: number } | null {
  for (let index = lastApplied; index > log.snapshotIndex; index--) {
    const entry = entryAt(log, index);
    const value =
      entry?.kind === 'command' && typeof entry.data === 'string' && /^x\s*(?:←|=)\s*(.*)/.exec(entry.data)?.[1];
    if (value) return { value, index };
  }
  return null;
}

export function answerRead(self: Process, state: State, ref: string): void {
  if (!ref.startsWith(USER)) return notifyStateMachine(self, { kind: 'readable', ref });
  const found = findValue(state);
  const args = { node: self.id, ref, value: found?.value ?? null, index: found?.index ?? state.lastApplied };
  self.note('raft.read-value', found ? args : { ...args, form: state.log.snapshotIndex > 0 ? 'snapshot' : 'unset' });
}

export function refuseRead(self: Process, ref: string, leader: NodeId | null): void {
  if (ref.startsWith(USER)) self.note('raft.read-failed', { node: self.id, ref });
  else notifyStateMachine(self, { kind: 'refused', ref, leader });
}

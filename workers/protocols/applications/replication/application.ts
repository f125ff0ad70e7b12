/** A server that replicates the writes of a service on its node. It is its own client. */
import { millisecondsOf } from '../../../core/model/time.ts';
import { SERVICE, type StoreOperation, type StoreResult } from '../../shared/layers/application.ts';
import { write } from './primary.ts';
import type { Process, ServerState } from './state.ts';

export function delegate(self: Process, state: ServerState, { kind, ref }: StoreOperation): ServerState {
  if (kind === 'read' && state.role === 'primary') {
    self.tell(SERVICE, { kind: 'result', ref, ok: true, primary: null } satisfies StoreResult);
    return state;
  }
  const expecting = { ...state, delegated: [...state.delegated, { ref, at: self.monotonic }] };
  return state.role === 'primary' ? write(self, expecting, self.id, ref) : failDelegated(self, expecting);
}

export function confirmDelegated(self: Process, state: ServerState, number: number): ServerState {
  const done = state.delegated.find(({ ref }) => ref === number);
  if (!done) return state;
  self.note('replication.done', {
    node: self.id,
    from: self.id,
    number,
    took: millisecondsOf(self.monotonic - done.at),
  });
  self.tell(SERVICE, { kind: 'result', ref: number, ok: true, primary: null } satisfies StoreResult);
  return { ...state, delegated: state.delegated.filter((other) => other !== done) };
}

/** A server that is not the primary, or no longer, confirms nothing. */
export function failDelegated(self: Process, state: ServerState): ServerState {
  if (state.role === 'primary' || state.delegated.length === 0) return state;
  for (const { ref } of state.delegated) {
    self.tell(SERVICE, { kind: 'result', ref, ok: false, primary: state.source } satisfies StoreResult);
  }
  return { ...state, delegated: [] };
}

/** Helpers for a replica's handlers: finding the primary, changing the log, and executing committed operations. */
import type { Self } from '../../../core/model/protocol.ts';
import type { NodeId } from '../../../core/model/topology.ts';
import { dataText } from '../../shared/layers/command-text.ts';
import { notifyStateMachine } from '../../shared/layers/replicated-log.ts';
import { placeAt, withoutPlace, withPlace } from '../log.ts';
import type { Config, Entry, Message, State, Timer } from './state.ts';

export type Process = Self<Config, Message, Timer>;

/** The primary of a view. The role rotates through the replicas as the view number rises. */
export function primaryOf({ peers }: Pick<Process, 'peers'>, view: number): NodeId {
  return peers[(view - 1) % peers.length]!;
}

export function commandOf({ data }: Entry, write = dataText): string {
  return data === null ? 'read' : write(data);
}

/** Truncates the log after the operation number `after`, and appends `entries`. */
export function continued({ log, op }: State, after: number, entries: readonly Entry[]): Pick<State, 'log' | 'op'> {
  const last = after + entries.length;
  let next = entries.reduce((made, entry, at) => withPlace(made, after + 1 + at, entry), log);
  for (let place = op; place > last; place--) next = withoutPlace(next, place);
  return { log: next, op: last };
}

/** Executes the committed operations in order, up to the operation number `to` or the end of the log. */
export function execute(self: Process, state: State, to: number): State {
  const last = Math.min(to, state.op);
  if (last <= state.commit) return state;
  for (let op = state.commit + 1; op <= last; op++) {
    const entry = placeAt(state.log, op)!;
    self.note('viewstamped.apply', { node: self.id, op, view: entry.view, command: commandOf(entry) });
    notifyStateMachine(self, { kind: 'apply', index: op, term: entry.view, data: entry.data });
  }
  return { ...state, commit: last };
}

/** Leaves the current view, view change or recovery: stops the heartbeat timer, and clears the per-view state. */
export function leave(self: Process, state: State, primary: NodeId | null): State {
  self.clearTimer('heartbeat');
  if (state.role === 'primary') notifyStateMachine(self, { kind: 'stepped-down', term: state.view, leader: primary });
  return { ...state, prepared: [], reminded: 0, reads: [], wanting: [], logs: [], responses: [] };
}

/** What the parts of a replica share: who is primary, how the log changes, and what is executed. */
import type { Self } from '../../../core/model/protocol.ts';
import type { NodeId } from '../../../core/model/topology.ts';
import { dataText } from '../../shared/layers/command-text.ts';
import { notifyStateMachine } from '../../shared/layers/replicated-log.ts';
import { placeAt, withoutPlace, withPlace } from '../log.ts';
import type { Config, Entry, Message, State, Timer } from './state.ts';

export type Process = Self<Config, Message, Timer>;

/** The replicas are primary in turns: the number of a view says whose it is. */
export function primaryOf({ peers }: Pick<Process, 'peers'>, view: number): NodeId {
  return peers[(view - 1) % peers.length]!;
}

export function commandOf({ data }: Entry): string {
  return data === null ? 'no-op' : dataText(data);
}

/** The log up to operation `after`, and then these entries and nothing else. */
export function continued({ log, op }: State, after: number, entries: readonly Entry[]): Pick<State, 'log' | 'op'> {
  const last = after + entries.length;
  let next = entries.reduce((made, entry, at) => withPlace(made, after + 1 + at, entry), log);
  for (let place = op; place > last; place--) next = withoutPlace(next, place);
  return { log: next, op: last };
}

/** Executes what is committed, in the order of the numbers, as far as the log reaches. */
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

/** It leaves the view in which it was, or the attempt to begin one. */
export function leave(self: Process, state: State, primary: NodeId | null): State {
  self.clearTimer('heartbeat');
  if (state.role === 'primary') notifyStateMachine(self, { kind: 'stepped-down', term: state.view, leader: primary });
  return { ...state, prepared: [], reminded: 0, reads: [], wanting: [], logs: [], responses: [] };
}

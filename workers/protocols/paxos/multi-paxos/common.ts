/** What leaders and followers share: memory, and what the process above is told. */
import type { Self } from '../../../core/model/protocol.ts';
import type { NodeId } from '../../../core/model/topology.ts';
import { dataText } from '../../shared/layers/command-text.ts';
import { notifyStateMachine } from '../../shared/layers/replicated-log.ts';
import { placeAt } from '../log.ts';
import { nextBallot } from '../paxos/roles.ts';
import type { Config, Message, State, Timer } from './state.ts';

export type Process = Self<Config, Message, Timer>;

export function ballotAbove({ id, peers }: Process, seen: number): number {
  return nextBallot(seen, peers.indexOf(id), peers.length);
}

/** What promises and acceptances rest on is on the disk before they are answered. */
export function remember(self: Process, state: State): State {
  const { ballot, log, lastSlot } = state;
  self.persist({ ballot, log, lastSlot });
  return state;
}

/** Applies what is chosen, in the order of the slots, up to one of them or to the first gap. */
export function applyTo(self: Process, state: State, to: number): State {
  let { chosen } = state;
  for (let next = placeAt(state.log, chosen + 1); next && chosen < to; next = placeAt(state.log, chosen + 1)) {
    chosen++;
    const { command, ballot } = next;
    self.note('multi-paxos.apply', {
      node: self.id,
      slot: chosen,
      ballot,
      ...(command.kind === 'command' ? { command: dataText(command.data) } : { command: '', form: 'no-op' }),
    });
    notifyStateMachine(self, {
      kind: 'apply',
      index: chosen,
      term: command.kind === 'command' ? command.origin : ballot,
      data: command.kind === 'command' ? command.data : null,
    });
  }
  return chosen === state.chosen ? state : { ...state, chosen };
}

/** Somebody has a higher ballot: from now on it follows. */
export function follow(self: Process, state: State, ballot: number, leader: NodeId | null): State {
  if (state.role === 'leader') {
    self.clearTimer('heartbeat');
    notifyStateMachine(self, { kind: 'stepped-down', term: state.ballot, leader });
  }
  return {
    ...state,
    role: 'follower',
    ballot,
    leader,
    promises: [],
    pending: [],
    waiting: [],
    reads: [],
    confirmed: [],
  };
}

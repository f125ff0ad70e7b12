/** Helpers of leaders and followers: the disk, and the state machine. */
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

/** Writes the promised ballot and the accepted slots to disk, before any reply that depends on them. */
export function persistAcceptor(self: Process, state: State): State {
  const { ballot, log, lastSlot } = state;
  self.persist({ ballot, log, lastSlot });
  return state;
}

/** Applies the chosen commands in slot order, up to the slot `to` or the first gap. */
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

/** Makes the server a follower after it has seen a higher ballot. */
export function becomeFollower(self: Process, state: State, ballot: number, leader: NodeId | null): State {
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

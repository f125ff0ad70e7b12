/** A program that is asked to stop finishes the message at hand, closes its sockets, and waits for LINGER. */
import { MILLISECOND } from '../../../core/model/time.ts';
import { noteUnread, tellTcp } from './pipe.ts';
import { withoutPipe } from './socket.ts';
import type { Pipe, Process, State } from './state.ts';

export function stop(self: Process, state: State): State {
  for (const timer of ['publish', 'open']) self.clearTimer(timer);
  const isAtWork = state.line.length > 0 && state.blocked.length === 0;
  return isAtWork ? { ...state, phase: 'stopping' } : close(self, state);
}

/** The signal interrupts a blocked send, and unread messages are dropped. */
function close(self: Process, state: State): State {
  const { LINGER } = self.config;
  const waiting = state.pipes.reduce((sum, { queue }) => sum + queue.size, 0);
  const form = waiting === 0 ? null : LINGER < 0 ? 'endless' : LINGER > 0 ? 'limited' : 'drops';
  self.note('zeromq.close', { node: self.id, waiting, unread: state.line.length, linger: LINGER, form });
  for (const task of state.line) noteUnread(self, task);
  const closed: State = { ...state, phase: 'lingering', line: [], blocked: [], awaits: null };
  if (LINGER === 0) return endLinger(self, closed);
  if (LINGER > 0) self.setTimer('linger', LINGER * MILLISECOND);
  return closePipes(self, closed, ({ queue }) => queue.size === 0);
}

/** Advances a graceful stop as far as the change from `before` to `state` allows. */
export function goOnStopping(self: Process, before: State, state: State): State {
  if (before.phase === 'lingering') return closePipes(self, state, ({ queue }) => queue.size === 0);
  const isDone = state.phase === 'lingering' || (state.phase === 'stopping' && state.blocked.length > 0);
  return isDone ? close(self, state) : state;
}

export function endLinger(self: Process, state: State): State {
  return closePipes(self, state, () => true);
}

/** The process exits with its last pipe. Data that TCP has accepted is still sent. */
function closePipes(self: Process, before: State, isClosed: (pipe: Pipe) => boolean): State {
  let state = before;
  for (const pipe of before.pipes.filter(isClosed)) {
    tellTcp(self, { kind: 'close', peer: pipe.peer, connection: pipe.connection });
    self.clearTimer(`connect:${pipe.peer}`);
    state = withoutPipe(self, state, pipe);
  }
  if (state.pipes.length === 0) self.exit();
  return state;
}

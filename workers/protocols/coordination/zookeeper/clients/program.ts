/** A program: its connection and its recipe, and the time in which it stands still. */
import { MILLISECOND } from '../../../../core/model/time.ts';
import type { NodeId } from '../../../../core/model/topology.ts';
import { answered, ask, connect, fired, heard, lose, ping, welcomed } from './client.ts';
import { again, begin, count, forget, goOn, notice, release, store, stored } from './recipes.ts';
import type { ClientState, Message, Missed, Operation, Process, Request, Write } from '../state.ts';

function take(self: Process, before: ClientState, from: NodeId, message: Message): ClientState {
  if (message.kind === 'Written') return stored(self, before, message);
  if (from !== before.server || message.connection !== before.connection || before.phase === 'away') return before;
  if (message.kind === 'ConnectResponse') {
    const [state, how] = welcomed(self, before, message);
    return how === 'expired' ? forget(self, state) : begin(self, heard(self, state), how);
  }
  const state = heard(self, before);
  if (message.kind === 'WatcherEvent') {
    self.note('zookeeper.told', { node: self.id, server: from, type: message.type, path: message.path });
    return notice(self, fired(state, message), message.path);
  }
  if (message.kind !== 'Response') return state;
  const [after, asked] = answered(state, message);
  if (!asked) return after;
  if (asked.operation.type === 'closeSession') return { ...forget(self, after), phase: 'closed' };
  if (asked.purpose === 'asked' && asked.operation.type !== 'ping') {
    self.note('zookeeper.answer', {
      node: self.id,
      server: from,
      asked: asked.operation.type,
      error: message.error,
      path: message.path ?? null,
      data: message.data ?? null,
      version: message.stat?.version ?? null,
    });
  }
  return goOn(self, after, asked, message);
}

function elapse(self: Process, state: ClientState, timer: string): ClientState {
  switch (timer) {
    case 'connect':
      return connect(self, state);
    case 'ping':
      return ping(self, state);
    case 'silence':
      return lose(self, state, 'silent');
    case 'release':
      return release(self, state);
    case 'again':
      return again(self, state);
    default:
      if (self.config.recipe === 'number') return count(self, state);
      return state.work.step === 'holds' ? store(self, state) : state;
  }
}

function end(self: Process, state: ClientState, connection: number): ClientState {
  return connection === state.connection && (state.phase === 'connected' || state.phase === 'connecting')
    ? lose(self, state, null)
    : state;
}

/** Queues an input that arrives while the program is paused. */
function miss(state: ClientState, missed: Missed): ClientState {
  return { ...state, paused: { ...state.paused!, missed: [...state.paused!.missed, missed] } };
}

/** The program continues, unaware of its pause, and handles the inputs that it has missed. */
function resume(self: Process, before: ClientState): ClientState {
  const { since, missed } = before.paused!;
  self.note('zookeeper.resume', { node: self.id, time: Math.round((self.monotonic - since) / MILLISECOND) });
  const timers = missed.filter((each) => 'timer' in each);
  const rest = missed.filter((each) => !('timer' in each));
  // A program that wakes up does first what it was about to do.
  const writes = timers.filter(({ timer }) => timer === 'write');
  const otherTimers = timers.filter(({ timer }) => timer !== 'write');
  const awake: ClientState = { ...before, paused: null };
  return [...writes, ...rest, ...otherTimers].reduce((state, input) => catchUp(self, state, input), awake);
}

function catchUp(self: Process, state: ClientState, missed: Missed): ClientState {
  if ('timer' in missed) return elapse(self, state, missed.timer);
  if ('ended' in missed) return end(self, state, missed.ended);
  return take(self, state, missed.from, missed.message);
}

export function receiveAtProgram(self: Process, state: ClientState, from: NodeId, message: Message): ClientState {
  return state.paused ? miss(state, { from, message }) : take(self, state, from, message);
}

export function expireAtProgram(self: Process, state: ClientState, timer: string): ClientState {
  if (timer === 'resume') return state.paused ? resume(self, state) : state;
  return state.paused ? miss(state, { timer }) : elapse(self, state, timer);
}

export function endAtProgram(self: Process, state: ClientState, connection: number): ClientState {
  return state.paused ? miss(state, { ended: connection }) : end(self, state, connection);
}

/** A write as it was asked for, with the defaults filled in. */
function writeOf(asked: Extract<Request, { kind: 'multi' }>['operations'][number]): Write {
  const { type, path } = asked;
  if (type === 'delete') return { type, path, version: asked.version ?? -1 };
  if (type === 'setData') return { type, path, data: asked.data, version: asked.version ?? -1 };
  return { type, path, data: asked.data, ephemeral: asked.ephemeral ?? false, sequential: asked.sequential ?? false };
}

function operationOf(request: Exclude<Request, { kind: 'pause' }>): Operation {
  switch (request.kind) {
    case 'create':
      return writeOf({ ...request, type: 'create' });
    case 'setData':
      return writeOf({ ...request, type: 'setData' });
    case 'delete':
      return writeOf({ ...request, type: 'delete' });
    case 'exists':
    case 'getData':
    case 'getChildren':
      return { type: request.kind, path: request.path, watch: request.watch ?? false };
    case 'multi':
      return { type: 'multi', operations: request.operations.map(writeOf) };
    case 'sync':
      return { type: 'sync', path: request.path };
    case 'closeSession':
      return { type: 'closeSession' };
  }
}

export function requestAtProgram(self: Process, state: ClientState, request: Request): ClientState {
  if (request.kind !== 'pause') return state.paused ? state : ask(self, state, operationOf(request));
  self.setTimer('resume', request.time);
  if (state.paused) return state;
  self.note('zookeeper.pause', { node: self.id, time: Math.round(request.time / MILLISECOND) });
  return { ...state, paused: { since: self.monotonic, missed: [] } };
}

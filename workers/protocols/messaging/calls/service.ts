/** A service: it works, calls the next service with the remaining deadline, and answers. */
import { millisecondsOf } from '../../../core/model/time.ts';
import type { NodeId } from '../../../core/model/topology.ts';
import {
  nextOf,
  patient,
  type Message,
  type Process,
  type ServiceState,
  type Status,
  type Task,
  type Timer,
} from './state.ts';

export function begin(
  self: Process,
  state: ServiceState,
  from: NodeId,
  { call, timeout }: Extract<Message, { kind: 'Call' }>,
): ServiceState {
  if (state.closed) {
    self.note('calls.refuse', { node: self.id, from, call });
    self.send(from, { kind: 'Refuse', call });
    return state;
  }
  const { chain, handling } = self.config;
  const takes = handling[Math.min(handling.length, chain.indexOf(self.id)) - 1] ?? 0;
  self.note('calls.begin', {
    node: self.id,
    from,
    call,
    work: millisecondsOf(takes),
    timeout: timeout === null ? null : millisecondsOf(timeout),
    ...(timeout === null && patient),
  });
  if (timeout !== null) self.setTimer(`deadline:${call}`, timeout);
  self.setTimer(`work:${call}`, takes);
  return {
    ...state,
    tasks: [...state.tasks, { call, from, begunAt: self.monotonic, timeout, stage: 'works', vain: false }],
  };
}

export function expireAtService(self: Process, state: ServiceState, timer: Timer): ServiceState {
  if (timer === 'close') {
    self.note('calls.close', { node: self.id, calls: state.tasks.length });
    return { ...state, closed: true };
  }
  const number = Number(timer.slice(timer.indexOf(':') + 1));
  if (timer.startsWith('deadline')) return stop(self, state, number, 'expired');
  const task = state.tasks.find(({ call }) => call === number);
  if (!task) return state;
  return timer.startsWith('below') ? giveUp(self, state, task) : worked(self, state, task);
}

/** The service has done its own work, and calls the next service or answers its caller. */
function worked(self: Process, state: ServiceState, task: Task): ServiceState {
  const to = nextOf(self);
  if (to === null) return answer(self, state, task, 'OK');
  const { call, timeout } = task;
  const isWhole = self.bug('elapsed-not-deducted');
  const elapsed = isWhole ? 0 : self.monotonic - task.begunAt;
  // A deadline that has passed is sent as 0: the next service begins all the same.
  const left = timeout === null || !self.config.propagates ? null : Math.max(0, timeout - elapsed);
  const told = {
    timeout: left === null ? null : millisecondsOf(left),
    was: timeout === null ? null : millisecondsOf(timeout),
    elapsed: millisecondsOf(self.monotonic - task.begunAt),
  };
  const form =
    left === null ? patient : isWhole ? ({ form: 'whole' } as const) : left === 0 && ({ form: 'spent' } as const);
  self.note('calls.pass', { node: self.id, to, call, ...told, ...form });
  self.send(to, { kind: 'Call', call, timeout: left });
  if (left !== null) self.setTimer(`below:${call}`, left);
  return { ...state, tasks: state.tasks.map((each) => (each === task ? { ...task, stage: 'waits' } : each)) };
}

/** The call to the next service has timed out, so this service answers without its result. */
function giveUp(self: Process, state: ServiceState, task: Task): ServiceState {
  const to = nextOf(self);
  if (to !== null) self.send(to, { kind: 'Cancel', call: task.call });
  return answer(self, state, task, 'DEADLINE_EXCEEDED');
}

export function pass(self: Process, state: ServiceState, call: number, status: Status): ServiceState {
  const task = state.tasks.find((each) => each.call === call);
  return task ? answer(self, state, task, status) : state;
}

function answer(self: Process, state: ServiceState, task: Task, status: Status): ServiceState {
  const { call, from, vain } = task;
  self.clearTimer(`deadline:${call}`);
  self.clearTimer(`below:${call}`);
  const tasks = state.tasks.filter((each) => each !== task);
  if (vain) {
    self.note('calls.vain', { node: self.id, from, call, took: millisecondsOf(self.monotonic - task.begunAt) });
    return { ...state, tasks, inVain: state.inVain + 1 };
  }
  self.note('calls.answer', {
    node: self.id,
    to: from,
    call,
    status,
    took: millisecondsOf(self.monotonic - task.begunAt),
  });
  self.send(from, { kind: 'Reply', call, status });
  return { ...state, tasks, done: state.done + 1 };
}

/**
 * A call was cancelled or has expired. A handler that checks for this stops and cancels its own call; any other works
 * on in vain.
 */
export function stop(self: Process, state: ServiceState, number: number, why: 'cancelled' | 'expired'): ServiceState {
  const task = state.tasks.find(({ call }) => call === number);
  if (!task || task.vain) return state;
  self.clearTimer(`deadline:${number}`);
  const took = millisecondsOf(self.monotonic - task.begunAt);
  if (!self.config.heeds) {
    self.note('calls.unheeded', { node: self.id, call: number, took, ...(why === 'expired' && { form: why }) });
    return { ...state, tasks: state.tasks.map((each) => (each === task ? { ...task, vain: true } : each)) };
  }
  self.note('calls.stop', { node: self.id, call: number, took, ...(why === 'expired' && { form: why }) });
  self.clearTimer(`work:${number}`);
  self.clearTimer(`below:${number}`);
  const to = nextOf(self);
  if (task.stage === 'waits' && to !== null) self.send(to, { kind: 'Cancel', call: number });
  return { ...state, tasks: state.tasks.filter((each) => each !== task) };
}

/** A connection has ended, and with it the calls in both directions. */
export function disconnect(self: Process, before: ServiceState, peer: NodeId): ServiceState {
  const isBelow = peer === nextOf(self);
  return before.tasks.reduce((state, { call, from, stage }) => {
    if (from === peer) return stop(self, state, call, 'cancelled');
    return isBelow && stage === 'waits' ? pass(self, state, call, 'UNAVAILABLE') : state;
  }, before);
}

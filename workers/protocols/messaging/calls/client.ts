/** The client: it waits until its deadline, and notifies the service when it gives up. */
import type { Form } from '../../../core/model/note.ts';
import { millisecondsOf } from '../../../core/model/time.ts';
import { nextOf, patient, type ClientState, type Process, type Status } from './state.ts';

export function call(self: Process, state: ClientState): ClientState {
  const to = nextOf(self);
  if (to === null) return state;
  const { deadline, cancelAfter, calls, interval } = self.config;
  const number = state.made + 1;
  const timeout = deadline > 0 ? deadline : null;
  self.note('calls.call', {
    node: self.id,
    to,
    call: number,
    timeout: timeout === null ? null : millisecondsOf(timeout),
    ...(timeout === null && patient),
  });
  self.send(to, { kind: 'Call', call: number, timeout });
  if (timeout !== null) self.setTimer(`deadline:${number}`, timeout);
  if (cancelAfter > 0) self.setTimer(`cancel:${number}`, cancelAfter);
  if (number < calls) self.setTimer('next', interval);
  return { ...state, made: number, pending: [...state.pending, { call: number, askedAt: self.monotonic }] };
}

/**
 * Ends a call with its status; later messages for it are ignored.
 * @param gaveUp whether the client itself has ended it
 */
export function end(self: Process, state: ClientState, number: number, status: Status, gaveUp = false): ClientState {
  const pending = state.pending.find(({ call: its }) => its === number);
  if (!pending && !self.bug('late-reply-taken')) {
    self.note('calls.late', { node: self.id, call: number });
    return state;
  }
  self.clearTimer(`deadline:${number}`);
  self.clearTimer(`cancel:${number}`);
  self.note('calls.end', {
    node: self.id,
    call: number,
    status,
    took: millisecondsOf(self.monotonic - (pending?.askedAt ?? 0)),
    ...(status !== 'OK' && { form: failureForm(status, gaveUp) }),
  });
  return {
    ...state,
    pending: state.pending.filter((each) => each !== pending),
    ended: { ...state.ended, [status]: state.ended[status] + 1 },
  };
}

function failureForm(status: Status, gaveUp: boolean): Form<'calls.end'> {
  if (gaveUp) return 'failed';
  return status === 'UNAVAILABLE' ? 'refused' : 'error';
}

/** The client waits no longer: it resets the stream, which tells the service. */
export function expireAtClient(self: Process, state: ClientState, number: number): ClientState {
  return giveUp(self, state, number, 'DEADLINE_EXCEEDED');
}

export function cancel(self: Process, state: ClientState, number: number): ClientState {
  return giveUp(self, state, number, 'CANCELLED');
}

function giveUp(self: Process, state: ClientState, number: number, status: Status): ClientState {
  const to = nextOf(self);
  if (to !== null) self.send(to, { kind: 'Cancel', call: number });
  return end(self, state, number, status, true);
}

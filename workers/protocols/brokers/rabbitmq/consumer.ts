/** A consumer: one message at a time; what was delivered meanwhile waits in its line. */
import { extended } from '../../../core/util/json.ts';
import { MILLISECOND } from '../../../core/model/time.ts';
import { timeFor } from '../workload.ts';
import { say } from './connection.ts';
import type { ClientState, Message, Process } from './state.ts';

export function receiveDelivery(
  self: Process,
  state: ClientState,
  message: Extract<Message, { kind: 'Deliver' }>,
): ClientState {
  const { origin, number, attempt, queue } = message;
  self.note('broker.deliver', { node: self.id, origin, number, group: queue, attempt, waiting: state.line.length });
  return beginWork(self, { ...state, line: [...state.line, message] });
}

/** Without acknowledgements the prefetch means nothing. */
export function hasOldPrefetch({ config }: Process, { prefetch }: ClientState): boolean {
  return prefetch !== null && prefetch !== config.prefetch && !config['no-ack'];
}

/** Begins with the first message, if it is free. A program that is led by hand does nothing by itself. */
function beginWork(self: Process, state: ClientState): ClientState {
  const [first] = state.line;
  if (!first || state.until !== null || state.part !== 'consumer' || hasOldPrefetch(self, state)) return state;
  const { origin, number, attempt, queue } = first;
  const takes = timeFor(self, origin, number);
  self.note('broker.work', { node: self.id, origin, number, group: queue, attempt, takes: takes / MILLISECOND });
  self.setTimer('handled', takes);
  return { ...state, until: self.now + takes };
}

/** It is done with a message, and says so; or it could not handle it. */
export function finishWork(self: Process, state: ClientState): ClientState {
  const [done, ...line] = state.line;
  if (!done) return state;
  const { origin, number, attempt, tag, queue, connection } = done;
  const { poison, requeue } = self.config;
  const isPoison = poison.includes(number);
  const named = { node: self.id, origin, number, group: queue, attempt };
  if (isPoison) self.note('broker.reject', { ...named, ...(requeue && { form: 'requeue' }) });
  else self.note('broker.handle', extended(named, { waiting: line.length }));
  const after: ClientState = { ...state, line, until: null, handled: state.handled + (isPoison ? 0 : 1) };
  // A delivery can only be acknowledged over the channel that brought it.
  const isOwed = connection === state.link.connection && !self.config['no-ack'];
  const said = isPoison
    ? ({ kind: 'Nack', tag, multiple: false, requeue } as const)
    : ({ kind: 'Ack', tag, multiple: false } as const);
  return beginWork(self, isOwed ? say(self, after, said) : after);
}

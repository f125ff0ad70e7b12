/** A consumer handles messages one at a time, and acknowledges them. */
import { extended } from '../../../core/util/json.ts';
import { MILLISECOND } from '../../../core/model/time.ts';
import type { Consumed } from '../../shared/layers/application.ts';
import { timeFor } from '../workload.ts';
import { forget, keep, released, say } from './flow.ts';
import { publishResult, wayOf } from './publishing.ts';
import type { ClientState, Process, Publish } from './state.ts';

/** Whether the accounts track the message. Retained messages and last wills report state, and do not count. */
function isCounted({ number, retain }: Publish): boolean {
  return number > 0 && !retain;
}

function aboutOf({ id }: Process, { origin, number, group, attempt }: Publish) {
  return { node: id, origin, number, group, attempt };
}

/** Whether two packets are the same delivery. On one connection, an identifier is reused only once it is free. */
export function isSame(a: Publish, b: Publish): boolean {
  return a.id === b.id && a.connection === b.connection && a.qos === b.qos;
}

export function takeMessage(self: Process, state: ClientState, message: Publish): ClientState {
  const { id, qos } = message;
  const way = wayOf(self, state);
  if (qos === 2) {
    const receiving = keep(self, way, state.receiving, message);
    if (receiving === state.receiving) return state;
    tell(self, state, message);
    return { ...state, receiving };
  }
  tell(self, state, message);
  if (qos === 1 && self.config.acknowledges === 'received') say(self, way, { kind: 'PUBACK', id });
  return enqueue(self, state, message);
}

function tell(self: Process, state: ClientState, message: Publish): void {
  const { topic, text, origin, retain } = message;
  if (isCounted(message)) {
    self.note('broker.deliver', extended(aboutOf(self, message), { waiting: state.line.length }));
  } else {
    self.note('mqtt.learn', {
      node: self.id,
      topic,
      text: text ?? null,
      origin,
      number: message.number,
      form: retain ? 'retained' : null,
    });
  }
}

/** PUBREL: the broker will not resend the message, so the program may now have it (MQTT-4.3.3-2). */
export function takeRelease(self: Process, state: ClientState, id: number): ClientState {
  const message = released(state.receiving, id);
  if (message && state.line.some((task) => isSame(task, message))) return state;
  if (message && self.config.acknowledges === 'handled') return enqueue(self, state, message);
  say(self, wayOf(self, state), { kind: 'PUBCOMP', id });
  return message ? enqueue(self, { ...state, receiving: forget(self, state.receiving, id) }, message) : state;
}

function enqueue(self: Process, state: ClientState, message: Publish): ClientState {
  if (state.line.length === 0 && !state.stopping) begin(self, message);
  return { ...state, line: [...state.line, message] };
}

function begin(self: Process, message: Publish): void {
  const { origin, number, topic: key } = message;
  const { application } = self.config;
  if (application !== '') return self.tell(application, { kind: 'message', origin, number, key } satisfies Consumed);
  const takes = timeFor(self, origin, number);
  if (isCounted(message)) {
    self.note('broker.work', extended(aboutOf(self, message), { takes: takes / MILLISECOND }));
  }
  self.setTimer('handled', takes);
}

/** The consumer has finished handling a message. */
export function finish(self: Process, state: ClientState): ClientState {
  const [done, ...line] = state.line;
  if (!done) return state;
  if (isCounted(done)) self.note('broker.handle', extended(aboutOf(self, done), { waiting: line.length }));
  if (done.parcel) self.deliver(done.parcel);
  if (line[0] && !state.stopping) begin(self, line[0]);
  const after: ClientState = state.stopping ? { ...state, line, stopping: 'flushing' } : { ...state, line };
  // The result leaves first, so that a crash in between repeats the work instead of losing it.
  return acknowledge(self, publishResult(self, after, done), done);
}

/**
 * Acknowledges a handled message, unless that was done on receipt. A QoS 1 message from an earlier connection is
 * redelivered instead.
 */
function acknowledge(self: Process, state: ClientState, done: Publish): ClientState {
  const { id, qos, connection } = done;
  if (qos === 0 || self.config.acknowledges === 'received') return state;
  const isOn = state.phase === 'connected';
  if (qos === 1) {
    if (isOn && connection === state.connection) say(self, wayOf(self, state), { kind: 'PUBACK', id });
    return state;
  }
  const message = released(state.receiving, id);
  if (!message || !isSame(message, done)) return state;
  if (isOn) say(self, wayOf(self, state), { kind: 'PUBCOMP', id });
  return { ...state, receiving: forget(self, state.receiving, id) };
}

/** The primary: it writes, sends its log to the replicas, and confirms. */
import { millisecondsOf } from '../../../core/model/time.ts';
import type { NodeId } from '../../../core/model/topology.ts';
import { append, commonWith, holds, placeOf, slice } from './log.ts';
import type { Message, Process, ServerState } from './state.ts';

/** The maximum number of entries per message. */
const BATCH = 64;

export function write(self: Process, state: ServerState, client: NodeId, number: number): ServerState {
  if (state.role !== 'primary') {
    self.send(client, { kind: 'ReadOnly', number, primary: state.source });
    return state;
  }
  const { timeline } = state;
  const before = placeOf(state.log);
  const entry = { timeline, client, number };
  const log = append(state.log, [entry]);
  self.persist({ role: state.role, log, timeline });
  self.note('replication.write', { node: self.id, client, number, index: log.length, timeline });
  for (const { node } of state.received) {
    self.send(node, { kind: 'Log', timeline, after: before, entries: [entry], length: log.length });
  }
  if (state.pending.length === 0 && needed(self, state) > 0 && self.config.fallback > 0) {
    self.setTimer('fallback', self.config.fallback);
  }
  return confirm(self, { ...state, log, pending: [...state.pending, { index: log.length, client, number }] });
}

/** How many replicas must have a write before its client is told that it is safe. */
function needed({ config }: Process, { fallen }: ServerState): number {
  if (fallen || config.mode === 'asynchronous') return 0;
  return config.mode === 'semi-synchronous' ? 1 : config.servers.length - 1;
}

/** Confirms, in log order, the writes that enough replicas have. Reads do not see a write before that. */
function confirm(self: Process, state: ServerState): ServerState {
  const need = needed(self, state);
  // The injected bug: an entry counts as replicated when it is sent, without an acknowledgement.
  const copies = (index: number): number =>
    state.received.filter(({ length }) => length >= index || self.bug('sent-is-received')).length;
  const waits = state.pending.findIndex(({ index }) => copies(index) < need);
  const done = waits < 0 ? state.pending : state.pending.slice(0, waits);
  if (done.length === 0) return state;
  const pending = state.pending.slice(done.length);
  let { rows } = state;
  for (const { index, client, number } of done) {
    rows = { ...rows, [client]: number };
    self.note('replication.confirm', {
      node: self.id,
      client,
      number,
      index,
      timeline: state.timeline,
      copies: copies(index),
      need,
      ...(need === 0 ? { form: 'alone' } : self.bug('sent-is-received') && { form: 'sent' }),
    });
    self.send(client, { kind: 'Written', number, place: placeOf(state.log, index) });
  }
  if (pending.length === 0) self.clearTimer('fallback');
  else if (self.config.fallback > 0) self.setTimer('fallback', self.config.fallback);
  return { ...state, rows, pending, applied: done.at(-1)!.index };
}

/** The wait for replicas has timed out, so the primary falls back to asynchronous replication. */
export function fallBack(self: Process, state: ServerState): ServerState {
  if (state.role !== 'primary' || state.pending.length === 0) return state;
  self.note('replication.fall-back', {
    node: self.id,
    timeout: millisecondsOf(self.config.fallback),
    waiting: state.pending.length,
  });
  return confirm(self, { ...state, fallen: true });
}

/** Sends a replica the entries that it lacks. */
export function serve(
  self: Process,
  state: ServerState,
  replica: NodeId,
  place: Extract<Message, { kind: 'Follow' }>['place'],
): ServerState {
  if (state.role !== 'primary') return state;
  const { log, timeline } = state;
  if (!holds(log, place)) {
    self.send(replica, { kind: 'Diverged', timeline, place: placeOf(log, commonWith(log, place)) });
    return state;
  }
  self.send(replica, {
    kind: 'Log',
    timeline,
    after: place,
    entries: slice(log, place.length, BATCH),
    length: log.length,
  });
  return heard(self, state, replica, place.length);
}

/** A replica has acknowledged the log up to `length`. */
export function heard(self: Process, state: ServerState, replica: NodeId, length: number): ServerState {
  if (state.role !== 'primary') return state;
  const known = state.received.find(({ node }) => node === replica);
  if (known && known.length >= length) return state;
  const received = [...state.received.filter((each) => each !== known), { node: replica, length }];
  const caughtUp = state.fallen && length === state.log.length;
  if (caughtUp) self.note('replication.wait-again', { node: self.id, from: replica, index: length });
  return confirm(self, { ...state, received, fallen: state.fallen && !caughtUp });
}

/** Sends a keepalive to all other servers, also to those that do not follow yet. */
export function keepAlive(self: Process, state: ServerState): ServerState {
  if (state.role !== 'primary') return state;
  const { log, timeline } = state;
  for (const server of self.config.servers) {
    if (server !== self.id) {
      self.sendInBackground(server, { kind: 'Log', timeline, after: placeOf(log), entries: [], length: log.length });
    }
  }
  self.setTimer('keepalive', self.config.keepalive, true);
  return state;
}

/** The primary: it writes, sends its log to the replicas, and confirms. */
import { millisecondsOf } from '../../../core/model/time.ts';
import type { NodeId } from '../../../core/model/topology.ts';
import { append, commonWith, holds, placeOf, slice, type Log } from '../../shared/layers/database-log.ts';
import type { Message, Process, ServerState } from './state.ts';

/** The maximum number of entries per message. */
const BATCH = 64;

function logAfter(log: Log, timeline: number, after: number): Extract<Message, { kind: 'Log' }> {
  return { kind: 'Log', timeline, after: placeOf(log, after), entries: slice(log, after, BATCH), length: log.length };
}

export function write(self: Process, state: ServerState, client: NodeId, number: number): ServerState {
  if (state.role !== 'primary') {
    self.send(client, { kind: 'ReadOnly', number, primary: state.source });
    return state;
  }
  const { timeline } = state;
  const log = append(state.log, [{ timeline, client, number }]);
  self.persist({ role: state.role, log, timeline });
  self.note('replication.write', { node: self.id, client, number, index: log.length, timeline });
  for (const { node } of state.received) self.send(node, logAfter(log, timeline, state.log.length));
  if (state.pending.length === 0 && needed(self, state) > 0 && self.config.fallback > 0) {
    self.setTimer('fallback', self.config.fallback);
  }
  return confirm(self, { ...state, log, pending: [...state.pending, { index: log.length, client, number }] });
}

/** How many replicas must have a write before its client is told that it is safe. */
export function needed({ config }: Pick<Process, 'config'>, { fallen, excused, received }: ServerState): number {
  if (fallen || config.mode === 'asynchronous') return 0;
  if (config.mode === 'semi-synchronous') return 1;
  const absent = excused.filter((server) => !received.some(({ node }) => node === server));
  return config.servers.length - 1 - absent.length;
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

/** After the wait for replicas has timed out: confirms without them or, if synchronous, drops those that lag. */
export function fallBack(self: Process, state: ServerState): ServerState {
  if (state.role !== 'primary' || state.pending.length === 0) return state;
  const args = { node: self.id, timeout: millisecondsOf(self.config.fallback), waiting: state.pending.length };
  if (self.config.mode !== 'synchronous') {
    self.note('replication.fall-back', args);
    return confirm(self, { ...state, fallen: true });
  }
  // Only a monitor can agree to go on without a replica.
  if (self.config.monitor === '') return state;
  const received = state.received.filter(({ length }) => length >= state.pending[0]!.index);
  if (received.length < state.received.length) self.note('replication.fall-back', { ...args, form: 'synchronous' });
  self.setTimer('fallback', self.config.fallback, true);
  return { ...state, received };
}

/**
 * Sets the time at which the primary steps down unless the monitor checks it again. Patroni's defaults do that after
 * about three fifths of the time to a failover.
 */
export function renewLease(self: Process, delay = 0): void {
  const { monitor, stepDown, checking, misses } = self.config;
  if (monitor !== '' && stepDown) self.setTimer('lease', delay + checking + Math.floor(0.6 * misses * checking), true);
}

/** Answers the monitor's check. @param agreed the replicas that the monitor will not promote */
export function report(self: Process, state: ServerState, monitor: NodeId, agreed: readonly NodeId[]): ServerState {
  const primary = state.role === 'primary';
  const hasAll = (server: NodeId): boolean =>
    server === self.id || state.received.some(({ node, length }) => node === server && length >= state.applied);
  const { mode, fallback, servers } = self.config;
  const behind = primary && mode === 'synchronous' && fallback > 0 ? servers.filter((each) => !hasAll(each)) : [];
  self.sendInBackground(monitor, {
    kind: 'Alive',
    primary,
    timeline: state.timeline,
    ...(behind.length > 0 && { behind }),
  });
  if (!primary) return state;
  renewLease(self);
  return confirm(self, { ...state, excused: agreed.filter((server) => behind.includes(server)) });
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
  self.send(replica, logAfter(log, timeline, place.length));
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
    if (server === self.id) continue;
    const isNew = log.length > 0 && !state.received.some(({ node }) => node === server);
    self.sendInBackground(server, { ...logAfter(log, timeline, log.length), ...(isNew && { isNew }) });
  }
  self.setTimer('keepalive', self.config.keepalive, true);
  return state;
}

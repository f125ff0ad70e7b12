/** A replica follows the primary's log, applies it, and answers reads. Promotion and demotion are here too. */
import { lookUp } from '../../../core/util/names.ts';
import { MILLISECOND, SECOND, type Nanoseconds } from '../../../core/model/time.ts';
import type { NodeId } from '../../../core/model/topology.ts';
import { append, commonWith, cutAfter, placeOf, slice, type Log } from '../../shared/layers/database-log.ts';
import { keepAlive, renewLease } from './primary.ts';
import type { Message, Process, WaitingRead, ServerState } from './state.ts';

type Received<Kind extends Message['kind']> = Extract<Message, { kind: Kind }>;

/** The maximum number of deleted entries listed in a note. */
const NAMED = 18;

/** What a server knows of the others at its start, and after it has left a primary or ceased to be one. */
export const unlinked = { source: null, joined: false, pending: [], received: [], fallen: false, excused: [] } as const;

function write(self: Process, { role, log, timeline }: ServerState): void {
  self.persist({ role, log, timeline });
}

function ask(self: Process, to: NodeId, log: Log): void {
  self.send(to, { kind: 'Follow', place: placeOf(log) });
}

/** Linux's TCP sends again after this time, and then whenever the silence has doubled. */
const RETRANSMISSION = 400 * MILLISECOND;
/** After PostgreSQL's `wal_receiver_timeout`, a replica opens a new connection. */
const RECEIVER_TIMEOUT = 60 * SECOND;

/** How long the log stays interrupted after a `silence`: it is a TCP stream, so until the next retransmission. */
function timeToResume({ config }: Process, silence: Nanoseconds): Nanoseconds {
  // A single loss may show only with the next keepalive, by when TCP has made it good.
  if (silence < config.keepalive + RETRANSMISSION) return 0;
  let next = RETRANSMISSION;
  while (next < silence) next *= 2;
  return Math.min(next, RECEIVER_TIMEOUT) - silence;
}

export function resume(self: Process, state: ServerState): ServerState {
  if (state.source !== null) ask(self, state.source, state.log);
  return { ...state, heardAt: self.monotonic };
}

/** The rows' values after the first `applied` entries. */
export function rowsAfter(log: Log, applied: number): ServerState['rows'] {
  return Object.fromEntries(slice(log, 0, applied).map(({ client, number }) => [client, number]));
}

/** Handles log entries from the primary, or a keepalive. */
export function follow(
  self: Process,
  before: ServerState,
  from: NodeId,
  { timeline, after, entries, length, isNew }: Received<'Log'>,
): ServerState {
  if (timeline < before.timeline || (before.role === 'primary' && timeline === before.timeline)) return before;
  const state = before.source === from && before.timeline === timeline ? before : turnTo(self, before, from, timeline);
  if (state.role === 'diverged') return state;
  const own = placeOf(state.log);
  const isNext = after.length === own.length && after.timeline === own.timeline;
  const isGap = after.length > own.length && !self.bug('gap-ignored');
  if (isGap || (!state.joined && !isNext)) {
    const wait = state.joined && !isNew ? timeToResume(self, self.monotonic - state.heardAt) : 0;
    if (wait > 0) self.setTimer('resume', wait);
    else ask(self, from, state.log);
    return state;
  }
  // A retransmission may begin with entries that the replica already has.
  const fresh = entries.slice(Math.max(0, own.length - after.length));
  const log = append(state.log, fresh);
  const next = { ...state, log, joined: true, heardAt: self.monotonic };
  if (fresh.length > 0) {
    write(self, next);
    self.note('replication.receive', {
      node: self.id,
      from,
      first: own.length + 1,
      last: log.length,
      count: fresh.length,
    });
    if (state.applied === own.length) self.setTimer('apply', self.config.applying);
  }
  self.send(from, { kind: 'Received', timeline, length: log.length }, undefined, entries.length === 0);
  if (log.length < length) ask(self, from, log);
  return next;
}

/** Follows the primary of a newer timeline. */
function turnTo(self: Process, state: ServerState, primary: NodeId, timeline: number): ServerState {
  const { role, pending } = state;
  self.note(role === 'primary' ? 'replication.step-down' : 'replication.follow', {
    node: self.id,
    primary,
    timeline,
    was: state.timeline,
    pending: pending.length,
  });
  return demote(self, state, timeline, primary);
}

function demote(self: Process, state: ServerState, timeline: number, source: NodeId | null): ServerState {
  const { role, log } = state;
  for (const timer of ['keepalive', 'fallback', 'lease'] as const) self.clearTimer(timer);
  const next: ServerState = {
    ...state,
    role: role === 'diverged' ? role : 'replica',
    timeline,
    ...unlinked,
    source,
  };
  write(self, next);
  if (role === 'primary' && next.applied < log.length) self.setTimer('apply', self.config.applying);
  return next;
}

/** The replica's log has diverged from the primary's: it rewinds, if the settings allow that. */
export function part(
  self: Process,
  state: ServerState,
  primary: NodeId,
  { timeline, place }: Received<'Diverged'>,
): ServerState {
  if (timeline !== state.timeline || state.role !== 'replica' || state.source !== primary || state.joined) return state;
  const { log } = state;
  const common = commonWith(log, place);
  const count = log.length - common;
  const args = { node: self.id, primary, first: common + 1, last: log.length, count };
  if (count > 0 && !self.config.rewind) {
    self.note('replication.diverged', args);
    const next: ServerState = { ...state, role: 'diverged' };
    write(self, next);
    return next;
  }
  if (count > 0) {
    self.note('replication.rewind', {
      ...args,
      gone: slice(log, common, NAMED).map(({ timeline: of, client, number }) => `${of} ${client} ${number}`),
    });
  }
  const kept = cutAfter(log, common);
  const applied = Math.min(state.applied, common);
  const next: ServerState = { ...state, log: kept, applied, rows: rowsAfter(kept, applied) };
  write(self, next);
  ask(self, primary, kept);
  return next;
}

/** Applies the next entry of the log. */
export function apply(self: Process, before: ServerState): ServerState {
  const entry = before.role === 'primary' ? undefined : slice(before.log, before.applied, 1)[0];
  if (!entry) return before;
  const applied = before.applied + 1;
  const state = { ...before, applied, rows: { ...before.rows, [entry.client]: entry.number } };
  self.note('replication.apply', {
    node: self.id,
    index: applied,
    client: entry.client,
    number: entry.number,
    behind: state.log.length - applied,
  });
  if (applied < state.log.length) self.setTimer('apply', self.config.applying);
  const ready = state.readings.filter(({ after }) => after <= applied);
  for (const reading of ready) answer(self, state, reading);
  return ready.length === 0 ? state : { ...state, readings: state.readings.filter(({ after }) => after > applied) };
}

/** The maximum number of waiting reads. Their clients eventually time out. */
const READINGS_MAX = 64;

export function read(
  self: Process,
  state: ServerState,
  client: NodeId,
  { number, after }: Received<'Read'>,
): ServerState {
  const reading = { client, number, after };
  if (after <= state.applied || self.bug('read-at-once')) {
    answer(self, state, reading);
    return state;
  }
  self.note('replication.read-waits', { node: self.id, client, after, applied: state.applied });
  return { ...state, readings: [...state.readings, reading].slice(-READINGS_MAX) };
}

function answer(self: Process, { rows, log, applied }: ServerState, { client, number }: WaitingRead): void {
  self.send(client, {
    kind: 'Row',
    number,
    value: lookUp(rows, client) ?? 0,
    timeline: placeOf(log, applied).timeline,
  });
}

/** The monitor begins a failover: the server stops following the old primary, and reports its log position. */
export function stop(self: Process, state: ServerState, monitor: NodeId, timeline: number): ServerState {
  // A monitor that has missed a promotion by hand sends no checks, but is in touch.
  if (timeline < state.timeline && state.role === 'primary') renewLease(self);
  if (timeline < state.timeline || (timeline === state.timeline && state.source !== null)) return state;
  const isNewer = timeline > state.timeline;
  if (isNewer) self.note('replication.stop', { node: self.id, length: state.log.length, timeline });
  const stopped = isNewer ? demote(self, state, timeline, null) : state;
  self.send(monitor, { kind: 'Stopped', timeline, place: placeOf(state.log) });
  return stopped;
}

/** The primary takes no more writes: it has lost the monitor, or is shutting down. */
export function resign(self: Process, state: ServerState, isStopping: boolean): ServerState {
  // `stepDown` may have been turned off since the lease was last renewed.
  if (state.role !== 'primary' || !(isStopping || self.config.stepDown)) return state;
  self.note('replication.resign', { node: self.id, ...(isStopping && { form: 'stop' }) });
  if (isStopping) self.send(self.config.monitor, { kind: 'Resign' });
  return demote(self, state, state.timeline, null);
}

/**
 * Makes the server the primary.
 * @param heard the number of servers whose logs were compared; null for a manual promotion
 */
export function promote(self: Process, state: ServerState, timeline: number, heard: number | null): ServerState {
  const { log } = state;
  self.clearTimer('apply');
  self.note('replication.promote', {
    node: self.id,
    timeline,
    length: log.length,
    heard: heard ?? 0,
    servers: self.config.servers.length,
    ...(heard === null && { form: 'hand' }),
  });
  const next: ServerState = {
    ...state,
    role: 'primary',
    timeline,
    ...unlinked,
    applied: log.length,
    rows: rowsAfter(log, log.length),
    readings: [],
  };
  write(self, next);
  // The monitor does not check a primary that was promoted by hand.
  if (heard !== null) renewLease(self, self.config.checking);
  for (const reading of state.readings) answer(self, next, reading);
  return keepAlive(self, next);
}

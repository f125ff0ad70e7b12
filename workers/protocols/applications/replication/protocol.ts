/**
 * Primary-replica replication of a database. The primary ships its log to the replicas, and the mode decides when it
 * confirms a write. A monitor promotes a replica when the primary stops answering.
 *
 * Reading order:
 * 1. `state.ts`, `log.ts`: state, messages and the log.
 * 2. `client.ts`, `primary.ts`, `replica.ts`: the write path.
 * 3. `monitor.ts`: failover.
 */
import type { Protocol } from '../../../core/model/protocol.ts';
import { SERVICE, type StoreOperation } from '../../shared/layers/application.ts';
import { TCP_HEADERS } from '../../shared/packets/header-sizes.ts';
import { jsonSize } from '../../shared/packets/json-size.ts';
import { confirmDelegated, delegate, failDelegated } from './application.ts';
import { giveUp, refused, row, writeNext, writeNow, written } from './client.ts';
import { noLog, timelineOf } from '../../shared/layers/database-log.ts';
import { answered, check, failOver, HANDOVER, hasStopped } from './monitor.ts';
import { fallBack, heard, keepAlive, renewLease, report, serve, write } from './primary.ts';
import { apply, follow, part, promote, read, resign, resume, rowsAfter, stop, unlinked } from './replica.ts';
import type { Config, Disk, Message, MonitorState, Process, Request, ServerState, State, Timer } from './state.ts';

/** Log-shipping replication: a primary, its replicas, their clients, and a monitor. */
export const replication: Protocol<Config, State, Message, Timer, Request> = {
  name: 'replication',
  behaviour: 4,
  header: TCP_HEADERS,
  settling: ({ keepalive }) => 2 * keepalive,
  size: jsonSize,
  start(self, { servers, monitor, writing }, disk) {
    if (self.id === monitor) {
      self.setTimer('check', self.config.checking, true);
      return (
        (disk as MonitorState | undefined) ?? {
          role: 'monitor',
          primary: servers[0] ?? '',
          timeline: 1,
          missed: 0,
          behind: [],
          stopped: null,
        }
      );
    }
    if (servers.includes(self.id)) return startServer(self, disk as Extract<Disk, { log: unknown }> | undefined);
    self.setTimer('write', self.config.warmUp + writing, true);
    return {
      role: 'client',
      written: 0,
      confirmed: 0,
      place: { timeline: 0, length: 0 },
      writtenAt: 0,
      server: servers[0] ?? '',
      asked: null,
      stale: 0,
    };
  },
  receive(self, state, from, message) {
    if (state.role === 'client') return receiveAtClient(self, state, from, message);
    if (state.role !== 'monitor') return failDelegated(self, receiveAtServer(self, state, from, message));
    if (message.kind === 'Alive') return answered(self, state, from, message);
    if (message.kind === 'Resign' && from === state.primary && !state.stopped) self.setTimer('handover', HANDOVER);
    return message.kind === 'Stopped' ? hasStopped(self, state, from, message) : state;
  },
  expire(self, state, timer) {
    if (state.role === 'monitor') return timer === 'check' ? check(self, state) : failOver(self, state, true);
    if (state.role === 'client') return timer === 'write' ? writeNext(self, state) : giveUp(self, state);
    if (timer === 'lease') return failDelegated(self, resign(self, state, false));
    if (timer === 'resume') return resume(self, state);
    if (timer === 'apply') return apply(self, state);
    return timer === 'fallback' ? fallBack(self, state) : keepAlive(self, state);
  },
  needsStop: ({ role }, { monitor }) => role === 'primary' && monitor !== '',
  stop(self, state) {
    self.exit();
    return state.role === 'primary' ? resign(self, state, true) : state;
  },
  told: (self, state, layer, data) =>
    layer === SERVICE && 'log' in state ? delegate(self, state, data as StoreOperation) : state,
  request(self, state, { kind }) {
    if (kind === 'write') return state.role === 'client' ? writeNow(self, state) : state;
    return state.role === 'replica' || state.role === 'diverged'
      ? promote(self, state, timelineOf(self.config.servers, self.id, state.timeline + 1), null)
      : state;
  },
};

function startServer(self: Process, disk: Extract<Disk, { log: unknown }> | undefined): ServerState {
  const first = self.config.servers[0] === self.id;
  const { role, log, timeline } = disk ?? { role: first ? 'primary' : 'replica', log: noLog, timeline: 1 };
  const state: ServerState = {
    role,
    log,
    timeline,
    ...unlinked,
    heardAt: 0,
    applied: log.length,
    rows: rowsAfter(log, log.length),
    readings: [],
    delegated: [],
  };
  if (role === 'primary') renewLease(self, self.config.warmUp + self.config.checking);
  if (self.config.warmUp === 0) return keepAlive(self, state);
  self.setTimer('keepalive', self.config.warmUp, true);
  return state;
}

function receiveAtServer(self: Process, state: ServerState, from: string, message: Message): ServerState {
  switch (message.kind) {
    case 'Write':
      return write(self, state, from, message.number);
    case 'Written':
      return confirmDelegated(self, state, message.number);
    case 'Read':
      return read(self, state, from, message);
    case 'Follow':
      return serve(self, state, from, message.place);
    case 'Received':
      return message.timeline === state.timeline ? heard(self, state, from, message.length) : state;
    case 'Log':
      return follow(self, state, from, message);
    case 'Diverged':
      return part(self, state, from, message);
    case 'Check':
      return report(self, state, from, message.behind ?? []);
    case 'Stop':
      return stop(self, state, from, message.timeline);
    case 'Promote':
      return state.role !== 'primary' && message.timeline >= state.timeline
        ? promote(self, state, message.timeline, message.heard)
        : state;
    default:
      return state;
  }
}

function receiveAtClient(
  self: Process,
  state: Extract<State, { role: 'client' }>,
  from: string,
  message: Message,
): State {
  switch (message.kind) {
    case 'Written':
      return written(self, state, from, message);
    case 'Row':
      return row(self, state, from, message);
    case 'ReadOnly':
      return refused(self, state, from, message);
    default:
      return state;
  }
}

/** The monitor checks the primary's health, and on failure promotes the most up-to-date replica. */
import { millisecondsOf, SECOND } from '../../../core/model/time.ts';
import type { NodeId } from '../../../core/model/topology.ts';
import { compare, timelineOf } from '../../shared/layers/database-log.ts';
import type { Message, MonitorState, Process } from './state.ts';

/** From a primary's graceful stop to the failover, as measured under Patroni (docs/fidelity.md). */
export const HANDOVER = 2 * SECOND;

export function check(self: Process, state: MonitorState): MonitorState {
  self.setTimer('check', self.config.checking, true);
  const { stopped, primary, behind } = state;
  if (stopped !== null) {
    if (stopped.length > 0) return choose(self, state);
    self.note('replication.stop-again', { node: self.id });
    return askToStop(self, state);
  }
  self.sendInBackground(primary, { kind: 'Check', ...(behind.length > 0 && { behind }) });
  if (state.missed < self.config.misses) return { ...state, missed: state.missed + 1 };
  return failOver(self, state, false);
}

export function failOver(self: Process, state: MonitorState, hasResigned: boolean): MonitorState {
  self.clearTimer('handover');
  self.note('replication.suspect', {
    node: self.id,
    primary: state.primary,
    missed: state.missed,
    silence: millisecondsOf(state.missed * self.config.checking),
    ...(hasResigned && { form: 'resigned' }),
  });
  return askToStop(self, { ...state, timeline: state.timeline + 1, stopped: [] });
}

function askToStop(self: Process, state: MonitorState): MonitorState {
  self.persist(state);
  for (const server of self.config.servers) self.send(server, { kind: 'Stop', timeline: state.timeline });
  return state;
}

/** The primary has answered a check. The answer does not count until that server knows of its promotion. */
export function answered(
  self: Process,
  state: MonitorState,
  from: NodeId,
  { primary, timeline, behind = [] }: Extract<Message, { kind: 'Alive' }>,
): MonitorState {
  if (from !== state.primary || !primary || state.stopped !== null) return state;
  const next = { ...state, missed: 0, timeline: Math.max(timeline, state.timeline), behind };
  if (behind.join() !== state.behind.join()) self.persist(next);
  return next;
}

export function hasStopped(
  self: Process,
  state: MonitorState,
  from: NodeId,
  { timeline, place }: Extract<Message, { kind: 'Stopped' }>,
): MonitorState {
  if (state.stopped === null || timeline !== state.timeline || state.stopped.some(({ node }) => node === from)) {
    return state;
  }
  if (state.behind.includes(from)) return state;
  const next = { ...state, stopped: [...state.stopped, { node: from, place }] };
  const others = self.config.servers.filter((server) => server !== state.primary && !state.behind.includes(server));
  return others.every((server) => next.stopped.some(({ node }) => node === server)) ? choose(self, next) : next;
}

function choose(self: Process, state: MonitorState): MonitorState {
  const { servers } = self.config;
  const candidates = state.stopped ?? [];
  const best = self.bug('any-replica')
    ? candidates[0]
    : [...candidates].sort((a, b) => compare(b.place, a.place) || servers.indexOf(a.node) - servers.indexOf(b.node))[0];
  if (!best) return state;
  self.note('replication.choose', {
    node: self.id,
    to: best.node,
    length: best.place.length,
    heard: candidates.length,
    servers: servers.length,
    primary: state.primary,
    ...(self.bug('any-replica') && { form: 'first' }),
  });
  const timeline = timelineOf(servers, best.node, state.timeline);
  self.send(best.node, { kind: 'Promote', timeline, heard: candidates.length });
  const next = { ...state, primary: best.node, timeline, missed: 0, stopped: null };
  self.persist(next);
  return next;
}

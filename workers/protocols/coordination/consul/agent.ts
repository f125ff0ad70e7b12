/** The agent on each machine that is not a server: it checks and registers its service, or looks the service up. */
import { joinNames } from '../../../core/util/names.ts';
import type { NodeId } from '../../../core/model/topology.ts';
import { checked, planFirstCheck } from './health.ts';
import { acquired, expireWatch, opened, openSession, renewed, resign, watchAnswered } from './lock.ts';
import { ask, serverOf } from './requests.ts';
import type { AgentState, Found, Message, Mode, Process, Status, Task, Timer } from './state.ts';

const modes: readonly Mode[] = ['default', 'consistent', 'stale'];
const readTasks: ReadonlySet<Task> = new Set(modes);
const isMode = (task: Task): task is Mode => readTasks.has(task);

const timers: readonly Timer[] = ['check', 'sync', 'look', 'timeout', 'retry', 'lock', 'session', 'acquire', 'watch'];

export function startAgent(self: Process): AgentState {
  const { readers, servers, lookInterval, syncInterval, lock } = self.config;
  const role = readers.includes(self.id) ? 'reader' : 'instance';
  const server = self.random(servers.length);
  const state: AgentState = {
    role,
    phase: 'running',
    server,
    gone: [],
    number: 0,
    asking: null,
    tasks: [],
    asked: null,
    found: [],
    works: true,
    passing: self.config.checkStatus === 'passing',
    registered: null,
    checkedAt: self.monotonic,
    session: null,
    holds: false,
    watch: null,
  };
  if (role === 'reader') {
    self.setTimer('look', lookInterval);
    return state;
  }
  planFirstCheck(self);
  self.setTimer('sync', syncInterval);
  const registering = ask(self, state, 'register');
  return lock === '' ? registering : openSession(self, registering);
}

function idle(self: Process, state: AgentState, phase: AgentState['phase']): AgentState {
  for (const timer of timers) self.clearTimer(timer);
  return { ...state, phase, asking: null, tasks: [], watch: null };
}

/** Handles a member's new status from the local gossip. The member may be this machine, after a leave or a join. */
export function hearOfMember(self: Process, state: AgentState, member: NodeId, isGone: boolean): AgentState {
  if (member === self.id && isGone) {
    if (state.holds) self.note('consul.lock', { node: self.id, key: self.config.lock, form: 'refused' });
    return { ...idle(self, state, 'left'), holds: false, session: null };
  }
  if (member === self.id && state.phase === 'left') return { ...startAgent(self), works: state.works };
  if (!self.config.servers.includes(member) || state.gone.includes(member) === isGone) return state;
  return { ...state, gone: isGone ? [...state.gone, member] : state.gone.filter((node) => node !== member) };
}

/** On SIGTERM the program gives its lock up. Then gossip is stopped, and leaves the cluster. */
export function stopAgent(self: Process, before: AgentState): AgentState {
  const state = idle(self, before, 'stopping');
  return state.session === null ? next(self, state) : resign(self, state);
}

/** Goes on with the next request. A program that is being stopped exits after its last one. */
function next(self: Process, state: AgentState): AgentState {
  if (state.phase === 'stopping' && state.tasks.length === 0) self.exit();
  return ask(self, state);
}

function answered(self: Process, state: AgentState, task: Task, status: Status): AgentState {
  switch (task) {
    case 'register':
      // The check may have changed while the request was under way.
      return state.registered === state.passing ? state : ask(self, state, 'register');
    case 'session':
      return opened(self, state, status);
    case 'acquire':
      return acquired(self, state, status);
    case 'renew':
      return renewed(self, state, status);
    default:
      return state;
  }
}

export function receiveAtAgent(self: Process, before: AgentState, message: Message): AgentState {
  const { asking } = before;
  if (message.kind === 'WatchAnswer') {
    return message.number === before.watch?.number ? watchAnswered(self, before, message.status) : before;
  }
  if (message.kind !== 'Answer' || message.number !== before.number || asking === null) return before;
  self.clearTimer('timeout');
  const state = { ...before, asking: null };
  if (isMode(asking)) {
    const { status, index } = message;
    const nodes = status === 'OK' ? message.nodes : [];
    return ask(self, found(self, state, { mode: asking, status, nodes, index }));
  }
  if (message.status === 'NO_LEADER' && state.phase === 'running') {
    // Writes need a leader, so the request is retried a little later.
    self.setTimer('retry', self.config.timeout);
    return { ...state, server: state.server + 1, tasks: [asking, ...state.tasks] };
  }
  return next(self, answered(self, state, asking, message.status));
}

function found(self: Process, state: AgentState, result: Found): AgentState {
  const last = state.found.find(({ mode }) => mode === result.mode);
  const isNew = last?.status !== result.status || joinNames(last.nodes) !== joinNames(result.nodes);
  const form = result.status === 'OK' ? undefined : result.status === 'SILENCE' ? 'silence' : 'no-leader';
  self.note(isNew ? 'consul.found' : 'consul.found-again', {
    node: self.id,
    mode: result.mode,
    nodes: result.nodes,
    index: result.index,
    ...(form && { form }),
  });
  return {
    ...state,
    found: modes.flatMap((mode) =>
      mode === result.mode ? [result] : state.found.filter((each) => each.mode === mode),
    ),
  };
}

/** The request has timed out, and is retried at the next server. */
function giveUp(self: Process, before: AgentState): AgentState {
  const { asking } = before;
  if (asking === null) return before;
  const state = { ...before, asking: null, server: before.server + 1 };
  self.note('consul.timeout', { node: self.id, server: before.asked, next: serverOf(self, state) });
  if (isMode(asking)) return ask(self, found(self, state, { mode: asking, status: 'SILENCE', nodes: [], index: 0 }));
  return next(self, state.phase === 'running' ? { ...state, tasks: [asking, ...state.tasks] } : state);
}

export function expireAtAgent(self: Process, state: AgentState, timer: string): AgentState {
  const { lookInterval, syncInterval, sessionTtl, mode } = self.config;
  switch (timer) {
    case 'look':
      self.setTimer('look', lookInterval);
      return ask(self, state, ...(mode === 'all' ? modes : [mode]));
    case 'check':
      return checked(self, state);
    case 'sync':
      // Anti-entropy: the agent is the authority on its own services, whatever others have written to the catalogue.
      self.setTimer('sync', syncInterval);
      self.note('consul.sync', { node: self.id });
      return ask(self, state, 'register');
    case 'lock':
      self.setTimer('lock', sessionTtl / 2);
      return ask(self, state, 'renew');
    case 'session':
    case 'acquire':
      return ask(self, state, timer);
    case 'watch':
      return expireWatch(self, state);
    case 'timeout':
      return giveUp(self, state);
    case 'retry':
      return ask(self, state);
    default:
      return state;
  }
}

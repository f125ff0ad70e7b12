/** An agent on every other machine: it watches its program and tells the catalogue, or looks the service up. */
import { joinNames } from '../../../core/util/names.ts';
import type { NodeId } from '../../../core/model/topology.ts';
import type { AgentState, Command, Found, Message, Mode, Process, Task } from './state.ts';

const modes: readonly Mode[] = ['default', 'consistent', 'stale'];
const readTasks: ReadonlySet<Task> = new Set(modes);
const isMode = (task: Task): task is Mode => readTasks.has(task);

/** A program that has to report does so this often within its TTL. */
const REPORTS = 3;

export function startAgent(self: Process): AgentState {
  const { readers, servers, lookInterval, syncInterval, lock } = self.config;
  const role = readers.includes(self.id) ? 'reader' : 'instance';
  const server = self.random(servers.length);
  const state: AgentState = {
    role,
    server,
    gone: [],
    number: 0,
    asking: null,
    tasks: [],
    found: [],
    works: true,
    passing: true,
    registered: null,
    session: null,
    holds: false,
  };
  if (role === 'reader') {
    self.setTimer('look', lookInterval);
    return state;
  }
  planCheck(self, state);
  self.setTimer('sync', syncInterval);
  if (lock !== '') self.setTimer('lock', self.config.sessionTtl / 2);
  return ask(self, state, 'register', ...(lock === '' ? [] : (['session', 'acquire'] as const)));
}

/** Puts tasks in line, and begins with the first if nothing is under way. */
function ask(self: Process, state: AgentState, ...tasks: readonly Task[]): AgentState {
  const line = [...state.tasks, ...tasks.filter((task) => !state.tasks.includes(task) && state.asking !== task)];
  const [first, ...rest] = line;
  if (state.asking !== null || first === undefined) return { ...state, tasks: line };
  const number = state.number + 1;
  const session = state.session ?? `${self.id}/${number}`;
  self.send(serverOf(self, state), messageOf(self, { ...state, number, session }, first));
  self.setTimer('timeout', self.config.timeout);
  return { ...state, number, tasks: rest, asking: first, session: first === 'session' ? session : state.session };
}

/** The server to ask: one that gossip on this machine believes to be alive, if there is any. */
function serverOf({ config: { servers } }: Process, { server, gone }: AgentState): NodeId {
  const there = servers.filter((node) => !gone.includes(node));
  const some = there.length > 0 ? there : servers;
  return some[server % some.length]!;
}

/** Gossip on this machine has changed its mind about another one. */
export function hearOfMember(self: Process, state: AgentState, member: NodeId, isGone: boolean): AgentState {
  if (!self.config.servers.includes(member) || state.gone.includes(member) === isGone) return state;
  return { ...state, gone: isGone ? [...state.gone, member] : state.gone.filter((node) => node !== member) };
}

function messageOf(self: Process, { number, passing, session }: AgentState, task: Task): Message {
  const head = { number, client: self.id, forwarded: false };
  const write = (command: Command): Message => ({ kind: 'Write', ...head, command });
  const own = session ?? '';
  switch (task) {
    case 'register':
      return write({ kind: 'register', node: self.id, passing });
    case 'session':
      return write({ kind: 'session', node: self.id, session: own });
    case 'acquire':
      return write({ kind: 'acquire', key: self.config.lock, session: own });
    case 'renew':
      return { kind: 'Renew', ...head, session: own };
    default:
      return { kind: 'Read', ...head, mode: task };
  }
}

export function receiveAtAgent(self: Process, before: AgentState, message: Message): AgentState {
  const { asking } = before;
  if (message.kind !== 'Answer' || message.number !== before.number || asking === null) return before;
  self.clearTimer('timeout');
  const state = { ...before, asking: null };
  if (isMode(asking)) {
    const { status, index } = message;
    const nodes = status === 'OK' ? message.nodes : [];
    return ask(self, found(self, state, { mode: asking, status, nodes, index }));
  }
  if (message.status === 'NO_LEADER') {
    // Nothing can be written without a leader: another try a little later.
    self.setTimer('retry', self.config.timeout);
    return { ...state, server: state.server + 1, tasks: [asking, ...state.tasks] };
  }
  const ok = message.status === 'OK';
  switch (asking) {
    case 'register':
      return ask(self, { ...state, registered: state.passing });
    case 'acquire':
      if (ok !== state.holds) {
        self.note('consul.lock', { node: self.id, key: self.config.lock, ...(ok ? {} : { form: 'refused' }) });
      }
      return ask(self, { ...state, holds: ok });
    case 'renew':
      if (ok) return ask(self, state);
      self.note('consul.session-lost', { node: self.id, key: self.config.lock });
      return ask(self, { ...state, session: null, holds: false }, 'session', 'acquire');
    default:
      return ask(self, state);
  }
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
    ...(isNew && form && { form }),
  });
  return {
    ...state,
    found: modes.flatMap((mode) =>
      mode === result.mode ? [result] : state.found.filter((each) => each.mode === mode),
    ),
  };
}

/** No answer: the next server may do better. */
function giveUp(self: Process, before: AgentState): AgentState {
  const { asking } = before;
  if (asking === null) return before;
  const state = { ...before, asking: null, server: before.server + 1 };
  self.note('consul.timeout', { node: self.id, server: serverOf(self, before), next: serverOf(self, state) });
  return isMode(asking)
    ? ask(self, found(self, state, { mode: asking, status: 'SILENCE', nodes: [], index: 0 }))
    : ask(self, state, asking);
}

/**
 * The agent looks at its program every interval; or the program reports several times within its TTL, and its silence
 * counts.
 */
function planCheck(self: Process, { works }: AgentState): void {
  const { check, checkInterval } = self.config;
  self.setTimer('check', check === 'ttl' && works ? Math.ceil(checkInterval / REPORTS) : checkInterval);
}

function checked(self: Process, before: AgentState): AgentState {
  planCheck(self, before);
  if (before.passing === before.works) return before;
  self.note('consul.check', {
    node: self.id,
    interval: self.config.checkInterval / 1e9,
    form: before.works ? 'passing' : 'critical',
  });
  return ask(self, { ...before, passing: before.works }, 'register');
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
      // Whatever somebody else has written into the catalogue: the agent knows better what it runs.
      self.setTimer('sync', syncInterval);
      self.note('consul.sync', { node: self.id });
      return ask(self, state, 'register');
    case 'lock':
      self.setTimer('lock', sessionTtl / 2);
      return ask(self, state, 'renew', ...(state.holds ? [] : (['acquire'] as const)));
    case 'timeout':
      return giveUp(self, state);
    case 'retry':
      return ask(self, state);
    default:
      return state;
  }
}

/** The program beside the agent breaks, or is well again. The agent learns of it with its next check. */
export function changeProgram(self: Process, state: AgentState, works: boolean): AgentState {
  if (state.role !== 'instance' || state.works === works) return state;
  self.note('consul.program', { node: self.id, ...(works && { form: 'recovered' }) });
  // A program that reports does so at once when it is back; when it falls silent, its TTL runs from now on.
  if (self.config.check === 'ttl') self.setTimer('check', works ? 0 : self.config.checkInterval);
  return { ...state, works };
}

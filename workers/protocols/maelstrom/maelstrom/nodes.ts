/** A node that runs the user's program: it feeds in messages and timers, and sends the printed lines as messages. */
import type { NodeId } from '../../../core/model/topology.ts';
import { appended } from '../../../core/util/list.ts';
import { none, withNewest } from '../../../core/util/newest.ts';
import { isClient, summaryOf, type Message } from './message.ts';
import type { Config, NodeRequest } from './settings.ts';
import { serviceNamed, type Me, type NodeState } from './state.ts';
import { outputOf, type Failure, type Output, type Transcripts } from './transcript.ts';

/** The transcripts of the program that runs; null for real processes. */
export type Programs = (example: Config['example']) => Transcripts | null;

export const LOG_LINES_KEPT = 32;
const QUOTED_MAX = 200;
const NAMED_MAX = 5;

const cut = (text: string): string => (text.length > QUOTED_MAX ? `${text.slice(0, QUOTED_MAX)}…` : text);

/** The node of the network that takes a message. */
function receiverOf({ peers, config }: Me, id: string): NodeId | null {
  if (id !== config.clients && peers.includes(id)) return id;
  return isClient(id) ? config.clients : null;
}

/** Sends messages up to the first that names an unknown node. Whatever nodes do, only the clients keep a test going. */
function sendAll(self: Me, messages: readonly Message[]): Failure | null {
  for (const message of messages) {
    const to = receiverOf(self, message.dest);
    if (to === null) return { kind: serviceNamed(message.dest) ? 'no-service' : 'unknown-node', what: message.dest };
    if (message.src !== self.id && receiverOf(self, message.src) === null) {
      return { kind: 'unknown-node', what: message.src };
    }
    self.sendInBackground(to, message);
  }
  return null;
}

function noteStep(self: Me, cause: string, input: Message | null, { messages, log }: Output): void {
  const first = messages.find(({ dest }) => !isClient(dest)) ?? messages[0];
  const sent = first ? summaryOf(first.body) : null;
  const alike = messages.filter(
    ({ body }) => body === first?.body || (body['type'] === first?.body['type'] && summaryOf(body) === sent),
  );
  const to = [...new Set(alike.map(({ dest }) => dest))];
  self.note('maelstrom.step', {
    form: first ? `${cause}-sends` : cause,
    node: self.id,
    from: input?.src ?? null,
    input: input && summaryOf(input.body),
    sent,
    to: to.length > NAMED_MAX ? [...to.slice(0, NAMED_MAX), '…'] : to,
    log,
  });
}

function withOutput(self: Me, state: NodeState, position: NodeState['position'], output: Output): NodeState {
  const failure = sendAll(self, output.messages) ?? output.failure;
  if (failure) {
    const { kind, what, place } = failure;
    const node = self.id;
    // The lines of code without a file name are those of the page's editor.
    const inEditor = place?.startsWith('code:') && { line: Number(place.slice('code:'.length)), error: cut(what) };
    self.note('maelstrom.failed', { form: kind, node, what: cut(place ? `${what} (${place})` : what), ...inEditor });
  }
  const timer = failure ? null : output.timer;
  if (timer === null) self.clearTimer('node');
  else if (timer !== state.timer) self.setTimer('node', Math.ceil(timer - self.monotonic), true);
  const { role, example, waiting, setup } = state;
  const log = output.log.length === 0 ? state.log : withNewest(state.log, output.log.map(cut), LOG_LINES_KEPT);
  return { role, example, position, timer, log, waiting, hasFailed: failure !== null, setup };
}

const silence: Output = { messages: [], log: [], timer: null, failure: null };

function step(self: Me, state: NodeState, programs: Programs, cause: string, message: Message | null): NodeState {
  if (state.hasFailed) return state;
  const from = state.position;
  // Unique in the network, as Maelstrom's ids are.
  const id = (from?.inputs ?? 0) * self.peers.length + self.peers.indexOf(self.id);
  const done = from && programs(state.example)?.step(self.id, from, { now: self.monotonic, message, id });
  const output = done?.output ?? silence;
  noteStep(self, cause, message, output);
  return withOutput(self, state, done?.position ?? null, output);
}

/** @param setup after a crash, the node's setup messages. Nothing else survives a crash. */
export function startNode(self: Me, programs: Programs, setup: readonly Message[]): NodeState {
  const { example } = self.config;
  const position = programs(example)?.begin(self.id, self.random(0x1_0000_0000), setup.length > 0) ?? null;
  const empty = { timer: null, log: none, waiting: null, hasFailed: false };
  const started = step(self, { role: 'node', example, position, setup, ...empty }, programs, 'start', null);
  return setup.reduce((state, message) => step(self, state, programs, 'receive', message), started);
}

export function receiveAtNode(self: Me, state: NodeState, programs: Programs, message: Message): NodeState {
  if (state.waiting) {
    self.note('maelstrom.waits', { node: self.id, from: message.src, input: summaryOf(message.body) });
    return { ...state, waiting: appended(state.waiting, message) };
  }
  const { type } = message.body;
  if (!isClient(message.src) || (type !== 'init' && type !== 'topology')) {
    return step(self, state, programs, 'receive', message);
  }
  const setup = [...state.setup.filter(({ body }) => body['type'] !== type), message];
  self.persist(setup);
  return step(self, { ...state, setup }, programs, 'receive', message);
}

export function expireAtNode(self: Me, state: NodeState, programs: Programs): NodeState {
  return step(self, { ...state, timer: null }, programs, 'expire', null);
}

function pause(self: Me, state: NodeState): NodeState {
  if (state.waiting) return state;
  self.note('maelstrom.pause', { node: self.id });
  self.clearTimer('node');
  return { ...state, waiting: [] };
}

/** The timer comes first if it is overdue, then the messages that have waited. */
function resume(self: Me, state: NodeState, programs: Programs): NodeState {
  const { waiting, timer } = state;
  if (!waiting) return state;
  self.note('maelstrom.resume', { node: self.id, messages: waiting.length });
  const isOverdue = timer !== null && timer <= self.monotonic;
  if (timer !== null && !isOverdue) self.setTimer('node', Math.ceil(timer - self.monotonic), true);
  const running = { ...state, waiting: null };
  const woken = isOverdue ? expireAtNode(self, running, programs) : running;
  return waiting.reduce((before, message) => receiveAtNode(self, before, programs, message), woken);
}

export function requestAtNode(self: Me, state: NodeState, programs: Programs, request: NodeRequest): NodeState {
  if (request.kind === 'pause') return pause(self, state);
  if (request.kind === 'resume') return resume(self, state, programs);
  if (state.hasFailed) return state;
  const output = outputOf({ ...request, timer: state.timer });
  noteStep(self, 'write', null, output);
  return withOutput(self, state, state.position, output);
}

/**
 * All clients of a test in one process, as on Jepsen's control node: they share one rate and one generator. A test goes
 * through init, setup, operations up to the time limit, recovery and final reads. `history.ts` reads the notes.
 */
import { MILLISECOND, SECOND } from '../../../core/model/time.ts';
import type { JsonObject } from '../../../core/util/json.ts';
import { outcomeOf } from '../workloads/answers.ts';
import type { Next, Operation, Request } from '../workloads/workload.ts';
import { workloads } from '../workloads/workloads.ts';
import { summaryOf, type Message } from './message.ts';
import { INIT_TIMEOUT, RECOVERY_TIME, timeoutOf, workloadOptionsOf } from './settings.ts';
import { programNodes, type ClientsState, type Me, type OpenRequest, type Timer } from './state.ts';

type Phase = Operation['phase'];

const FINAL_INTERVAL = 100 * MILLISECOND;

const nodeOf = ({ options: { nodes } }: ClientsState, client: number): string => nodes[client % nodes.length]!;

/** A workload does not count the clients that send `init`. */
const workerOf = ({ options }: ClientsState, client: number): number => client - options.nodes.length;

const workersOf = ({ options }: ClientsState): readonly number[] =>
  Array.from({ length: options.clients }, (_client, worker) => options.nodes.length + worker);

const isIdle = ({ clients }: ClientsState): boolean => clients.every(({ open }) => open === null);

function invoke(self: Me, state: ClientsState, client: number, phase: Phase, request: Request): ClientsState {
  const [id, src, node] = [state.clients[client]!.sent + 1, `c${client}`, nodeOf(state, client)];
  const worker = workerOf(state, client);
  self.note('maelstrom.invoke', { client: src, worker, node, phase, request: summaryOf(request) });
  self.sendInBackground(node, { src, dest: node, body: Object.assign({}, request, { msg_id: id }) });
  self.setTimer(`timeout:${client}`, state.phase === 'init' ? INIT_TIMEOUT : timeoutOf(self.config));
  return { ...state, clients: state.clients.with(client, { sent: id, open: { id, phase, request }, isDone: false }) };
}

const invokeNext = (
  self: Me,
  state: ClientsState,
  client: number,
  phase: Phase,
  next: Next<ClientsState['generator']>,
) => invoke(self, { ...state, generator: next.state }, client, phase, next.request);

/** @param isRestart the history is gone, so the test does not go on */
export function startClients(self: Me, isRestart: boolean): ClientsState {
  const nodes = programNodes(self.peers, self.config);
  const options = workloadOptionsOf(self.config, nodes);
  const state: ClientsState = {
    role: 'clients',
    phase: 'init',
    options,
    clients: Array.from({ length: nodes.length + options.clients }, () => ({ sent: 0, open: null, isDone: false })),
    generator: nodes.length === 0 ? null : workloads[self.config.workload].start(options),
    isDue: false,
    finalsUntil: 0,
  };
  if (isRestart || nodes.length === 0) return { ...state, phase: 'over' };
  const init = (node_id: string): Request => ({ type: 'init', node_id, node_ids: nodes });
  return nodes.reduce((before, node, client) => invoke(self, before, client, 'setup', init(node)), state);
}

/** The gaps between operations are uniform in [0, 2 / rate). */
function awaitOperation(self: Me): void {
  const { rate } = self.config;
  if (rate > 0) self.setTimer('operation', self.random(Math.ceil((2 * SECOND) / rate)));
}

function beginOperation(self: Me, state: ClientsState): ClientsState {
  const free = workersOf(state).filter((client) => state.clients[client]!.open === null);
  if (free.length === 0) return { ...state, isDue: true };
  const random = (below: number): number => self.random(below);
  const client = free[random(free.length)]!;
  const next = workloads[self.config.workload].next(state.generator, workerOf(state, client), state.options, random);
  awaitOperation(self);
  return invokeNext(self, { ...state, isDue: false }, client, 'main', next);
}

function beginSetup(self: Me, state: ClientsState): ClientsState {
  const request = workloads[self.config.workload].setup?.(state.options);
  if (!request) return beginMain(self, state);
  const setup: ClientsState = { ...state, phase: 'setup' };
  return workersOf(state).reduce((before, client) => invoke(self, before, client, 'setup', request), setup);
}

function beginMain(self: Me, state: ClientsState): ClientsState {
  const left = self.config.timeLimit - self.monotonic;
  self.setTimer('limit', left);
  if (left > 0) awaitOperation(self);
  return { ...state, phase: 'main' };
}

function beginRecovery(self: Me, state: ClientsState): ClientsState {
  if (!workloads[self.config.workload].final) return end(self, state);
  self.note('maelstrom.recovery', { seconds: RECOVERY_TIME / SECOND });
  self.setTimer('recovery', RECOVERY_TIME);
  return { ...state, phase: 'recovery' };
}

/** In Maelstrom the read that begins last decides which elements are lost, and its client is random. */
function beginFinals(self: Me, state: ClientsState): ClientsState {
  for (const client of workersOf(state)) self.setTimer(`final:${client}`, self.draw(['final', client], MILLISECOND));
  return { ...state, phase: 'final', finalsUntil: self.monotonic + RECOVERY_TIME };
}

function end(self: Me, state: ClientsState): ClientsState {
  self.note('maelstrom.end', { workload: self.config.workload });
  return { ...state, phase: 'over' };
}

/** After a final request has ended: the next one follows, or the client is done. */
function afterFinal(self: Me, state: ClientsState, client: number): ClientsState {
  const isAgain = workloads[self.config.workload].finalAgain?.(state.generator, workerOf(state, client));
  if (isAgain && self.monotonic + FINAL_INTERVAL < state.finalsUntil) {
    self.setTimer(`final:${client}`, FINAL_INTERVAL);
    return state;
  }
  const clients = state.clients.with(client, { ...state.clients[client]!, isDone: true });
  const next = { ...state, clients };
  return workersOf(state).every((worker) => clients[worker]!.isDone) ? end(self, next) : next;
}

function invokeFinal(self: Me, state: ClientsState, client: number, isFirst: boolean): ClientsState {
  const workload = workloads[self.config.workload];
  const worker = workerOf(state, client);
  const next = isFirst ? workload.final?.(state.generator, worker) : workload.finalAgain?.(state.generator, worker);
  return next ? invokeNext(self, state, client, 'final', next) : afterFinal(self, state, client);
}

/** Chooses the next step for a client that has become free. */
function proceed(self: Me, state: ClientsState, client: number): ClientsState {
  if (state.phase === 'main') return state.isDue ? beginOperation(self, state) : state;
  if (state.phase === 'final') return afterFinal(self, state, client);
  if (!isIdle(state)) return state;
  if (state.phase === 'init') return beginSetup(self, state);
  return state.phase === 'setup' ? beginMain(self, state) : beginRecovery(self, state);
}

function abort(self: Me, state: ClientsState, client: number, { request }: OpenRequest, answer: JsonObject | null) {
  const seconds = (state.phase === 'init' ? INIT_TIMEOUT : timeoutOf(self.config)) / SECOND;
  const said = answer
    ? ({ form: 'answer', answer: summaryOf(answer) } as const)
    : ({ form: 'timeout', seconds } as const);
  self.note('maelstrom.not-ready', { node: nodeOf(state, client), type: request.type, ...said });
  for (const [other, { open }] of state.clients.entries()) if (open) self.clearTimer(`timeout:${other}`);
  return { ...state, phase: 'over' } satisfies ClientsState;
}

/** @param answer null after a timeout */
function complete(self: Me, before: ClientsState, client: number, answer: JsonObject | null): ClientsState {
  const { sent, open } = before.clients[client]!;
  if (!open || before.phase === 'over') return before;
  const { phase, request } = open;
  const workload = workloads[self.config.workload];
  const outcome = outcomeOf(workload, request, answer);
  const worker = workerOf(before, client);
  self.note('maelstrom.complete', {
    form: answer ? 'answer' : 'timeout',
    client: `c${client}`,
    worker,
    node: nodeOf(before, client),
    phase,
    outcome,
    request: summaryOf(request),
    answer: answer && summaryOf(answer),
  });
  const state = { ...before, clients: before.clients.with(client, { sent, open: null, isDone: false }) };
  // Maelstrom looks only at the type of the answer to init.
  const isReady = request.type === 'init' ? answer?.['type'] === 'init_ok' : outcome === 'ok';
  if (phase === 'setup') return isReady ? proceed(self, state, client) : abort(self, state, client, open, answer);
  if (outcome !== 'ok' || !answer || !workload.answered) return proceed(self, state, client);
  const taken = workload.answered(state.generator, { client: worker, phase, request, answer });
  const next = { ...state, generator: taken.state };
  if (!taken.request || (phase === 'final' && self.monotonic >= state.finalsUntil)) return proceed(self, next, client);
  return invoke(self, next, client, 'follow-up', taken.request);
}

export function receiveAtClients(self: Me, state: ClientsState, { src, dest, body }: Message): ClientsState {
  const client = /^c\d+$/.test(dest) ? Number(dest.slice(1)) : -1;
  const open = state.clients[client]?.open;
  if (!open || open.id !== body['in_reply_to']) {
    const form = typeof body['in_reply_to'] === 'number' ? 'late' : 'unaddressed';
    const worker = workerOf(state, client);
    self.note('maelstrom.ignored', { form, client: dest, worker, node: src, answer: summaryOf(body) });
    return state;
  }
  self.clearTimer(`timeout:${client}`);
  return complete(self, state, client, body);
}

export function expireAtClients(self: Me, state: ClientsState, timer: Timer): ClientsState {
  if (timer === 'operation') return beginOperation(self, state);
  if (timer === 'recovery') return beginFinals(self, state);
  if (timer === 'limit') {
    self.clearTimer('operation');
    return isIdle(state) ? beginRecovery(self, state) : { ...state, phase: 'ending' };
  }
  const client = Number(timer.slice(timer.indexOf(':') + 1));
  if (timer.startsWith('timeout')) return complete(self, state, client, null);
  // The first final requests begin within a millisecond, and further ones only after an interval.
  const isFirst = self.monotonic < state.finalsUntil - RECOVERY_TIME + FINAL_INTERVAL;
  return invokeFinal(self, state, client, isFirst);
}

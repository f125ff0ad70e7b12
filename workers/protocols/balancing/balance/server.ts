/** A server: a fixed number of workers with a queue in front of them. */
import { dequeue, emptyQueue, enqueue, queuedJobs, slowdown } from '../../shared/requests/queue.ts';
import type { Self } from '../../../core/model/protocol.ts';
import { appended } from '../../../core/util/list.ts';
import { MILLISECOND, SECOND, type Nanoseconds } from '../../../core/model/time.ts';
import type { NodeId } from '../../../core/model/topology.ts';
import { serverWith } from './copies.ts';
import type { Config, Job, Message, ServerState, Serving, State, Status, Timer } from './state.ts';

type Process = Self<Config, Message, Timer>;

export function startServer(self: Process): State {
  return {
    role: 'server',
    bootedAt: self.now,
    ...abilityOf(self, self.now),
    arrived: 0,
    served: 0,
    refused: 0,
    waiting: emptyQueue(),
    serving: [],
  };
}

function abilityOf(
  self: Process,
  bootedAt: Nanoseconds,
): Pick<ServerState, 'index' | 'workers' | 'speed' | 'discipline' | 'rate' | 'failing'> {
  const { id, config } = self;
  const { workers, discipline } = config;
  const index = config.servers.indexOf(id);
  const speed = config.speeds[index] ?? 1;
  return {
    index,
    workers,
    speed,
    discipline,
    rate: rateOf(self, { workers, speed, bootedAt }),
    failing: config.failing.includes(id),
  };
}

/** The server's current capacity in requests a second, which is lower during warm-up. */
function rateOf(
  self: Process,
  { workers, speed, bootedAt }: Pick<ServerState, 'workers' | 'speed' | 'bootedAt'>,
): number | null {
  const { serviceMean } = self.config;
  return serviceMean === 0
    ? null
    : (workers * speed * SECOND) / (serviceMean * slowdown(self.config, bootedAt, self.now));
}

/** Updates the server's capacity as its warm-up proceeds. */
function warmed(self: Process, state: ServerState): ServerState {
  const rate = rateOf(self, state);
  return rate === state.rate ? state : { ...state, rate };
}

/**
 * Applies changed settings: the remaining work of running jobs is rescaled to the new speed, and the queue is
 * reordered.
 */
export function reconfigureServer(self: Process, state: ServerState): ServerState {
  const ability = abilityOf(self, state.bootedAt);
  const left = state.speed / ability.speed;
  const serving =
    left === 1
      ? state.serving
      : state.serving.map((one) => ({ ...one, until: self.now + Math.round((one.until - self.now) * left) }));
  const waiting =
    ability.discipline === state.discipline
      ? state.waiting
      : queuedJobs(state.waiting, state.discipline).reduce(
          (line, job) => enqueue(line, ability.discipline, job, job.place, job.demand),
          emptyQueue<Job>(),
        );
  return startQueuedJobs(self, { ...state, ...ability, serving, waiting });
}

/** Requests waiting and in service. */
export function requestsAtServer({ waiting, serving }: Pick<ServerState, 'waiting' | 'serving'>): number {
  return waiting.size + serving.length;
}

export function receiveAtServer(self: Process, before: ServerState, from: NodeId, message: Message): ServerState {
  const state = warmed(self, before);
  if (message.kind === 'HealthCheck') return checked(self, state, from, message.number);
  if (message.kind !== 'Request') return state;
  const { client, request, attempt, stream, demand, answer } = message;
  const job: Job = {
    from,
    client,
    request,
    attempt,
    stream,
    demand,
    answer,
    arrivedAt: self.now,
    place: state.arrived + 1,
    check: 0,
  };
  if (state.failing) {
    self.note('balance.error', { node: self.id, server: state.index, client, request });
    respond(self, state, job, 500);
    return state;
  }
  return admitJob(self, state, job);
}

function checked(self: Process, state: ServerState, from: NodeId, number: number): ServerState {
  if (self.config.checksWait) {
    return admitJob(self, state, {
      from,
      client: '',
      request: 0,
      attempt: 0,
      stream: 0,
      demand: 0,
      answer: 0,
      arrivedAt: self.now,
      place: state.arrived + 1,
      check: number,
    });
  }
  self.sendInBackground(from, { kind: 'HealthReply', number, queue: requestsAtServer(state) });
  return state;
}

/** Starts a job, queues it, or refuses it. */
function admitJob(self: Process, state: ServerState, job: Job): ServerState {
  const { queueLimit } = self.config;
  const after = serverWith(state, { arrived: state.arrived + 1 });
  if (after.serving.length < after.workers) return wake(self, startJob(self, after, job));
  const { client, request } = job;
  if (after.waiting.size >= queueLimit) {
    if (job.check === 0) {
      self.note('balance.refuse', { node: self.id, server: state.index, client, request, waiting: after.waiting.size });
      respond(self, after, job, 503);
    }
    return { ...after, refused: after.refused + 1 };
  }
  const waiting = enqueue(after.waiting, after.discipline, job, job.place, job.demand);
  if (job.check === 0) {
    self.note('balance.queue', { node: self.id, server: state.index, client, request, waiting: waiting.size });
  } else self.note('balance.check', { node: self.id, server: state.index, waiting: waiting.size });
  return serverWith(after, { waiting });
}

function startJob(self: Process, state: ServerState, job: Job): ServerState {
  const serving: Serving = { job, startedAt: self.now, until: self.now + serviceTimeOf(self, state, job) };
  const { client, request, check } = job;
  if (check === 0) {
    self.note('balance.serve', {
      node: self.id,
      server: state.index,
      client,
      request,
      waited: (self.now - job.arrivedAt) / MILLISECOND,
      takes: (serving.until - self.now) / MILLISECOND,
      waiting: state.waiting.size,
    });
  } else {
    self.note('balance.checked', {
      node: self.id,
      server: state.index,
      waited: (self.now - job.arrivedAt) / MILLISECOND,
      waiting: state.waiting.size,
    });
  }
  return serverWith(state, { serving: appended(state.serving, serving) });
}

/** A job's service time: its work divided by the server's speed, and longer during warm-up. */
function serviceTimeOf(self: Process, { bootedAt, speed }: ServerState, { demand }: Job): Nanoseconds {
  return Math.round((demand / speed) * slowdown(self.config, bootedAt, self.now));
}

function wake(self: Process, state: ServerState): ServerState {
  const next = state.serving.reduce((earliest, { until }) => Math.min(earliest, until), Infinity);
  if (next === Infinity) self.clearTimer('done');
  else self.setTimer('done', Math.max(0, next - self.now));
  return state;
}

/** Answers the finished requests, and starts the next ones from the queue. */
export function expireAtServer(self: Process, before: ServerState): ServerState {
  const state = warmed(self, before);
  const finished = state.serving.filter(({ until }) => until <= self.now);
  const after = serverWith(state, {
    serving: state.serving.filter(({ until }) => until > self.now),
    served: state.served + finished.length,
  });
  for (const { job, startedAt } of finished) finish(self, after, job, startedAt);
  return startQueuedJobs(self, after);
}

/** Gives queued jobs to idle workers. */
function startQueuedJobs(self: Process, state: ServerState): ServerState {
  let after = state;
  while (after.serving.length < after.workers && after.waiting.size > 0) {
    const { job, rest } = dequeue(after.waiting, after.discipline);
    after = startJob(self, serverWith(after, { waiting: rest }), job);
  }
  return wake(self, after);
}

function finish(self: Process, state: ServerState, job: Job, startedAt: Nanoseconds): void {
  if (job.check > 0) {
    self.sendInBackground(job.from, { kind: 'HealthReply', number: job.check, queue: requestsAtServer(state) });
    return;
  }
  const { client, request } = job;
  self.note('balance.served', {
    node: self.id,
    server: state.index,
    client,
    request,
    waited: (startedAt - job.arrivedAt) / MILLISECOND,
    busy: (self.now - startedAt) / MILLISECOND,
    workers: state.workers,
  });
  respond(self, state, job, 200);
}

function respond(
  self: Process,
  state: ServerState,
  { from, client, request, attempt, stream, answer }: Job,
  status: Status,
): void {
  const bytes = status === 200 ? answer : 0;
  self.send(from, {
    kind: 'Response',
    client,
    request,
    attempt,
    leg: 3,
    stream,
    status,
    server: self.id,
    queue: requestsAtServer(state),
    bytes,
  });
}

/** The handlers of clients, services, caches and databases. */
import { drawKey } from '../../../shared/requests/clients.ts';
import { emptyQueue } from '../../../shared/requests/queue.ts';
import { emptyNumberMap, numberMapGet, numberMapValues } from '../../../../core/util/number-map.ts';
import { MILLISECOND, SECOND } from '../../../../core/model/time.ts';
import type { NodeId } from '../../../../core/model/topology.ts';
import type { Consumed, Drain, PublishReport, StoreResult } from '../../../shared/layers/application.ts';
import type { ConnectionEnded } from '../../../shared/layers/socket.ts';
import { answer, releaseWorker } from './answer.ts';
import { outcomeOf } from '../outcome.ts';
import { loseInstance, probeInstances, receiveReport, startControl } from '../scaling/control-plane.ts';
import { forgetConnection, receiveMembers, unknownPeer, updateUsableInstances } from '../calling/peers.ts';
import { closePools, grantConnection } from '../calling/pools.ts';
import { callEnded, expireLease, finishWork } from './steps.ts';
import { emptyTable, tableGet, tableKeys, tableRemove } from '../../../../core/util/table.ts';
import { startCache } from './prefill.ts';
import { connectAgain, fillPool, hedgeCall, retry, settle } from '../calling/calls.ts';
import { makeRequest, planArrival, startClients, wakeUser } from './clients.ts';
import { beginProbe, receiveCheck } from './health.ts';
import { nextId } from '../ids.ts';
import { admit, createJob, fillWorkers } from './jobs.ts';
import { endPublish, hearOfPublish, takeRetriedMessage } from './messages.ts';
import { emptyOutbox, learnOfRows, pollOutbox, receiveOutboxMessage } from './outbox.ts';
import { accrued, sample, startLoad } from '../load/utilisation.ts';
import {
  WHOLE_POOL,
  type Config,
  type Disk,
  type HttpRequest,
  type HttpResponse,
  type Instance,
  type InstanceState,
  type Message,
  type Phase,
  type Process,
  type Timer,
} from '../state.ts';
import { messageTrace, spanOf } from '../trace.ts';
import { isWatched } from '../roster.ts';

const noSpans: readonly string[] = [];

function roleOf(node: NodeId, { clients, caches, databases, instances }: Config): InstanceState['role'] {
  if (instances.length > 0) return 'control';
  if (clients.includes(node)) return 'clients';
  if (caches.includes(node)) return 'cache';
  return databases.includes(node) ? 'database' : 'service';
}

export function startInstance(self: Process, config: Config, disk: Disk | undefined): InstanceState {
  const isDelayed = self.monotonic > 0 && config.readyAfter > 0 && config.controlPlane !== '';
  const instance: Instance = {
    role: roleOf(self.id, config),
    part: config.part === '' ? self.id : config.part,
    ids: disk?.ids ?? 0,
    begun: disk?.begun ?? 0,
    since: Math.max(config.start, self.monotonic),
    workers: config.workers,
    cores: Array.from({ length: config.cores }, () => 0),
    bootedAt: self.monotonic,
    waiting: emptyQueue(),
    busy: emptyNumberMap(),
    calling: emptyNumberMap(),
    calls: emptyNumberMap(),
    publishing: emptyTable(),
    relaying: emptyTable(),
    outbox: disk?.rows ? { ...emptyOutbox, rows: disk.rows } : emptyOutbox,
    sagas: emptyNumberMap(),
    retrying: 0,
    peers: config.calls.map(() => unknownPeer),
    bucket: { level: config.rateBurst, at: self.monotonic },
    cache: startCache(self),
    load: startLoad(self),
    done: 0,
    failed: 0,
    served: noSpans,
    isStopping: false,
    phase: config.standby.includes(self.id) ? 'standby' : isDelayed ? 'starting' : 'ready',
    isShutDown: false,
    openProbe: config.probe !== '' && self.monotonic > 0 ? 0 : null,
    absent: config.standby,
    pools: emptyTable(),
    held: emptyTable(),
    control: null,
  };
  updateUsableInstances(self, instance);
  if (instance.role === 'control') instance.control = startControl(self, disk);
  else if (instance.role === 'clients') startClients(self, instance);
  else self.setTimer('sample', SECOND, true);
  if (config.outbox) self.setTimer('outbox', 0, true);
  return instance;
}

/** An idle instance that is stopping waits this long, because its consumer may be handing over the next message. */
const EXIT_DELAY = MILLISECOND;

function isIdle({ waiting, busy, calling, calls, relaying }: InstanceState): boolean {
  return waiting.size + busy.size + calling.size + calls.size + relaying.size === 0;
}

/** Handles one event: `change` mutates a copy of the state, and then idle workers take queued jobs. */
export function handled(self: Process, state: InstanceState, change: (instance: Instance) => void): InstanceState {
  // Copied field by field: spreading a state of twenty fields would take longer than most handlers.
  const instance: Instance = {
    role: state.role,
    part: state.part,
    ids: state.ids,
    begun: state.begun,
    since: state.since,
    workers: state.workers,
    cores: state.cores,
    bootedAt: state.bootedAt,
    waiting: state.waiting,
    busy: state.busy,
    calling: state.calling,
    calls: state.calls,
    publishing: state.publishing,
    relaying: state.relaying,
    outbox: state.outbox,
    sagas: state.sagas,
    retrying: state.retrying,
    peers: state.peers,
    bucket: state.bucket,
    cache: state.cache,
    load: accrued(state, self.monotonic),
    done: state.done,
    failed: state.failed,
    served: noSpans,
    isStopping: state.isStopping,
    phase: state.phase,
    isShutDown: state.isShutDown,
    openProbe: state.openProbe,
    absent: state.absent,
    pools: state.pools,
    held: state.held,
    control: state.control,
  };
  change(instance);
  fillWorkers(self, instance);
  if (instance.pools !== state.pools) for (const node of tableKeys(instance.pools)) fillPool(self, instance, node);
  if (instance.isStopping && isIdle(instance)) self.setTimer('exit', EXIT_DELAY);
  return instance;
}

export function receiveAtInstance(self: Process, instance: Instance, from: NodeId, message: Message): void {
  switch (message.kind) {
    case 'Request':
      return requested(self, instance, from, message);
    case 'Response':
      return responded(self, instance, from, message);
    case 'Release':
      if (message.connection === WHOLE_POOL) instance.held = tableRemove(instance.held, from);
      return release(instance, message.connection);
    case 'Probe':
      enterPhase(self, instance, message.phase);
      report(self, instance, from);
      return beginProbe(self, instance);
    case 'Report':
      instance.control &&= receiveReport(self, instance.control, from, message);
      return;
    case 'Members':
      return receiveMembers(self, instance, message);
    case 'Reset':
      return disconnected(self, instance, from);
    case 'HealthCheck':
      return receiveCheck(self, instance, from, message.number);
    case 'OutboxPoll':
    case 'OutboxRows':
    case 'OutboxDelete':
      return receiveOutboxMessage(self, instance, from, message);
    case 'HealthReply':
      return;
  }
}

function enterPhase(self: Process, instance: Instance, phase: Phase): void {
  if (phase === 'ready' && instance.phase !== 'ready') {
    instance.bootedAt = self.monotonic;
    instance.load = { ...startLoad(self), total: instance.load.total };
  }
  if (phase !== 'ready' && isIdle(instance)) closePools(self, instance);
  instance.isShutDown = phase === 'standby' && instance.phase === 'standby';
  instance.phase = phase;
}

function report(self: Process, { load, done, failed, isStopping, openProbe }: Instance, to: NodeId): void {
  self.sendInBackground(to, {
    kind: 'Report',
    busy: Math.round(load.total),
    requests: done + failed,
    isStopping,
    ...(openProbe !== null && { isFailing: true }),
  });
}

function requested(self: Process, instance: Instance, from: NodeId, message: HttpRequest): void {
  const { client, request, attempt, stream, key, outbox } = message;
  const parent = spanOf(client, request);
  const { trace, write, timeout, endpoint = '', pool } = message.context ?? { trace: parent, write: false, timeout: 0 };
  const deadline = self.config.deadlines && timeout > 0 ? self.monotonic + timeout : null;
  const source = { kind: 'call', from, client, request, attempt, stream, isPooled: pool !== undefined } as const;
  const scope = { trace, parent, key, write, deadline };
  const id = nextId(self, instance);
  const job = createJob(self, id, source, outbox ? { ...scope, announcements: outbox } : scope, endpoint);
  const isStarting = instance.phase === 'starting' && self.config.readyAfter > 0;
  if (instance.isShutDown || isStarting) return answer(self, instance, job, 'connection');
  if (instance.role !== 'database' || grantConnection(self, instance, from, message)) return admit(self, instance, job);
  const granted = pool && tableGet(instance.held, from);
  answer(self, instance, job, 'overload', granted ? { granted } : undefined);
}

function responded(self: Process, instance: Instance, from: NodeId, response: HttpResponse): void {
  const { stream, status, connection } = response;
  if (connection !== undefined) self.send(from, { kind: 'Release', connection });
  const call = numberMapGet(instance.calls, stream);
  if (call?.node !== from) return self.note('service.late', { node: self.id });
  const outcome = outcomeOf(status);
  if (outcome === 'ok') learnOfRows(self, instance, call, from);
  callEnded(self, instance, settle(self, instance, stream, outcome, response));
}

/** A connection whose query is still running stays busy. */
function release(instance: Instance, id: number): void {
  if (numberMapGet(instance.busy, id)?.isAnswered) releaseWorker(instance, id);
}

export function expireAtInstance(self: Process, instance: Instance, timer: Timer): void {
  if (timer === 'sample') return sample(self, instance);
  if (timer === 'outbox') return pollOutbox(self, instance);
  if (timer === 'probe') {
    instance.control &&= probeInstances(self, instance.control);
    return;
  }
  if (timer === 'exit') return isIdle(instance) ? self.exit() : undefined;
  if (timer === 'next') {
    instance.since = self.monotonic;
    makeRequest(self, instance);
    return planArrival(self, instance);
  }
  if (timer.startsWith('think')) return wakeUser(self, instance);
  if (timer.startsWith('lease')) return expireLease(self, instance, timer.slice('lease:'.length));
  const id = Number(timer.slice(timer.indexOf(':') + 1));
  if (timer.startsWith('work')) return finishWork(self, instance, id);
  if (timer.startsWith('hedge')) return hedgeCall(self, instance, id);
  if (timer.startsWith('message')) return admit(self, instance, takeRetriedMessage(self, instance, id));
  if (timer.startsWith('publish')) return callEnded(self, instance, endPublish(self, instance, id, 'timeout'));
  if (timer.startsWith('connect')) return connectAgain(self, instance, id);
  if (timer.startsWith('back-off')) return callEnded(self, instance, retry(self, instance, id));
  callEnded(self, instance, settle(self, instance, id, timer.startsWith('refused') ? 'connection' : 'timeout'));
}

export function reconfigureInstance(self: Process, instance: Instance): void {
  instance.workers = self.config.workers;
  const isNew = (node: NodeId): boolean =>
    !instance.absent.includes(node) && !instance.peers.some(({ usable }) => usable.includes(node));
  instance.absent = instance.absent.concat(
    self.roster?.joined.filter((node) => isWatched(self, node) && isNew(node)) ?? [],
  );
  updateUsableInstances(self, instance);
  if (instance.role === 'clients' && !instance.isStopping) planArrival(self, instance);
}

/** A graceful stop: no new requests, and the process exits when those under way are answered. */
export function stopInstance(self: Process, instance: Instance): void {
  instance.isStopping = true;
  self.clearTimer('next');
  if (self.config.controlPlane !== '') report(self, instance, self.config.controlPlane);
  if (self.config.consumes) self.tell(self.config.broker, { kind: 'drain' } satisfies Drain);
}

export function toldAtInstance(
  self: Process,
  instance: Instance,
  layer: string,
  notice: ConnectionEnded | Consumed | PublishReport | StoreResult,
): void {
  switch (notice.kind) {
    case 'ended':
      return disconnected(self, instance, notice.peer);
    case 'message':
      return consume(self, instance, notice);
    case 'numbered':
    case 'published':
      return callEnded(self, instance, hearOfPublish(self, instance, layer, notice));
    case 'result': {
      const outcome = notice.ok ? 'ok' : 'overload';
      if (instance.role === 'database') {
        return callEnded(self, instance, { job: notice.ref, outcome }, notice.primary ?? undefined);
      }
      return callEnded(self, instance, settle(self, instance, notice.ref, outcome));
    }
  }
}

function consume(self: Process, instance: Instance, { origin, number, key }: Consumed): void {
  const trace = messageTrace(origin, number);
  const id = nextId(self, instance);
  const scope = {
    trace,
    parent: spanOf(self.id, id),
    key: self.config.keys > 0 ? drawKey(self, self.config, 'user', id) : key,
    write: true,
    deadline: null,
  };
  admit(self, instance, createJob(self, id, { kind: 'message', origin, number, attempt: 1 }, scope, ''));
}

/** Handles a lost peer: calls to it fail, and the connections that it held are freed. */
function disconnected(self: Process, instance: Instance, peer: NodeId): void {
  instance.control &&= loseInstance(self, instance.control, peer);
  forgetConnection(instance, peer);
  instance.held = tableRemove(instance.held, peer);
  for (const { job } of numberMapValues(instance.busy)) {
    if (job.source.kind === 'call' && job.source.from === peer) release(instance, job.id);
  }
  for (const { id, node, at } of numberMapValues(instance.calls)) {
    if (node === peer && at !== null && numberMapGet(instance.calls, id)) {
      callEnded(self, instance, settle(self, instance, id, 'connection'));
    }
  }
}

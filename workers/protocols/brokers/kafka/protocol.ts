/**
 * Kafka: a topic is split into partitions, and each partition is a log that its leader appends to and its followers
 * fetch. Producers write batches; the consumers of a group share the partitions and commit their offsets. The
 * controller is the node that leads Raft, which runs as a separate process.
 *
 * Reading order:
 * 1. `messages.ts`, `state.ts`, `log.ts`: requests and responses, state, and the log of a partition.
 * 2. `clients/producer.ts`, `broker/producing.ts`: a record's way into a partition.
 * 3. `broker/fetching.ts`, `broker/replicating.ts`, `clients/consumer.ts`: its way out, to followers and consumers.
 * 4. `clients/polling.ts`, `clients/membership.ts`, `broker/coordinator.ts`, `broker/consumer-protocol.ts`,
 *    `broker/offsets.ts`: consumer groups.
 * 5. `metadata.ts`, `broker/controller.ts`: who leads each partition.
 * 6. `clients/transacting.ts`, `broker/transactions.ts`: transactions.
 */
import { reportNumber } from '../publish-results.ts';
import type { Json } from '../../../core/util/json.ts';
import type { Protocol } from '../../../core/model/protocol.ts';
import type { BrokerCall } from '../../shared/layers/application.ts';
import type { ConnectionEnded, SocketWritable } from '../../shared/layers/socket.ts';
import { FRAME_CHECK, TCP_HEADERS } from '../../shared/packets/header-sizes.ts';
import { expireAtBroker, readOn, receiveAtBroker, startBroker, toldAtBroker } from './broker/broker.ts';
import { stopBroker } from './broker/stopping.ts';
import {
  answeredBy,
  askForMetadata,
  connected,
  disconnected,
  isAsking,
  isReconnection,
  learn,
  OUTPUT_TIMER,
  overdue,
  RECONNECT_TIMER,
  refresh,
  watchTimeouts,
} from './clients/client.ts';
import { commitFailed, noteCommitted } from './clients/committing.ts';
import { beginAt, fetchedFrom, fetchMore, newConsumer, seek, withConsumer } from './clients/consumer.ts';
import { connectionOf, endpointOf } from './connections.ts';
import {
  assignedByHeartbeat,
  beginClosing,
  found,
  heartbeat,
  joined,
  offsetsKnown,
  refused,
  refusedAs,
  renewSession,
  sessionExpired,
  synced,
  tooSlow,
} from './clients/membership.ts';
import { handledByApplication, proceed, workedOn } from './clients/polling.ts';
import { beginProducing, produceNext, publish, publishTo } from './clients/producer.ts';
import { handleProduceResponse, sendReadyBatches, failUnansweredBatches } from './clients/sender.ts';
import { repartition } from './clients/accumulator.ts';
import { asProducer, isTransactional, newProducer, withProducer } from './clients/producer-state.ts';
import { foundForTransactions, interrupted, transact, transacted } from './clients/transacting.ts';
import { settlingOf } from './settling.ts';
import { sizeOf } from './size.ts';
import type { Message } from './messages.ts';
import type { BrokerDisk, ClientState, Config, Pending, Process, Request, State } from './state.ts';

const unconnected = { leaders: null, unchanged: { responses: 0, until: 0 }, lines: [], pending: [], silent: [] };

function startClient(self: Process, { producers, consumers }: Config, disk: Json | undefined): ClientState {
  const consumes = consumers.includes(self.id) ? newConsumer : null;
  const writes = consumes !== null && self.config.output !== '';
  const produces =
    writes || producers.includes(self.id) ? { ...newProducer, sent: typeof disk === 'number' ? disk : 0 } : null;
  const state: ClientState = {
    role: consumes ? 'consumer' : 'producer',
    other: writes ? unconnected : null,
    ...unconnected,
    stopping: false,
    produces,
    consumes,
  };
  const known = refresh(self, state);
  return proceed(self, producers.includes(self.id) ? beginProducing(self, known) : known);
}

/** Whether a late response loses the race with its timeout, as after a freeze. A consumer decides that at random. */
const timesOutFirst = (self: Process, { role }: ClientState, { until }: Pending): boolean =>
  role === 'consumer' && until <= self.monotonic && self.random(2) === 0;

function receiveAtClient(self: Process, before: ClientState, message: Message): ClientState {
  if (before.other?.pending.some(({ id }) => id === message.id) && before.role === 'consumer') {
    return asProducer(before, (producing) => receiveAtClient(self, producing, message));
  }
  const [state, asked] = answeredBy(before, message.id);
  if (!asked) return before;
  if (asked.connects) return receiveAtClient(self, connected(self, before, asked.to), message);
  if (timesOutFirst(self, state, asked)) return recoverFromDisconnect(self, before, overdue(self, before));
  if (state.produces) watchTimeouts(self, state);
  const { request } = asked;
  switch (message.kind) {
    case 'MetadataResponse': {
      const known = isReconnection(self, before, asked.to) ? state : learn(self, state, message.leaders);
      const isOfProducer = known.role === 'producer' || !known.other;
      const producing =
        known.produces && isOfProducer ? sendReadyBatches(self, repartition(self, state, known)) : known;
      return producing.role === 'consumer' ? fetchMore(self, producing) : producing;
    }
    case 'InitProducerIdResponse':
      if (message.error !== 'NONE') return transacted(self, state, request, message.error);
      return sendReadyBatches(self, withProducer(state, { producer: message.producer, epoch: message.epoch }));
    case 'ProduceResponse':
      return handleProduceResponse(self, state, asked, message);
    case 'FetchResponse':
      return request.kind === 'Fetch' ? fetchedFrom(self, state, asked.to, request, message) : state;
    case 'ListOffsetsResponse':
      return message.offsets.some(({ error }) => error !== 'NONE')
        ? refresh(self, state)
        : beginAt(self, state, message.offsets, 'reset');
    case 'FindCoordinatorResponse':
      return message.of === 'group'
        ? found(self, state, message.node)
        : foundForTransactions(self, state, message.node);
    case 'AddPartitionsToTxnResponse':
    case 'TxnOffsetCommitResponse':
    case 'EndTxnResponse':
      return transacted(self, state, request, message.error);
    case 'JoinGroupResponse':
      return joined(self, state, asked.to, message);
    case 'SyncGroupResponse':
      return synced(self, state, message);
    case 'OffsetFetchResponse':
      return offsetsKnown(self, state, message);
    case 'HeartbeatResponse':
      renewSession(self);
      return refusedAs(self, state, request, message.error);
    case 'ConsumerGroupHeartbeatResponse':
      return assignedByHeartbeat(self, state, message);
    case 'OffsetCommitResponse':
      return message.error === 'NONE' && request.kind === 'OffsetCommit'
        ? noteCommitted(self, state, request)
        : refusedAs(self, commitFailed(state), request, message.error);
    default:
      return state;
  }
}

/** Fails the requests of connections that closed between `before` and `rest`, and seeks leaders and coordinator. */
function recoverFromDisconnect(self: Process, before: ClientState, rest: ClientState): ClientState {
  const lost = before.pending.filter((each) => !rest.pending.includes(each));
  let state = refresh(self, rest);
  if (state.role === 'producer' && isTransactional(self)) state = interrupted(self, state, lost);
  if (state.produces) {
    state = failUnansweredBatches(
      self,
      state,
      lost.filter(({ request }) => request.kind === 'Produce').map(({ id }) => id),
    );
  }
  if (!state.consumes || state.role === 'producer') return state;
  const { coordinator } = state.consumes;
  const isCutOff = before.lines.some((line) => line.to === coordinator && !rest.lines.includes(line));
  if (isCutOff || lost.some(({ request }) => request.kind === 'FindCoordinator')) {
    state = refused(self, state, 'NOT_COORDINATOR');
  }
  return fetchMore(self, state);
}

function toldAtClient(self: Process, state: ClientState, notice: ConnectionEnded | SocketWritable): ClientState {
  if (state.other?.lines.some(({ connection }) => connection === notice.connection) && state.role === 'consumer') {
    return asProducer(state, (producing) => toldAtClient(self, producing, notice));
  }
  const to = endpointOf(state.lines, notice);
  if (to === null) return state;
  return notice.kind === 'room'
    ? connected(self, state, to)
    : recoverFromDisconnect(self, state, disconnected(self, state, to));
}

function toldByApplication(self: Process, state: ClientState, call: BrokerCall): ClientState {
  reportNumber(self, call, (state.produces?.sent ?? 0) + 1);
  if (call.kind === 'drain') return beginClosing(self, state);
  if (call.kind === 'publish') return state.produces ? publishTo(self, state, call.to, call.key) : state;
  return handledByApplication(self, state, call);
}

/** Runs after every input of a client. */
function goOn(self: Process, before: ClientState): ClientState {
  const state = asProducer(proceed(self, before), (producing) => transact(self, producing));
  if (state.stopping && isClosed(state)) self.exit();
  return state;
}

/** On SIGTERM a program publishes no more, finishes its batch, and calls `close` on its producer and consumer. */
function stopClient(self: Process, before: ClientState): ClientState {
  self.clearTimer('next');
  const state = beginClosing(self, { ...before, stopping: true });
  return goOn(self, state.produces ? sendReadyBatches(self, state) : state);
}

function isClosed(state: ClientState): boolean {
  const { produces, consumes } = state;
  const hasLeft = !consumes || (consumes.phase === 'left' && !isAsking(state, 'OffsetCommit', 'LeaveGroup'));
  return hasLeft && (!produces || produces.queue.length === 0);
}

function expireAtClient(self: Process, state: ClientState, timer: string): ClientState {
  if (timer.endsWith(OUTPUT_TIMER)) {
    return asProducer(state, (producing) => expireAtClient(self, producing, timer.slice(0, -OUTPUT_TIMER.length)));
  }
  switch (timer) {
    case 'next':
      return produceNext(self, state);
    case 'linger':
    case 'delivery':
      return sendReadyBatches(self, state);
    case 'handled':
      return workedOn(self, state);
    case 'poll':
      return tooSlow(self, state);
    case 'heartbeat':
      return heartbeat(self, state);
    case 'session':
      return sessionExpired(self, state);
    case 'close':
      // A member that has to join again waits for no commit.
      return withConsumer(state, { rejoins: true });
    case 'commit':
    case 'join':
    case 'transact':
      return state;
    case 'patience': {
      const rest = overdue(self, state);
      return rest === state ? state : recoverFromDisconnect(self, state, rest);
    }
    case 'refresh':
      return refresh(self, state);
    default:
      return askForMetadata(self, state, timer.slice(RECONNECT_TIMER.length));
  }
}

function requestAtClient(self: Process, state: ClientState, request: Request): ClientState {
  if (request.kind === 'send') return state.produces ? publish(self, state, request.key ?? '') : state;
  if (request.kind === 'delete') return state.produces ? publish(self, state, request.key, null) : state;
  if (!state.consumes) return state;
  return request.kind === 'seek' ? seek(self, state, request.offset) : beginClosing(self, state);
}

/** A topic in partitions, kept by brokers, and the programs that write and read it. */
export const kafka: Protocol<Config, State, Message, string, Request> = {
  name: 'kafka',
  behaviour: 12,
  header: TCP_HEADERS - FRAME_CHECK,
  settling: settlingOf,
  size: sizeOf,
  start: (self, config, disk) =>
    config.brokers.includes(self.id) || config.controllers.includes(self.id)
      ? startBroker(self, config, disk as BrokerDisk | undefined)
      : startClient(self, config, disk),
  receive: (self, state, from, message) =>
    state.role === 'broker'
      ? readOn(self, receiveAtBroker(self, state, from, message))
      : goOn(self, receiveAtClient(self, state, message)),
  expire: (self, state, timer) =>
    state.role === 'broker'
      ? readOn(self, expireAtBroker(self, state, timer))
      : goOn(self, expireAtClient(self, state, timer)),
  request: (self, state, request) =>
    state.role === 'broker' ? state : goOn(self, requestAtClient(self, state, request)),
  stop: (self, state) => (state.role === 'broker' ? stopBroker(self, state) : stopClient(self, state)),
  afterDiskLoss: (disk) => (typeof disk === 'number' ? disk : undefined),
  connection: connectionOf,
  told(self, state, layer, data) {
    if (state.role === 'broker') return readOn(self, toldAtBroker(self, state, layer, data));
    if (layer === self.config.application) return goOn(self, toldByApplication(self, state, data as BrokerCall));
    return layer === 'tcp' ? goOn(self, toldAtClient(self, state, data as ConnectionEnded)) : state;
  },
};

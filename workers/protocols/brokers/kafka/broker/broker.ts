/** A broker: it leads some partitions and follows others. */
import type { Json } from '../../../../core/util/json.ts';
import { emptyTable, tableDifferences, tableGet, tableSet } from '../../../../core/util/table.ts';
import { MILLISECOND } from '../../../../core/model/time.ts';
import type { NodeId } from '../../../../core/model/topology.ts';
import type { LogNotification } from '../../../shared/layers/replicated-log.ts';
import type { ConnectionEnded } from '../../../shared/layers/socket.ts';
import { clean } from './cleaning.ts';
import { dropSilent, endWaiting, expelAgain, heartbeat, join, leave, resign, sync } from './coordinator.ts';
import {
  answeredByRaft,
  balanceLeaders,
  beat,
  createTopic,
  decide,
  fenceSilent,
  hear,
  isMetadataRecord,
  reconnect,
} from './controller.ts';
import { answerFetches, giveRecords, heardOf } from './fetching.ts';
import { connectionOf, endpointOf, listen } from '../connections.ts';
import { applyRecord, firstMetadata, hasTopic, isRegistered, leads, partitionsIn } from '../metadata.ts';
import { coordinatorPartition, isInternal, isOf, OFFSETS, TRANSACTIONS } from '../topics.ts';
import { consumerGroupHeartbeat } from './consumer-protocol.ts';
import { commitOffsets, fetchOffsets, load } from './offsets.ts';
import { produce, progressed, refuseEarly, settle, waitOn } from './producing.ts';
import { emptyReplica, lastStable } from './replica.ts';
import {
  abortLate,
  addPartitions,
  endTransaction,
  initTransactions,
  LATE,
  loadTransactions,
  marked,
  nextProducerId,
  writeMarkers,
} from './transactions.ts';
import { exitIfSucceeded, goOnStopping } from './stopping.ts';
import { follow, replicate, updateIsr } from './replicating.ts';
import type { RequestBody, LeaderOf, Message } from '../messages.ts';
import type { BrokerDisk, BrokerState, Config, MetadataRecord, Partition, Process, Replica } from '../state.ts';

/** The range of incarnation ids, which tell a broker's restarts apart. */
const INCARNATIONS = 1_000_000_000;

export function startBroker(self: Process, config: Config, disk: BrokerDisk | undefined): BrokerState {
  const metadata = firstMetadata(config);
  const isFirst = disk === undefined && self.monotonic === 0;
  const incarnation = isFirst ? 0 : 1 + self.random(INCARNATIONS);
  const replicas = disk?.replicas ?? emptyTable<Replica>();
  const state: BrokerState = {
    role: 'broker',
    id: self.id,
    incarnation,
    metadata,
    controller: null,
    replicas,
    produces: [],
    unread: [],
    fetches: [],
    fetchers: [],
    lines: [],
    groups: emptyTable(),
    offsets: emptyTable(),
    producers: 0,
    transactions: emptyTable(),
    sessions: [],
    activeSince: 0,
    stopping: 'no',
    proposed: 0,
  };
  self.persist({ incarnation, replicas });
  listen(self);
  self.setTimer('beat', 0, true);
  self.setTimer('lag', (config['replica.lag.time.max.ms'] * MILLISECOND) / 2, true);
  self.setTimer('retention', config['log.retention.check.interval.ms'] * MILLISECOND, true);
  self.setTimer('compact', config['log.cleaner.backoff.ms'] * MILLISECOND, true);
  self.setTimer('transactions', LATE, true);
  return follow(self, settled(self, { ...state, metadata: { ...metadata, partitions: emptyTable() } }, metadata));
}

/** Applies new metadata: the broker becomes the leader or a follower of each of its partitions. */
function settled(self: Process, state: BrokerState, metadata: BrokerState['metadata']): BrokerState {
  let { replicas } = state;
  const led: string[] = [];
  const resigned: string[] = [];
  tableDifferences(state.metadata.partitions, metadata.partitions, (partition, was, is) => {
    if (!is?.replicas.includes(self.id)) return;
    const replica = tableGet(replicas, partition) ?? emptyReplica;
    if (is.leader === self.id) led.push(partition);
    else if (was?.leader === self.id && isOf(OFFSETS, partition)) resigned.push(partition);
    replicas = tableSet(
      replicas,
      partition,
      is.leader === self.id && is.epoch !== was?.epoch ? asLeader(self, replica, is) : { ...replica, asked: null },
    );
  });
  // A restarted broker replays old metadata records, and leads nothing until it is registered.
  if (!isRegistered({ ...state, metadata })) return { ...state, metadata, replicas };
  const taken = led.filter(
    (partition) => isInternal(partition) && tableGet(state.metadata.partitions, partition)?.leader !== self.id,
  );
  const after = taken.reduce(
    (before, partition) => (isOf(OFFSETS, partition) ? load : loadTransactions)(self, before, partition),
    resigned.reduce((before, partition) => resign(self, before, partition), { ...state, metadata, replicas }),
  );
  return led.length > 0 ? progressed(self, after, led) : answerFetches(self, settle(self, after));
}

/** A new leader learns its followers' log ends only from their fetches. */
function asLeader(self: Process, replica: Replica, { replicas }: Partition): Replica {
  const now = self.monotonic;
  const followers = replicas
    .filter((node) => node !== self.id)
    .map((node) => ({ node, end: 0, askedAt: -1, endThen: Number.MAX_SAFE_INTEGER, caughtUpAt: now }));
  return { ...replica, followers, epochStart: replica.log.end, asked: null };
}

export function receiveAtBroker(self: Process, state: BrokerState, from: NodeId, message: Message): BrokerState {
  switch (message.kind) {
    case 'BrokerRegistration':
    case 'BrokerHeartbeat':
    case 'AlterPartition':
    case 'CreateTopics':
      return hear(self, state, from, message);
    case 'FetchResponse':
      return replicate(self, state, from, message.id, message);
    default:
      if (isRegistered(state)) return serve(self, state, from, message);
      if (!message.kind.endsWith('Response')) refuseEarly(self, from, message);
      return state;
  }
}

/** Whether a write or group request must wait until its connection's last write is answered (`SocketServer`). */
function isBlocked({ produces }: BrokerState, from: NodeId, request: Message): boolean {
  if (request.kind !== 'Produce' && !('group' in request)) return false;
  return produces.some((each) => each.from === from && connectionOf(each) === connectionOf(request));
}

/** Serves the waiting requests that are no longer blocked. Runs after every input of a broker. */
export function readOn(self: Process, state: BrokerState): BrokerState {
  const next = state.unread.find(({ from, request }) => !isBlocked(state, from, request));
  if (!next) return state;
  const unread = state.unread.filter((each) => each !== next);
  return readOn(self, serve(self, { ...state, unread }, next.from, next.request));
}

function serve(self: Process, state: BrokerState, from: NodeId, message: Message): BrokerState {
  if (isBlocked(state, from, message)) return { ...state, unread: [...state.unread, { from, request: message }] };
  const { id } = message;
  switch (message.kind) {
    case 'Metadata':
      return giveMetadata(self, state, from, id, message.topics);
    case 'Produce':
      return produce(self, state, from, message);
    case 'Fetch':
      return fetchHere(self, state, from, id, message);
    case 'ListOffsets':
      return listOffsets(self, state, from, id, message);
    case 'FindCoordinator':
      return findCoordinator(self, state, from, id, message);
    case 'JoinGroup':
      return join(self, state, from, id, message);
    case 'SyncGroup':
      return sync(self, state, from, id, message);
    case 'Heartbeat':
      return heartbeat(self, state, from, id, message);
    case 'ConsumerGroupHeartbeat':
      return consumerGroupHeartbeat(self, state, from, id, message);
    case 'LeaveGroup':
      return leave(self, state, from, id, message);
    case 'OffsetCommit':
    case 'TxnOffsetCommit':
      return commitOffsets(self, state, from, id, message);
    case 'OffsetFetch':
      return fetchOffsets(self, state, from, id, message);
    case 'InitProducerId':
      return message.transactional === ''
        ? giveProducerId(self, state, from, id)
        : initTransactions(self, state, from, id, message);
    case 'AddPartitionsToTxn':
      return addPartitions(self, state, from, id, message);
    case 'EndTxn':
      return endTransaction(self, state, from, id, message);
    case 'WriteTxnMarkers':
      return writeMarkers(self, state, from, id, message);
    case 'WriteTxnMarkersResponse':
      return marked(self, state, message);
    default:
      return state;
  }
}

function giveMetadata(
  self: Process,
  state: BrokerState,
  from: NodeId,
  id: number,
  topics: readonly string[],
): BrokerState {
  const brokers = state.metadata.brokers.length;
  const leaders = leadersIn(state, topics);
  self.sendInBackground(from, { kind: 'MetadataResponse', id, brokers, leaders });
  if (!self.config['auto.create.topics.enable']) return state;
  const missing = topics.filter((topic) => !hasTopic(state.metadata, topic));
  return missing.reduce((before, topic) => createTopic(self, before, topic), state);
}

function leadersIn({ metadata }: BrokerState, topics: readonly string[]): readonly LeaderOf[] {
  return partitionsIn(metadata, topics).map((partition) => {
    const { leader, epoch, replicas, isr } = tableGet(metadata.partitions, partition)!;
    return { partition, leader, epoch, replicas: replicas.length, inSync: isr.length };
  });
}

function fetchHere(
  self: Process,
  state: BrokerState,
  from: NodeId,
  id: number,
  request: Extract<RequestBody, { kind: 'Fetch' }>,
): BrokerState {
  const { replica, partitions } = request;
  if (replica === null) return giveRecords(self, state, from, id, request);
  const heard = heardOf(self, state, replica, partitions);
  const names = partitions.map(({ partition }) => partition);
  const advanced = updateIsr(self, progressed(self, heard, names), replica);
  return giveRecords(self, advanced, from, id, request);
}

function listOffsets(
  self: Process,
  state: BrokerState,
  from: NodeId,
  id: number,
  { at, committed, partitions }: Extract<RequestBody, { kind: 'ListOffsets' }>,
): BrokerState {
  const offsets = partitions.map((partition) => {
    const replica = tableGet(state.replicas, partition) ?? emptyReplica;
    const latest = committed ? lastStable(replica) : replica.highWatermark;
    return {
      partition,
      offset: at === 'earliest' ? replica.log.start : latest,
      error: leads(state, partition) ? ('NONE' as const) : ('NOT_LEADER_OR_FOLLOWER' as const),
    };
  });
  self.sendInBackground(from, { kind: 'ListOffsetsResponse', id, offsets });
  return state;
}

function findCoordinator(
  self: Process,
  state: BrokerState,
  from: NodeId,
  id: number,
  { key, of }: Extract<RequestBody, { kind: 'FindCoordinator' }>,
): BrokerState {
  const node = tableGet(state.metadata.partitions, coordinatorPartition(of, key, self.config))?.leader ?? null;
  self.sendInBackground(from, {
    kind: 'FindCoordinatorResponse',
    id,
    error: node === null ? 'NOT_COORDINATOR' : 'NONE',
    node,
    of,
  });
  return of === 'transaction' && !hasTopic(state.metadata, TRANSACTIONS)
    ? createTopic(self, state, TRANSACTIONS)
    : state;
}

function giveProducerId(self: Process, state: BrokerState, from: NodeId, id: number): BrokerState {
  self.send(from, {
    kind: 'InitProducerIdResponse',
    id,
    error: 'NONE',
    producer: nextProducerId(self, state),
    epoch: 0,
  });
  return { ...state, producers: state.producers + 1 };
}

export function expireAtBroker(self: Process, state: BrokerState, timer: string): BrokerState {
  switch (timer) {
    case 'beat':
      return goOnStopping(self, follow(self, beat(self, state)));
    case 'fence':
      return fenceSilent(self, state);
    case 'balance':
      return balanceLeaders(self, state);
    case 'exit':
      self.exit();
      return state;
    case 'follow':
      return follow(self, state);
    case 'lag':
      self.setTimer('lag', (self.config['replica.lag.time.max.ms'] * MILLISECOND) / 2, true);
      return updateIsr(self, state, null);
    case 'patience':
      return waitOn(self, settle(self, state));
    case 'transactions':
      return abortLate(self, state);
    case 'retention':
    case 'compact':
      return clean(self, state, timer);
    default:
      return expireFor(self, state, timer);
  }
}

/** A wait has timed out: for records, for the members of a group, or for a member's heartbeat. */
function expireFor(self: Process, state: BrokerState, timer: string): BrokerState {
  const colon = timer.indexOf(':');
  const whom = timer.slice(colon + 1);
  switch (timer.slice(0, colon)) {
    case 'session':
      return dropSilent(self, state, whom);
    case 'expel':
      return expelAgain(self, state, whom);
    case 'rebalance':
      return endWaiting(self, state, whom);
    default:
      return answerFetches(self, state);
  }
}

/** A leader that cannot be reached is asked again a little later (`replica.fetch.backoff.ms`). */
const BACKOFF = 1_000 * MILLISECOND;

function hungUp(self: Process, state: BrokerState, notice: ConnectionEnded): BrokerState {
  const lost = endpointOf(state.lines, notice);
  // A broker notices a closed connection only when its second answer fails, so it reads one more request.
  const dropped = state.unread.filter(({ request }) => connectionOf(request) === notice.connection).slice(1);
  const unread = state.unread.filter((each) => !dropped.includes(each));
  if (lost === null) return { ...state, unread };
  self.setTimer('follow', BACKOFF, true);
  return {
    ...state,
    lines: state.lines.filter(({ to }) => to !== lost),
    fetchers: state.fetchers.map((fetcher) =>
      fetcher.leader === lost ? { ...fetcher, until: self.monotonic } : fetcher,
    ),
  };
}

/** Handles a notification from Raft: a committed metadata record, or the current leader. */
function heardOfRaft(self: Process, state: BrokerState, told: LogNotification): BrokerState {
  if (told.kind !== 'apply') return answeredByRaft(self, state, told);
  return isMetadataRecord(told.data) ? applied(self, state, told.data) : state;
}

function applied(self: Process, state: BrokerState, record: MetadataRecord): BrokerState {
  const metadata = applyRecord(state.metadata, record);
  if (isRegistered(state)) say(self, state, metadata, record.kind === 'partition' && record.unclean);
  if (record.kind === 'register' && record.incarnation === state.incarnation) self.setTimer('beat', 0, true);
  const after = settled(self, { ...state, proposed: Math.max(0, state.proposed - 1) }, metadata);
  const isFenced = record.kind === 'fence' && record.node === self.id && record.incarnation === state.incarnation;
  return decide(self, follow(self, isFenced ? reconnect(self, after) : after));
}

/** Notes changes of the metadata. All brokers apply them, so only the broker concerned writes the note. */
function say(
  self: Process,
  { metadata: was, replicas }: BrokerState,
  metadata: BrokerState['metadata'],
  isUnclean: boolean,
): void {
  tableDifferences(was.partitions, metadata.partitions, (partition, before, is) => {
    if (is?.leader !== self.id || !before || is.epoch === before.epoch) return;
    self.note('kafka.lead', {
      node: self.id,
      partition,
      was: before.leader,
      epoch: is.epoch,
      inSync: is.isr.length,
      end: (tableGet(replicas, partition) ?? emptyReplica).log.end,
      ...(isUnclean && { form: 'unclean' }),
    });
  });
}

/** Handles a notification from another process on this node. */
export function toldAtBroker(self: Process, state: BrokerState, layer: string, data: Json): BrokerState {
  if (typeof data !== 'object' || data === null || !('kind' in data)) return state;
  if (layer === 'tcp') return hungUp(self, state, data as ConnectionEnded);
  return layer === 'raft' ? exitIfSucceeded(self, heardOfRaft(self, state, data as LogNotification)) : state;
}

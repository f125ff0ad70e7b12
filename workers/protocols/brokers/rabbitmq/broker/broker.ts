/** A broker's start and stop, its dispatch of inputs to handlers, and its disk writes. */
import { SECOND } from '../../../../core/model/time.ts';
import type { NodeId } from '../../../../core/model/topology.ts';
import { emptyTable, tableFrom, tableGet, tableKeys, tableSet, tableValues } from '../../../../core/util/table.ts';
import type { LeaderChange, LogNotification } from '../../../shared/layers/replicated-log.ts';
import { definitionsOf, usualVhost, type QueueRules } from '../definitions/definitions.ts';
import { isClusterFrame, startHeartbeats } from '../handshake.ts';
import type { BrokerDisk, BrokerState, Channel, Frame, Message, Process, Queue, Sent, Timer } from '../state.ts';
import { discard, endChannel, say, withChannel, type Turn } from './channels.ts';
import { hearPeer, hearRaft, joinCluster, losePeer, tick } from './cluster.ts';
import { confirmSynced, inTurn } from './dispatch.ts';
import { measureMemory, read, watchMemory } from './memory-alarm.ts';
import { isReplicated, livesOn, rulesOf } from './placement.ts';
import { emptyQueue, expiryOf, recovered } from './queue.ts';
import { deleteIfUnused, renew, UNUSED } from './queue-expiry.ts';
import { LOG, resend } from './quorum-queues.ts';
import { beat, closeIfOverdue, listen, watchDeliveries } from './timeouts.ts';

/** The longest time that a stopping broker waits for its last commands, and for a new leader. */
const HANDOVER_TIME = 2 * SECOND;

/** A queue as recovered after a restart. A quorum queue keeps every message, even a transient one. */
export function queueOnDisk(disk: BrokerDisk | undefined, { name, quorum, durable }: QueueRules): Queue {
  const queue = disk && durable ? tableGet(disk.queues, name) : undefined;
  if (!queue) return emptyQueue(name);
  return quorum ? queue : recovered(queue, disk!.isClean);
}

/** The definitions are loaded at every start, as with `load_definitions`. */
export function startBroker(self: Process, disk: BrokerDisk | undefined, isRestart: boolean): BrokerState {
  const file = definitionsOf(self.config);
  const declared = (disk?.rules ?? []).filter(
    ({ name, durable }) => durable && !file.queues.some((rules) => rules.name === name),
  );
  const definitions = { ...file, queues: [...file.queues, ...declared] };
  const own = definitions.queues.filter((rules) => livesOn(self.id, rules)).sort((a, b) => (a.name < b.name ? -1 : 1));
  const queues = own.map((rules) => queueOnDisk(disk, rules));
  const state: BrokerState = {
    role: 'broker',
    definitions,
    queues: tableFrom(
      own.map(({ name }) => name),
      queues,
    ),
    channels: emptyTable(),
    unsynced: [],
    expiry: null,
    memory: { alarm: false, due: false },
    peers: emptyTable(),
    leader: null,
    leads: false,
    progress: disk?.progress ?? { applied: 0, expected: emptyTable() },
    epoch: self.monotonic,
    submitted: 0,
    pending: emptyTable(),
    isStopping: false,
  };
  if (disk) {
    const messages = queues.reduce((sum, { ready, held }) => sum + ready.size + held.size, 0);
    self.note('rabbitmq.recover', { node: self.id, messages });
    persist(self, state, false, true);
  }
  self.tell('tcp', { kind: 'listen' });
  startHeartbeats(self);
  watchDeliveries(self, state);
  for (const rules of own) renew(self, rules);
  return handle(self, state, (turn) => {
    if (isRestart) forgetOwnChannels(turn, state);
    return joinCluster(self, state);
  });
}

/** Quorum queues outlive the node's channels, and have to be told that these are gone. */
function forgetOwnChannels({ self, commands }: Turn, { definitions }: BrokerState): void {
  for (const { name, quorum } of definitions.queues) {
    if (quorum) commands.push({ kind: 'node-down', queue: name, node: self.id });
  }
}

/** A graceful stop closes all connections, hands the quorum queues to another leader, and flushes the disk. */
export function stopBroker(self: Process, before: BrokerState): BrokerState {
  const text = "CONNECTION_FORCED - broker forced connection closure with reason 'shutdown'";
  self.note('rabbitmq.stop', { node: self.id, connections: before.channels.size });
  self.setTimer('exit', HANDOVER_TIME);
  return handle(self, before, (turn) => {
    const synced = confirmSynced(turn, { ...before, isStopping: true });
    const close = (_turn: Turn, state: BrokerState, key: string): BrokerState =>
      endChannel(turn, say(self, state, key, { kind: 'Close', code: 320, text }), key);
    // The consumers go first, so that no requeued message is delivered to another one that is about to be closed.
    for (const key of tableKeys(synced.channels)) {
      const from = { node: self.id, channel: key };
      for (const { queue } of tableGet(synced.channels, key)!.subscriptions) {
        turn.commands.push({ kind: 'cancel', queue, from });
      }
    }
    const successor = tableKeys(synced.peers).find((node) => tableGet(synced.peers, node)!.isUp);
    if (synced.leads && successor !== undefined) self.tell(LOG, { kind: 'transfer', to: successor });
    return forEachChannel(turn, synced, close);
  });
}

function exit(self: Process, state: BrokerState): BrokerState {
  persist(self, state, true, true);
  self.exit();
  return state;
}

const keyOf = (peer: NodeId, connection: number): string => `${peer} ${connection}`;

function newChannel({ definitions }: BrokerState, peer: NodeId, connection: number): Channel {
  return {
    peer,
    connection,
    vhost: usualVhost(definitions),
    published: 0,
    delivered: 0,
    unconfirmed: emptyTable(),
    unacknowledged: emptyTable(),
    subscriptions: [],
    used: [],
    unread: null,
    said: false,
    heard: true,
    missed: 0,
  };
}

function hearProgram(turn: Turn, state: BrokerState, from: NodeId, { connection, ...frame }: Sent<Frame>): BrokerState {
  const key = keyOf(from, connection);
  const known = tableGet(state.channels, key);
  if (known) return read(turn, known.heard ? state : withChannel(state, key, { heard: true, missed: 0 }), key, frame);
  if (frame.kind === 'Handshake' && frame.step === 0 && !state.isStopping) {
    const channels = tableSet(state.channels, key, newChannel(state, from, connection));
    return read(turn, { ...state, channels }, key, frame);
  }
  discard(turn.self, frame);
  return state;
}

export function receiveAtBroker(self: Process, state: BrokerState, from: NodeId, message: Message): BrokerState {
  return handle(self, state, (turn) =>
    isClusterFrame(message) ? hearPeer(turn, state, from, message) : hearProgram(turn, state, from, message),
  );
}

export function heardOfRaft(self: Process, state: BrokerState, told: LogNotification | LeaderChange): BrokerState {
  return handle(self, state, (turn) => hearRaft(turn, state, told));
}

export function connectionEnded(self: Process, state: BrokerState, node: NodeId, connection: number): BrokerState {
  const peer = tableGet(state.peers, node);
  const isPeers = peer?.outgoing === connection || peer?.incoming === connection;
  return handle(self, state, (turn) =>
    isPeers ? losePeer(turn, state, node) : endChannel(turn, state, keyOf(node, connection)),
  );
}

/** The queues whose TTLs and limits this node enforces. For a replicated queue only the leader does, while idle. */
function watchedQueues(self: Process, state: BrokerState): readonly Queue[] {
  const queues = tableValues(state.queues);
  if (state.peers.size === 0 || (state.leads && state.pending.size === 0)) return queues;
  return queues.filter(({ name }) => !isReplicated(self.config, rulesOf(state, name)!));
}

/** A lower `max-length` applies at once. A new `message-ttl` applies only to later messages. */
export function followPolicy(self: Process, state: BrokerState): BrokerState {
  return handle(self, state, ({ commands }) => {
    for (const { name } of watchedQueues(self, state)) commands.push({ kind: 'trim', queue: name });
    return state;
  });
}

export function expireAtBroker(self: Process, state: BrokerState, timer: Timer): BrokerState {
  return timer === 'exit' ? exit(self, state) : handle(self, state, (turn) => expire(turn, state, timer));
}

function expire(turn: Turn, state: BrokerState, timer: Timer): BrokerState {
  const { self, commands } = turn;
  switch (timer) {
    case 'expire':
      for (const queue of watchedQueues(self, state)) {
        if (expiryOf(queue) <= self.now) commands.push({ kind: 'trim', queue: queue.name });
      }
      return { ...state, expiry: null };
    case 'sync':
      return confirmSynced(turn, state);
    case 'memory':
      return measureMemory(turn, state);
    case 'tick':
      return tick(turn, state);
    case 'resend':
      return resend(self, state);
    case 'overdue':
      watchDeliveries(self, state);
      return forEachChannel(turn, state, closeIfOverdue);
    case 'beat':
      self.setTimer('beat', self.config.heartbeat / 2, true);
      return forEachChannel(turn, state, beat);
    case 'look':
      self.setTimer('look', self.config.heartbeat, true);
      return forEachChannel(turn, state, listen);
    default:
      return deleteIfUnused(self, state, timer.slice(UNUSED.length));
  }
}

function forEachChannel(
  turn: Turn,
  state: BrokerState,
  step: (turn: Turn, state: BrokerState, key: string) => BrokerState,
): BrokerState {
  return tableKeys(state.channels).reduce((after, key) => step(turn, after, key), state);
}

/** Runs one event: its handler, the resulting commands, then the disk and the timers. */
function handle(self: Process, before: BrokerState, handler: (turn: Turn) => BrokerState): BrokerState {
  const state = watchMemory(self, watchHeads(self, inTurn(self, handler)));
  if (state.queues !== before.queues || state.progress !== before.progress) persist(self, state, false, false);
  if (before.unsynced.length === 0 && state.unsynced.length > 0) self.setTimer('sync', self.config.fsync);
  const hasHandedOver = state.pending.size === 0 && !state.leads && state.unsynced.length === 0;
  return state.isStopping && hasHandedOver ? exit(self, state) : state;
}

function persist(
  self: Process,
  { queues, progress, definitions }: BrokerState,
  isClean: boolean,
  synced: boolean,
): void {
  self.persist({ queues, progress, rules: definitions.queues, isClean } satisfies BrokerDisk, synced);
}

/** Sets the timer for the earliest expiry of a queue's head. */
function watchHeads(self: Process, state: BrokerState): BrokerState {
  const next = watchedQueues(self, state).reduce((earliest, queue) => Math.min(earliest, expiryOf(queue)), Infinity);
  const expiry = next === Infinity ? null : next;
  if (expiry === state.expiry) return state;
  if (expiry === null) self.clearTimer('expire');
  else self.setTimer('expire', Math.max(0, expiry - self.now));
  return { ...state, expiry };
}

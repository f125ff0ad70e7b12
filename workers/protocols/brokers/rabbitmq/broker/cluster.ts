/** Handles messages from other brokers and from Raft, and the failure of another broker. */
import type { NodeId } from '../../../../core/model/topology.ts';
import { isObject, type Json } from '../../../../core/util/json.ts';
import { tableForEach, tableFrom, tableGet, tableKeys, tableValues } from '../../../../core/util/table.ts';
import type { LeaderChange, LogNotification } from '../../../shared/layers/replicated-log.ts';
import type { QueueRules } from '../definitions/definitions.ts';
import type { BrokerState, ClusterFrame, Entry, Process, Sent } from '../state.ts';
import { tagOf } from '../tags.ts';
import { say, withChannel, type Turn } from './channels.ts';
import { run } from './dispatch.ts';
import { unblock } from './memory-alarm.ts';
import { announce, dial, hangUp, withPeer } from './peers.ts';
import { livesOn, rulesOf } from './placement.ts';
import { withQueues } from './queue-expiry.ts';
import { admit, awaitProgress, propose, resend } from './quorum-queues.ts';
import { hearReply, nack } from './replies.ts';

const TICKS_PER_TICKTIME = 4;

/** The others count as up until the attempt to connect says otherwise. */
export function joinCluster(self: Process, state: BrokerState): BrokerState {
  const nodes = self.config.brokers.filter((node) => node !== self.id).sort();
  const { monotonic: now } = self;
  const peers = nodes.map(() => ({ isUp: true, outgoing: 0, incoming: 0, dialledAt: now, heardAt: now, alarm: false }));
  if (nodes.length > 0) self.setTimer('tick', self.config.net_ticktime / TICKS_PER_TICKTIME, true);
  return nodes.reduce<BrokerState>((after, node) => dial(self, after, node), {
    ...state,
    peers: tableFrom(nodes, peers),
  });
}

export function tick(turn: Turn, before: BrokerState): BrokerState {
  const { self } = turn;
  self.setTimer('tick', self.config.net_ticktime / TICKS_PER_TICKTIME, true);
  let state = before;
  tableForEach(before.peers, ({ isUp, heardAt }, node) => {
    if (isUp && self.monotonic - heardAt >= self.config.net_ticktime) state = losePeer(turn, state, node);
  });
  announce(self, state, true);
  return state;
}

export function hearPeer(turn: Turn, before: BrokerState, node: NodeId, frame: Sent<ClusterFrame>): BrokerState {
  const { self } = turn;
  const known = tableGet(before.peers, node);
  if (!known || (frame.connection !== known.incoming && frame.kind !== 'Tick')) return before;
  const connected = frame.connection === known.incoming ? before : acceptPeer(turn, before, node, frame.connection);
  const state = withPeer(connected, node, { heardAt: self.monotonic });
  switch (frame.kind) {
    case 'Tick':
      return unblock(turn, withPeer(withQueuesOf(state, node, frame.queues), node, { alarm: frame.alarm }));
    case 'Command':
      turn.commands.push(frame.command);
      return state;
    case 'Reply':
      return hearReply(turn, state, frame.channel, frame.reply);
    case 'Forward':
      propose(self, frame.entry);
      return state;
  }
}

/** A second connection means that the other broker has restarted, or had given this one up. */
function acceptPeer(turn: Turn, before: BrokerState, node: NodeId, incoming: number): BrokerState {
  const { self } = turn;
  const state = tableGet(before.peers, node)!.incoming === 0 ? before : losePeer(turn, before, node);
  const wasUp = tableGet(state.peers, node)!.isUp;
  const after = withPeer(dial(self, state, node), node, { isUp: true, incoming });
  return !wasUp && node === after.leader ? resend(self, after) : after;
}

const classicOn =
  (node: NodeId) =>
  ({ quorum, home }: QueueRules): boolean =>
    !quorum && home === node;

function withQueuesOf(state: BrokerState, node: NodeId, announced: readonly QueueRules[]): BrokerState {
  const { queues } = state.definitions;
  const kept = queues.filter((rules) => !classicOn(node)(rules) || announced.some(({ name }) => name === rules.name));
  const added = announced.filter(({ name }) => !rulesOf(state, name));
  if (kept.length === queues.length && added.length === 0) return state;
  return { ...state, definitions: withQueues(state.definitions, [...kept, ...added]) };
}

/** A peer is down: local queues requeue its channels' deliveries, and local channels lose its classic queues. */
export function losePeer(turn: Turn, before: BrokerState, node: NodeId): BrokerState {
  const { self, commands } = turn;
  const state = hangUp(self, before, node);
  if (!tableGet(before.peers, node)!.isUp) return state;
  const lost = state.definitions.queues.filter(classicOn(node)).map(({ name }) => name);
  self.note('rabbitmq.node-down', {
    node: self.id,
    from: node,
    queues: lost,
    ...(lost.length > 0 && { form: 'home' }),
  });
  for (const { name } of state.definitions.queues.filter(classicOn(self.id))) {
    commands.push({ kind: 'node-down', queue: name, node });
  }
  suspectDownNodes(turn, state);
  return unblock(
    turn,
    tableKeys(state.channels).reduce((after, key) => loseQueues(self, after, key, lost), state),
  );
}

/** Publications that wait for one of the queues are nacked, and their consumers are cancelled. */
function loseQueues(self: Process, before: BrokerState, key: string, lost: readonly string[]): BrokerState {
  const { unconfirmed, subscriptions } = tableGet(before.channels, key)!;
  let state = before;
  tableForEach(unconfirmed, ({ origin, number, queues }, tag) => {
    const groups = queues.filter((queue) => lost.includes(queue));
    if (groups.length === 0) return;
    for (const group of groups) self.note('broker.lose', { node: self.id, origin, number, group, form: 'unavailable' });
    state = nack(self, state, key, tagOf(tag));
  });
  const left = subscriptions.filter(({ queue }) => !lost.includes(queue));
  if (left.length === subscriptions.length) return state;
  return say(self, withChannel(state, key, { subscriptions: left }), key, { kind: 'Cancel' });
}

/** Only the leader's view counts, since an isolated broker considers all others down. */
function suspectDownNodes({ commands }: Turn, state: BrokerState): void {
  if (!state.leads) return;
  for (const { name, consumers, held } of tableValues(state.queues)) {
    if (!rulesOf(state, name)!.quorum) continue;
    const nodes = new Set([...consumers, ...tableValues(held).map(({ by }) => by)].map(({ node }) => node));
    for (const node of nodes) {
      if (tableGet(state.peers, node)?.isUp === false) commands.push({ kind: 'node-down', queue: name, node });
    }
  }
}

/** A user can append arbitrary data to Raft's log. */
export const isEntry = (data: Json): data is Entry => isObject(data) && 'epoch' in data && isObject(data['command']);

export function hearRaft(turn: Turn, state: BrokerState, told: LogNotification | LeaderChange): BrokerState {
  const { self } = turn;
  switch (told.kind) {
    case 'leader':
      return followLeader(turn, { ...state, leader: told.leader, leads: told.leader === self.id });
    case 'stepped-down':
      return { ...state, leader: null, leads: false };
    case 'apply':
      // After a restart Raft replays from its first entry, but the replica resumes from its state on disk.
      if (told.index <= state.progress.applied || !isEntry(told.data)) return state;
      return applyEntry(turn, { ...state, progress: { ...state.progress, applied: told.index } }, told.data);
    case 'refused':
      if (told.ref === self.id) awaitProgress(self);
      return state;
    default:
      return state;
  }
}

function followLeader(turn: Turn, state: BrokerState): BrokerState {
  const { self } = turn;
  const quorumQueues = state.definitions.queues.filter(({ quorum }) => quorum);
  if (state.leads && quorumQueues.length > 0) {
    const messages = quorumQueues.reduce((sum, { name }) => sum + tableGet(state.queues, name)!.ready.size, 0);
    self.note('rabbitmq.lead', { node: self.id, messages, brokers: self.config.brokers.length });
  }
  suspectDownNodes(turn, state);
  return resend(self, state);
}

function applyEntry(turn: Turn, before: BrokerState, entry: Entry): BrokerState {
  const { command } = entry;
  const state = admit(turn.self, before, entry);
  if (!state) return before;
  const rules = rulesOf(state, command.queue) ?? (command.kind === 'declare' ? command.rules : null);
  if (!rules || !livesOn(turn.self.id, rules)) return state;
  // A subscription may have been under way when its node went down.
  if (
    state.leads &&
    (command.kind === 'consume' || command.kind === 'get') &&
    tableGet(state.peers, entry.node)?.isUp === false
  ) {
    turn.commands.push({ kind: 'node-down', queue: command.queue, node: entry.node });
  }
  return run(turn, state, entry);
}

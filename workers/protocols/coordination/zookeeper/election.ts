/**
 * Fast leader election (`FastLeaderElection.java`): each server votes for the server with the newest history, and
 * broadcasts each change of its vote. Once its vote has a majority, it waits briefly for a better one, and then
 * decides.
 */
import { emptyTable, tableGet, tableSet, tableValues } from '../../../core/util/table.ts';
import { MILLISECOND, SECOND } from '../../../core/model/time.ts';
import type { NodeId } from '../../../core/model/topology.ts';
import { lastOf } from './disk.ts';
import { ELECTION, majorityOf, placeOf, say, tellTcp } from './ensemble.ts';
import type { Config, Notification, Process, ServerState, Vote } from './state.ts';
import { zxidText } from './zxid.ts';

/**
 * How long a server waits for a better vote (`finalizeWait`), and at first for any vote (that wait doubles up to
 * `maxNotificationInterval`).
 */
const WAIT = 200 * MILLISECOND;
const WAIT_MAX = 60 * SECOND;

/** Votes are ordered by epoch, then zxid, then server id. */
function isBetter(self: Process, vote: Vote, other: Vote): boolean {
  if (self.bug('zab-election-blind')) return vote.number > other.number;
  return (vote.epoch - other.epoch || vote.zxid - other.zxid || vote.number - other.number) > 0;
}

export const nobody: Vote = { leader: '', number: 0, zxid: 0, epoch: 0 };

function ownVote(self: Process, { disk, votes }: ServerState): Vote {
  return votes
    ? { leader: self.id, number: placeOf(self.config, self.id), zxid: lastOf(disk), epoch: disk.currentEpoch }
    : nobody;
}

/** Sends this server's vote over the election connection. */
function tell(self: Process, state: ServerState, to: NodeId): ServerState {
  const { standing, vote, round, reached } = state;
  const isReached = reached.includes(to);
  if (!isReached) tellTcp(self, 'open', to, ELECTION);
  say(self, { node: to, connection: ELECTION }, { kind: 'Notification', standing, vote, round });
  return isReached ? state : { ...state, reached: [...reached, to] };
}

function tellAll(self: Process, state: ServerState): ServerState {
  return self.config.servers
    .filter((server) => server !== self.id)
    .reduce((after, server) => tell(self, after, server), state);
}

/** Begins a new round. */
export function look(self: Process, before: ServerState): ServerState {
  const state: ServerState = {
    ...before,
    standing: 'LOOKING',
    round: before.round + 1,
    vote: ownVote(self, before),
    heard: emptyTable(),
    patience: WAIT,
  };
  self.note('zookeeper.look', {
    node: self.id,
    round: state.round,
    zxid: zxidText(lastOf(state.disk)),
    epoch: state.disk.currentEpoch,
    ...(!state.votes && { form: 'observer' }),
  });
  self.setTimer('notify', WAIT, true);
  return settle(self, tellAll(self, state));
}

/** The election is undecided: sends the vote again, and doubles the wait. */
export function lookOn(self: Process, before: ServerState): ServerState {
  const state = { ...before, patience: Math.min(WAIT_MAX, 2 * before.patience) };
  self.setTimer('notify', state.patience, true);
  return tellAll(self, state);
}

/** The number of servers that vote like this one in this round, itself included. */
export function supportOf({ heard, vote, round }: ServerState): number {
  return 1 + tableValues(heard).filter((other) => other.round === round && isSame(other.vote, vote)).length;
}

const isSame = (one: Vote, other: Vote): boolean =>
  one.leader === other.leader && one.zxid === other.zxid && one.epoch === other.epoch;

/** Once its vote has a majority, a server waits briefly for a better vote before it decides. */
function settle(self: Process, state: ServerState): ServerState {
  if (state.votes && supportOf(state) >= majorityOf(self)) self.setTimer('decide', WAIT);
  else self.clearTimer('decide');
  return state;
}

function takeVote(self: Process, state: ServerState, from: NodeId, { vote, round }: Notification): ServerState {
  self.note('zookeeper.vote', {
    node: self.id,
    for: vote.leader,
    from,
    zxid: zxidText(vote.zxid),
    epoch: vote.epoch,
    was: state.vote.leader,
    mine: zxidText(state.vote.zxid),
    ...(self.bug('zab-election-blind') && { form: 'blind' }),
  });
  return tellAll(self, { ...state, vote, round });
}

/** Weighs the vote of another server that is looking for a leader. */
function weigh(self: Process, before: ServerState, from: NodeId, notification: Notification): ServerState {
  const { vote, round } = notification;
  // A server that is behind is told of the newer round.
  if (round < before.round) return tell(self, before, from);
  const isLater = round > before.round;
  const state = isLater ? { ...before, round, vote: ownVote(self, before), heard: emptyTable<Notification>() } : before;
  let after = state;
  if (isBetter(self, vote, state.vote)) after = takeVote(self, state, from, notification);
  else if (isLater) after = tellAll(self, state);
  return settle(self, { ...after, heard: tableSet(after.heard, from, notification) });
}

/** Whether a notification names an established leader: one that says that it leads, and has a majority. */
function leaderOf(self: Process, { heard }: ServerState, { vote }: Notification): boolean {
  const behind = tableValues(heard).filter(
    (other) => other.standing !== 'LOOKING' && other.vote.leader === vote.leader && other.vote.epoch === vote.epoch,
  );
  return tableGet(heard, vote.leader)?.standing === 'LEADING' && behind.length >= majorityOf(self);
}

/** @param join called when the server has found a leader */
export function hearVote(
  self: Process,
  state: ServerState,
  from: NodeId,
  notification: Notification,
  join: (state: ServerState, vote: Vote) => ServerState,
): ServerState {
  if (!isVoter(self.config, from)) return state.votes ? tell(self, state, from) : state;
  if (state.standing !== 'LOOKING') return notification.standing === 'LOOKING' ? tell(self, state, from) : state;
  if (notification.standing === 'LOOKING') return state.votes ? weigh(self, state, from, notification) : state;
  const after = { ...state, heard: tableSet(state.heard, from, notification) };
  if (!leaderOf(self, after, notification)) return settle(self, after);
  return notification.vote.leader === self.id
    ? after
    : join({ ...after, round: notification.round }, notification.vote);
}

export const isVoter = ({ servers }: Config, node: NodeId): boolean => servers.includes(node);

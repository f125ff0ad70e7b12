/**
 * The coordinator of a consumer group: the broker that leads the partition of `__consumer_offsets` into which the group
 * falls. It keeps the list of members, and `offsets.ts` their offsets (the classic group protocol: JoinGroup,
 * SyncGroup, Heartbeat).
 */
import type { Json } from '../../../../core/util/json.ts';
import { tableGet, tableSet } from '../../../../core/util/table.ts';
import { MILLISECOND } from '../../../../core/model/time.ts';
import type { NodeId } from '../../../../core/model/topology.ts';
import { coordinatorPartition, leads } from '../metadata.ts';
import { appendTo, wrote } from './producing.ts';
import { ownBatch } from '../records.ts';
import type { ErrorName, Message, RequestBody } from '../messages.ts';
import type { BrokerState, Group, Joined, Process } from '../state.ts';

const noGroup: Group = {
  phase: 'Empty',
  generation: 0,
  leader: '',
  members: [],
  expected: [],
  gathers: false,
  until: 0,
};

type Of<Kind extends RequestBody['kind']> = Extract<RequestBody, { kind: Kind }>;

function groupOf(state: BrokerState, group: string): Group {
  return tableGet(state.groups, group) ?? noGroup;
}

function withGroup(state: BrokerState, name: string, group: Group): BrokerState {
  return { ...state, groups: tableSet(state.groups, name, group) };
}

/** Whether this broker may speak for the group. */
export function coordinates(self: Process, state: BrokerState, group: string): boolean {
  return leads(state, coordinatorPartition('group', group, self.config));
}

// ── Joining ──

/**
 * A member wants to be in the next generation. Whoever comes for the first time only gets an id, so that a lost answer
 * leaves nobody behind.
 */
export function join(self: Process, state: BrokerState, from: NodeId, id: number, asked: Of<'JoinGroup'>): BrokerState {
  const { group: name, member, owned, session, patience, topic, strategy } = asked;
  const refuse = (error: ErrorName, as = member): void =>
    self.send(
      from,
      { kind: 'JoinGroupResponse', id, error, generation: -1, member: as, leader: '', topic, strategy, members: [] },
      undefined,
      true,
    );
  if (!coordinates(self, state, name)) {
    refuse('NOT_COORDINATOR');
    return state;
  }
  const group = groupOf(state, name);
  if (member === '') {
    const given = `${from}-${self.random(1_000_000)}`;
    refuse('MEMBER_ID_REQUIRED', given);
    return withGroup(state, name, { ...group, expected: [...group.expected, given] });
  }
  const known = group.members.find((each) => each.id === member);
  if (!known && !group.expected.includes(member)) {
    refuse('UNKNOWN_MEMBER_ID');
    return state;
  }
  const joined: Joined = {
    id: member,
    node: from,
    owned,
    session,
    patience,
    until: self.monotonic + session,
    joining: id,
    syncing: null,
    partitions: known?.partitions ?? [],
  };
  const members = known ? group.members.map((each) => (each === known ? joined : each)) : [...group.members, joined];
  const next = { ...group, members, expected: group.expected.filter((each) => each !== member) };
  watchSessions(self, name, next);
  return rebalance(self, state, name, next, member, known ? 'again' : 'new');
}

type RebalanceCause = 'new' | 'again' | 'left' | 'silent';

/** Stores a group whose members have changed, and begins a rebalance unless one is under way. */
function rebalance(
  self: Process,
  state: BrokerState,
  name: string,
  group: Group,
  member: string,
  cause: RebalanceCause,
): BrokerState {
  const preparing = group.phase === 'PreparingRebalance' ? group : prepare(self, name, group, member, cause);
  return completeJoin(self, withGroup(state, name, preparing), name);
}

/** All members have to join again. A new group waits a little, so that those who start together are counted once. */
function prepare(self: Process, name: string, group: Group, because: string, form: RebalanceCause): Group {
  const isNew = group.phase === 'Empty';
  const wait = isNew
    ? self.config['group.initial.rebalance.delay.ms'] * MILLISECOND
    : Math.max(...group.members.map(({ patience }) => patience), 0);
  self.setTimer(`rebalance:${name}`, wait, true);
  self.note('kafka.rebalance', { node: self.id, group: name, member: because, members: group.members.length, form });
  return { ...group, phase: 'PreparingRebalance', gathers: isNew, until: self.monotonic + wait };
}

/** Begins the next generation once all members have joined or the time is over. Its leader gets the member list. */
function completeJoin(self: Process, state: BrokerState, name: string): BrokerState {
  const group = groupOf(state, name);
  if (group.phase !== 'PreparingRebalance') return state;
  const isOver = self.monotonic >= group.until;
  if (!isOver && (group.gathers || group.members.some(({ joining }) => joining === null))) return state;
  self.clearTimer(`rebalance:${name}`);
  const members = group.members.filter(({ joining }) => joining !== null);
  const [first] = members;
  const generation = group.generation + 1;
  if (!first) return withGroup(state, name, { ...group, phase: 'Empty', generation, members: [], leader: '' });
  const leader = members.some(({ id }) => id === group.leader) ? group.leader : first.id;
  const { topic, 'partition.assignment.strategy': strategy } = self.config;
  for (const { node, joining, id } of members) {
    const told = id === leader ? members.map(({ id: each, owned }) => ({ id: each, owned })) : [];
    const response: Message = {
      kind: 'JoinGroupResponse',
      id: joining!,
      error: 'NONE',
      generation,
      member: id,
      leader,
      topic,
      strategy,
      members: told,
    };
    self.send(node, response, undefined, true);
  }
  self.note('kafka.generation', { node: self.id, group: name, generation, members: members.length });
  return withGroup(state, name, {
    ...group,
    phase: 'CompletingRebalance',
    generation,
    leader,
    members: members.map((each) => ({ ...each, joining: null, until: self.monotonic + each.session })),
  });
}

// ── What a member of this generation asks ──

/** The error with which a member's request is refused, or `NONE`. */
export function refusal(
  self: Process,
  state: BrokerState,
  { group: name, member, generation }: { readonly group: string; readonly member: string; readonly generation: number },
): ErrorName {
  if (!coordinates(self, state, name)) return 'NOT_COORDINATOR';
  const group = groupOf(state, name);
  if (!group.members.some(({ id }) => id === member)) return 'UNKNOWN_MEMBER_ID';
  return generation === group.generation ? 'NONE' : 'ILLEGAL_GENERATION';
}

function orRebalancing(error: ErrorName, { phase }: Group): ErrorName {
  return error === 'NONE' && phase === 'PreparingRebalance' ? 'REBALANCE_IN_PROGRESS' : error;
}

/** SyncGroup: the group's leader brings the assignment, and each member gets its partitions. */
export function sync(self: Process, state: BrokerState, from: NodeId, id: number, asked: Of<'SyncGroup'>): BrokerState {
  const { group: name, member, assignments } = asked;
  const group = groupOf(state, name);
  const refused = orRebalancing(refusal(self, state, asked), group);
  if (refused !== 'NONE') {
    self.send(from, { kind: 'SyncGroupResponse', id, error: refused, partitions: [] }, undefined, true);
    return state;
  }
  const waiting = {
    ...group,
    members: group.members.map((each) => (each.id === member ? { ...each, syncing: id } : each)),
  };
  if (group.phase !== 'Stable' && member !== group.leader) return withGroup(state, name, waiting);
  const shared = group.phase === 'Stable' ? waiting : assigned(waiting, assignments);
  for (const { node, syncing, partitions } of shared.members) {
    if (syncing !== null) {
      self.send(node, { kind: 'SyncGroupResponse', id: syncing, error: 'NONE', partitions }, undefined, true);
    }
  }
  const after = withGroup(state, name, {
    ...shared,
    members: shared.members.map((each) => ({ ...each, syncing: null })),
  });
  return group.phase === 'Stable' ? after : remember(self, after, name);
}

function assigned(group: Group, assignments: Of<'SyncGroup'>['assignments']): Group {
  const members = group.members.map((each) => ({
    ...each,
    partitions: assignments.find(({ member }) => member === each.id)?.partitions ?? [],
  }));
  return { ...group, phase: 'Stable', members };
}

export function heartbeat(
  self: Process,
  state: BrokerState,
  from: NodeId,
  id: number,
  asked: Of<'Heartbeat'>,
): BrokerState {
  const group = groupOf(state, asked.group);
  const error = refusal(self, state, asked);
  self.send(from, { kind: 'HeartbeatResponse', id, error: orRebalancing(error, group) }, undefined, true);
  if (error !== 'NONE') return state;
  return withGroup(state, asked.group, {
    ...group,
    members: group.members.map((each) =>
      each.id === asked.member ? { ...each, until: self.monotonic + each.session } : each,
    ),
  });
}

// ── Leaving ──

export function leave(
  self: Process,
  state: BrokerState,
  from: NodeId,
  id: number,
  { group: name, member }: Of<'LeaveGroup'>,
): BrokerState {
  const error = refusal(self, state, { group: name, member, generation: groupOf(state, name).generation });
  self.send(from, { kind: 'LeaveGroupResponse', id, error }, undefined, true);
  return error === 'NONE' ? without(self, state, name, [member], 'left') : state;
}

function without(
  self: Process,
  state: BrokerState,
  name: string,
  gone: readonly string[],
  form: 'left' | 'silent',
): BrokerState {
  const group = groupOf(state, name);
  const rest = { ...group, members: group.members.filter(({ id }) => !gone.includes(id)) };
  return rebalance(self, state, name, rest, gone[0]!, form);
}

/** Wakes when the first session could be over. */
export function watchSessions(self: Process, name: string, { members }: Group): void {
  if (members.length === 0) return;
  const earliest = Math.min(...members.map(({ until }) => until));
  self.setTimer(`session:${name}`, Math.max(0, earliest - self.monotonic), true);
}

/**
 * Members that were not heard of for a whole session are out. Whoever waits for an answer of this coordinator is not
 * silent.
 */
export function dropSilent(self: Process, state: BrokerState, name: string): BrokerState {
  if (!coordinates(self, state, name)) return state;
  const group = groupOf(state, name);
  const members = group.members.map((each) =>
    each.joining === null ? each : { ...each, until: self.monotonic + each.session },
  );
  const silent = members.filter(({ until }) => until <= self.monotonic).map(({ id }) => id);
  const awake = { ...group, members };
  watchSessions(self, name, { ...awake, members: members.filter(({ id }) => !silent.includes(id)) });
  return silent.length > 0
    ? without(self, withGroup(state, name, awake), name, silent, 'silent')
    : withGroup(state, name, awake);
}

export function endWaiting(self: Process, state: BrokerState, name: string): BrokerState {
  return coordinates(self, state, name) ? completeJoin(self, state, name) : state;
}

/** Writes the group to `__consumer_offsets`, where the next coordinator finds it. */
function remember(self: Process, state: BrokerState, name: string): BrokerState {
  const { generation, leader, members } = groupOf(state, name);
  const partition = coordinatorPartition('group', name, self.config);
  const data: Json = { generation, leader, members };
  const [after] = appendTo(self, state, partition, ownBatch(self, [{ key: name, data }]), false);
  return wrote(self, after, [partition], null);
}

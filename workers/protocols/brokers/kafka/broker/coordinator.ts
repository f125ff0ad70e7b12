/**
 * The coordinator of a consumer group: the broker that leads the partition of `__consumer_offsets` into which the group
 * falls. It keeps the list of members, and `offsets.ts` their offsets (the classic group protocol: JoinGroup,
 * SyncGroup, Heartbeat).
 */
import type { Json } from '../../../../core/util/json.ts';
import { tableForEach, tableGet, tableRemove, tableSet } from '../../../../core/util/table.ts';
import { MILLISECOND } from '../../../../core/model/time.ts';
import type { NodeId } from '../../../../core/model/topology.ts';
import { hasTopic, leads, partitionsIn } from '../metadata.ts';
import { coordinatorPartition } from '../topics.ts';
import { appendTo, withWaiting, wrote } from './producing.ts';
import { emptyReplica } from './replica.ts';
import { ownBatch } from '../records.ts';
import type { ErrorName, GroupMember, RequestBody, ResponseBody } from '../messages.ts';
import type { BrokerState, Group, Joined, Process, Replica, WaitingProduce } from '../state.ts';

export const noGroup: Group = {
  protocol: 'classic',
  phase: 'Empty',
  generation: 0,
  assignmentEpoch: 0,
  leader: '',
  members: [],
  expected: [],
  gathers: null,
  until: 0,
};

type Of<Kind extends RequestBody['kind']> = Extract<RequestBody, { kind: Kind }>;

export function groupOf(state: BrokerState, group: string): Group {
  return tableGet(state.groups, group) ?? noGroup;
}

export function withGroup(state: BrokerState, name: string, group: Group): BrokerState {
  return { ...state, groups: tableSet(state.groups, name, group) };
}

/** Whether this broker is the group's coordinator. */
export function coordinates(self: Process, state: BrokerState, group: string): boolean {
  return leads(state, coordinatorPartition('group', group, self.config));
}

function replicaFor({ config }: Process, { replicas }: BrokerState, group: string): Replica {
  return tableGet(replicas, coordinatorPartition('group', group, config)) ?? emptyReplica;
}

/** `offsets.commit.timeout.ms`, and the wait of a timer whose write has failed (`CoordinatorRuntime`). */
const WRITE_TIMEOUT = 5000 * MILLISECOND;
const TIMER_RETRY = 500 * MILLISECOND;

/** Sends a response once the in-sync replicas have all writes, and a refusal at once (`CoordinatorRuntime`). */
export function answerOnceStored(
  self: Process,
  state: BrokerState,
  { from, id, group }: { readonly from: NodeId; readonly id: number; readonly group: string },
  response: NonNullable<WaitingProduce['instead']>,
): BrokerState {
  const partition = coordinatorPartition('group', group, self.config);
  const { log, highWatermark } = replicaFor(self, state, group);
  // The news of a rebalance is a heartbeat's result, and waits like any other.
  const isRefusal = response.error !== 'NONE' && response.error !== 'REBALANCE_IN_PROGRESS';
  if (isRefusal || highWatermark === log.end) {
    self.sendInBackground(from, { ...response, id });
    return state;
  }
  const { epoch } = tableGet(state.metadata.partitions, partition)!;
  const results = [{ partition, error: 'NONE', offset: log.end, end: log.end, epoch }] as const;
  return withWaiting(self, state, { from, id, until: self.monotonic + WRITE_TIMEOUT, results, instead: response });
}

/** This broker has lost a partition of `__consumer_offsets`, so waiting members must find the new coordinator. */
export function resign(self: Process, state: BrokerState, partition: string): BrokerState {
  let { groups } = state;
  tableForEach(state.groups, ({ members }, name) => {
    if (coordinatorPartition('group', name, self.config) !== partition) return;
    for (const member of members) refuseWaiting(self, member, 'NOT_COORDINATOR');
    groups = tableRemove(groups, name);
  });
  return { ...state, groups };
}

// ── Joining ──

type JoinAnswer = Pick<Group, 'generation' | 'leader'> & Partial<Extract<ResponseBody, { kind: 'JoinGroupResponse' }>>;

function answerJoin(
  self: Process,
  { id: member, node, joining, strategy }: Pick<Joined, 'id' | 'node' | 'joining' | 'strategy'>,
  answer: JoinAnswer,
): void {
  const usual = { error: 'NONE', member, strategy, members: [], partitions: [] } as const;
  self.sendInBackground(node, { ...usual, ...answer, kind: 'JoinGroupResponse', id: joining! });
}

function refuseWaiting(self: Process, member: Joined, error: ErrorName): void {
  const { node, joining, syncing } = member;
  if (joining !== null) answerJoin(self, member, { error, generation: -1, leader: '' });
  if (syncing !== null) {
    self.sendInBackground(node, { kind: 'SyncGroupResponse', id: syncing, error, partitions: [] });
  }
}

/** The error for a join with this protocol and these topics; null if the join is allowed. */
export function joinRefusal(
  self: Process,
  state: BrokerState,
  name: string,
  protocol: Group['protocol'],
  topics: readonly string[],
): ErrorName | null {
  if (!coordinates(self, state, name)) return 'NOT_COORDINATOR';
  const group = groupOf(state, name);
  if (group.members.length > 0 && group.protocol !== protocol) return 'INCONSISTENT_GROUP_PROTOCOL';
  // Waiting for a topic that is being created spares the group a second rebalance.
  const isCreating = self.config['auto.create.topics.enable'] && topics.some((each) => !hasTopic(state.metadata, each));
  return isCreating ? 'COORDINATOR_LOAD_IN_PROGRESS' : null;
}

function isInstanceTaken({ members }: Group, member: string, instance = ''): boolean {
  return instance !== '' && members.some((each) => each.instance === instance && each.id !== member);
}

/**
 * JoinGroup. A new dynamic member first gets only an id, so that a lost response leaves no orphaned member (KIP-394).
 */
export function join(self: Process, state: BrokerState, from: NodeId, id: number, asked: Of<'JoinGroup'>): BrokerState {
  const { group: name, member, instance, topics, strategy } = asked;
  const group = groupOf(state, name);
  const given = member === '' ? `${from}-${self.random(1_000_000)}` : member;
  const error = joinRefusal(self, state, name, 'classic', topics) ?? idRefusal(group, asked);
  if (error !== 'NONE') {
    answerJoin(self, { id: given, node: from, joining: id, strategy }, { error, generation: -1, leader: '' });
    if (error !== 'MEMBER_ID_REQUIRED') return state;
    return withGroup(state, name, { ...group, expected: [...group.expected, given] });
  }
  const known = group.members.find((each) => each.id === member || (instance !== '' && each.instance === instance));
  const joined = { ...newMember(self, asked), id: given, node: from, joining: id, partitions: known?.partitions ?? [] };
  const members = known ? group.members.map((each) => (each === known ? joined : each)) : [...group.members, joined];
  const expected = group.expected.filter((each) => each !== member);
  const next: Group = { ...group, protocol: 'classic', members, expected };
  watchSessions(self, name, next);
  if (known && known.id !== given) {
    refuseWaiting(self, known, 'FENCED_INSTANCE_ID');
    if (group.phase === 'Stable') return replaceStatic(self, state, name, next, known, joined);
  }
  return rebalance(self, state, name, next, given, known ? 'again' : 'new');
}

function idRefusal(group: Group, { member, instance }: Of<'JoinGroup'>): ErrorName {
  if (member === '') return instance === '' ? 'MEMBER_ID_REQUIRED' : 'NONE';
  if (isInstanceTaken(group, member, instance)) return 'FENCED_INSTANCE_ID';
  const isKnown = group.members.some(({ id }) => id === member) || group.expected.includes(member);
  return isKnown ? 'NONE' : 'UNKNOWN_MEMBER_ID';
}

function newMember(
  self: Process,
  { instance, topics, strategy, owned, session, patience }: Of<'JoinGroup'>,
): Omit<Joined, 'id' | 'node' | 'joining' | 'partitions'> {
  const until = self.monotonic + session;
  return {
    instance,
    topics,
    strategy,
    owned,
    session,
    patience,
    until,
    syncing: null,
    epoch: 0,
    target: [],
    revoking: [],
  };
}

/**
 * A static member that returns within its session gets its partitions back without a rebalance (KIP-345;
 * `GroupMetadataManager.updateStaticMemberThenRebalanceOrCompleteJoin`).
 */
function replaceStatic(
  self: Process,
  state: BrokerState,
  name: string,
  group: Group,
  old: Joined,
  joined: Joined,
): BrokerState {
  self.note('kafka.static', { node: self.id, group: name, member: joined.node, instance: joined.instance });
  // The answer names the leader's old id, so that a returning leader computes no assignment.
  answerJoin(self, joined, { generation: group.generation, leader: group.leader });
  const members = group.members.map((each) => (each === joined ? { ...joined, joining: null } : each));
  const leader = group.leader === old.id ? joined.id : group.leader;
  return remember(self, withGroup(state, name, { ...group, members, leader }), name);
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

const initialDelay = ({ config }: Process): number => config['group.initial.rebalance.delay.ms'] * MILLISECOND;

/** Makes all members rejoin. A new group waits briefly, so that members starting together cause one rebalance. */
function prepare(self: Process, name: string, group: Group, because: string, form: RebalanceCause): Group {
  const timeout = Math.max(...group.members.map(({ patience }) => patience), 0);
  const gathers = group.phase === 'Empty' ? { size: group.members.length, limit: self.monotonic + timeout } : null;
  const wait = gathers ? initialDelay(self) : timeout;
  self.setTimer(`rebalance:${name}`, wait);
  self.note('kafka.rebalance', { node: self.id, group: name, member: because, members: group.members.length, form });
  const members = group.members.map((each) => {
    refuseWaiting(self, { ...each, joining: null }, 'REBALANCE_IN_PROGRESS');
    return { ...each, syncing: null };
  });
  return { ...group, members, phase: 'PreparingRebalance', gathers, until: self.monotonic + wait };
}

/** Begins the next generation once all members have joined or the time is over. Its leader gets the member list. */
function completeJoin(self: Process, state: BrokerState, name: string): BrokerState {
  const group = groupOf(state, name);
  if (group.phase !== 'PreparingRebalance') return state;
  const isOver = self.monotonic >= group.until;
  if (!isOver && (group.gathers || group.members.some(({ joining }) => joining === null))) return state;
  // A new group that has grown waits again (`GroupMetadataManager.tryCompleteInitialRebalanceElseSchedule`).
  if (group.gathers && group.members.length > group.gathers.size && self.monotonic < group.gathers.limit) {
    const until = Math.min(self.monotonic + initialDelay(self), group.gathers.limit);
    self.setTimer(`rebalance:${name}`, until - self.monotonic);
    return withGroup(state, name, { ...group, until, gathers: { ...group.gathers, size: group.members.length } });
  }
  self.clearTimer(`rebalance:${name}`);
  // A static member stays until its session ends, also if it has not joined again.
  const members = group.members.filter(({ joining, instance }) => joining !== null || instance !== '');
  const present = members.filter(({ joining }) => joining !== null);
  const generation = group.generation + 1;
  if (members.length === 0) {
    return remember(self, withGroup(state, name, { ...group, phase: 'Empty', generation, members, leader: '' }), name);
  }
  const first = present.find(({ id }) => id === group.leader) ?? present[0];
  if (!first) return withGroup(state, name, { ...group, members });
  const { id: leader, strategy } = first;
  const forLeader = {
    members: members.map(({ id, instance, topics, owned }) => ({ id, instance, topics, owned })),
    partitions: partitionsIn(
      state.metadata,
      members.flatMap(({ topics }) => topics),
    ),
  };
  for (const each of present) {
    answerJoin(self, each, { generation, leader, strategy, ...(each === first && forLeader) });
  }
  self.note('kafka.generation', { node: self.id, group: name, generation, members: members.length });
  return withGroup(state, name, {
    ...group,
    phase: 'CompletingRebalance',
    generation,
    leader,
    members: members.map((each) =>
      each.joining === null ? each : { ...each, joining: null, until: self.monotonic + each.session },
    ),
  });
}

// ── Requests from members of the current generation ──

/** The error with which a member's request is refused, or `NONE`. */
export function refusal(
  self: Process,
  state: BrokerState,
  { group: name, member, generation, instance }: GroupMember,
): ErrorName {
  if (!coordinates(self, state, name)) return 'NOT_COORDINATOR';
  const group = groupOf(state, name);
  if (isInstanceTaken(group, member, instance)) return 'FENCED_INSTANCE_ID';
  if (!group.members.some(({ id }) => id === member)) return 'UNKNOWN_MEMBER_ID';
  // In the consumer protocol, a commit with a stale epoch would be repeated with the new one.
  return generation === group.generation || group.protocol === 'consumer' ? 'NONE' : 'ILLEGAL_GENERATION';
}

function orRebalancing(error: ErrorName, { phase }: Group): ErrorName {
  return error === 'NONE' && phase === 'PreparingRebalance' ? 'REBALANCE_IN_PROGRESS' : error;
}

/** SyncGroup: the group's leader brings the assignment, and each member gets its partitions. */
export function sync(self: Process, state: BrokerState, from: NodeId, id: number, asked: Of<'SyncGroup'>): BrokerState {
  const { group: name, member, assignments } = asked;
  const group = groupOf(state, name);
  const error = orRebalancing(refusal(self, state, asked), group);
  if (error !== 'NONE') {
    self.sendInBackground(from, { kind: 'SyncGroupResponse', id, error, partitions: [] });
    return state;
  }
  const waiting = {
    ...group,
    members: group.members.map((each) => (each.id === member ? { ...each, syncing: id } : each)),
  };
  if (group.phase !== 'Stable' && member !== group.leader) return withGroup(state, name, waiting);
  const shared = group.phase === 'Stable' ? waiting : assigned(waiting, assignments);
  const members = shared.members.map((each) => ({ ...each, syncing: null }));
  let after = withGroup(state, name, { ...shared, members });
  if (group.phase !== 'Stable') after = remember(self, after, name);
  for (const { node, syncing, partitions } of shared.members) {
    const response = { kind: 'SyncGroupResponse', error, partitions } as const;
    if (syncing !== null) after = answerOnceStored(self, after, { from: node, id: syncing, group: name }, response);
  }
  return after;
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
  const response = { kind: 'HeartbeatResponse', error: orRebalancing(error, group) } as const;
  const after = answerOnceStored(self, state, { from, id, group: asked.group }, response);
  if (error !== 'NONE') return after;
  return withGroup(after, asked.group, {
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
  self.sendInBackground(from, { kind: 'LeaveGroupResponse', id, error });
  return error === 'NONE' ? without(self, state, name, [member], 'left') : state;
}

export function without(
  self: Process,
  state: BrokerState,
  name: string,
  gone: readonly string[],
  form: 'left' | 'silent',
): BrokerState {
  const group = groupOf(state, name);
  const rest = { ...group, members: group.members.filter(({ id }) => !gone.includes(id)) };
  if (group.protocol === 'classic') return rebalance(self, state, name, rest, gone[0]!, form);
  const generation = group.generation + 1;
  const member = group.members.find(({ id }) => id === gone[0])!.node;
  const members = rest.members.length;
  self.note('kafka.group-epoch', { node: self.id, group: name, member, members, generation, form });
  const phase = members > 0 ? 'Reconciling' : 'Empty';
  return remember(self, withGroup(state, name, { ...rest, generation, phase }), name);
}

/** Sets the timer for the earliest session timeout. */
export function watchSessions(self: Process, name: string, { members }: Group): void {
  if (members.length === 0) return;
  const earliest = Math.min(...members.map(({ until }) => until));
  self.setTimer(`session:${name}`, Math.max(0, earliest - self.monotonic), true);
}

/** Removes members whose session has timed out. A member that awaits this coordinator's response does not time out. */
export function dropSilent(self: Process, state: BrokerState, name: string): BrokerState {
  if (!coordinates(self, state, name)) return state;
  const group = groupOf(state, name);
  const members = group.members.map((each) =>
    each.joining === null ? each : { ...each, until: self.monotonic + each.session },
  );
  const silent = members.filter(({ until }) => until <= self.monotonic).map(({ id }) => id);
  const awake = { ...group, members };
  watchSessions(self, name, { ...awake, members: members.filter(({ id }) => !silent.includes(id)) });
  return expel(self, withGroup(state, name, awake), name, silent);
}

function expel(self: Process, state: BrokerState, name: string, silent: readonly string[]): BrokerState {
  const { protocol, members } = groupOf(state, name);
  const after = members.some(({ id }) => silent.includes(id)) ? without(self, state, name, silent, 'silent') : state;
  for (const member of protocol === 'consumer' ? silent : []) {
    const removal = [name, member, replicaFor(self, after, name).log.end];
    self.setTimer(`expel:${JSON.stringify(removal)}`, WRITE_TIMEOUT + TIMER_RETRY, true);
  }
  return after;
}

/** Removes a member again if the replicas still lack its removal, even if it has joined again with its id. */
export function expelAgain(self: Process, state: BrokerState, removal: string): BrokerState {
  const [name, member, end] = JSON.parse(removal) as [string, string, number];
  return replicaFor(self, state, name).highWatermark < end ? expel(self, state, name, [member]) : state;
}

export function endWaiting(self: Process, state: BrokerState, name: string): BrokerState {
  return coordinates(self, state, name) ? completeJoin(self, state, name) : state;
}

/** Writes the group to `__consumer_offsets`, where the next coordinator finds it. */
export function remember(self: Process, state: BrokerState, name: string): BrokerState {
  const { protocol, generation, assignmentEpoch, leader, members } = groupOf(state, name);
  const partition = coordinatorPartition('group', name, self.config);
  const data: Json = { protocol, generation, assignmentEpoch, leader, members };
  const [after] = appendTo(self, state, partition, ownBatch(self, [{ key: name, data }]), false);
  return wrote(self, after, [partition], null);
}

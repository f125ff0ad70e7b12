/**
 * A consumer's group membership: it finds the coordinator, joins, gets its partitions, and sends heartbeats. The
 * classic protocol uses JoinGroup, SyncGroup and Heartbeat; the consumer protocol (KIP-848) uses ConsumerGroupHeartbeat
 * alone.
 */
import { MILLISECOND } from '../../../../core/model/time.ts';
import type { NodeId } from '../../../../core/model/topology.ts';
import { assign } from './assigning.ts';
import { anyBroker, ask, disconnect, giveUp, instanceOf, isAsking, memberOf, RETRY_MAX, silenceOf } from './client.ts';
import { commit, commitFailed, offsetsDone, restartInterval } from './committing.ts';
import { isTransactional } from './producer-state.ts';
import { beginAt, letGo, newReading, withConsumer } from './consumer.ts';
import { asCoordinator } from '../connections.ts';
import { subscriptionOf } from '../topics.ts';
import { JOINS, LEAVES, LEAVES_FOR_NOW, type ErrorName, type RequestBody, type ResponseBody } from '../messages.ts';
import type { ClientState, Endpoint, Process } from '../state.ts';

type ResponseOf<Kind extends ResponseBody['kind']> = Extract<ResponseBody, { kind: Kind }>;

/** Requests whose answers make the consumer a member. */
const joining: readonly RequestBody['kind'][] = ['JoinGroup', 'SyncGroup', 'ConsumerGroupHeartbeat'];

function isClassic({ config }: Process): boolean {
  return config['group.protocol'] === 'classic';
}

/** Eager assignors revoke all partitions before a rebalance; the cooperative one only those that move (KIP-429). */
function isCooperative(self: Process): boolean {
  return isClassic(self) && self.config['partition.assignment.strategy'] === 'cooperative-sticky';
}

function ownedBy({ consumes }: ClientState): readonly string[] {
  return consumes!.reading.map(({ partition }) => partition);
}

function later(self: Process, state: ClientState): ClientState {
  const wait = self.config['retry.backoff.ms'] * MILLISECOND;
  self.setTimer('join', wait, true);
  return withConsumer(state, { retryAt: self.monotonic + wait });
}

export function findCoordinator(self: Process, state: ClientState): ClientState {
  const { coordinator, phase, retryAt } = state.consumes!;
  if (coordinator !== null || phase === 'left' || self.monotonic < retryAt) return state;
  if (state.pending.some(({ request }) => request.kind === 'FindCoordinator' && request.of === 'group')) return state;
  const node = anyBroker(self, state);
  const request = { kind: 'FindCoordinator', key: self.config['group.id'], of: 'group' } as const;
  return node === undefined ? state : ask(self, state, node, request);
}

/** Handles the answer to FindCoordinator: adopts `node`, or asks again later if it is null or in its backoff. */
export function found(self: Process, state: ClientState, node: NodeId | null): ClientState {
  const coordinator = node && asCoordinator(node);
  if (coordinator === null || self.monotonic < (silenceOf(state, coordinator)?.until ?? 0)) return later(self, state);
  // The Java client (`HeartbeatRequestState`) passes `max.poll.interval.ms` as the jitter factor of its backoff.
  // That factor is so large that the backoff is clamped to one of its bounds.
  const backoff = !isClassic(self) && silenceOf(state, coordinator) ? self.random(2) * RETRY_MAX : 0;
  if (state.consumes!.phase === 'stable') self.setTimer('heartbeat', backoff, true);
  renewSession(self);
  return withConsumer(state, { coordinator });
}

export function renewSession(self: Process): void {
  if (isClassic(self)) self.setTimer('session', self.config['session.timeout.ms'] * MILLISECOND, true);
}

/** The consumer seeks another coordinator, but keeps its metadata (`AbstractCoordinator.markCoordinatorUnknown`). */
export function sessionExpired(self: Process, state: ClientState): ClientState {
  const unanswered = state.pending.find(({ request }) => request.kind === 'Heartbeat');
  return unanswered ? refused(self, giveUp(self, state, unanswered), 'NOT_COORDINATOR') : state;
}

// ── The steps of `poll` ──

/** Applies a new assignment, joins the group if necessary, and fetches the offsets of new partitions. */
export function updateAssignment(self: Process, before: ClientState): ClientState {
  const state = before.consumes!.reconciles ? reconcile(self, before) : before;
  const { coordinator, phase, rejoins, retryAt } = state.consumes!;
  if (coordinator === null || self.monotonic < retryAt) return state;
  if (phase === 'stable' && !rejoins) return askForOffsets(self, state, coordinator);
  return isAsking(state, ...joining) ? state : joinGroup(self, state, coordinator);
}

function joinGroup(self: Process, state: ClientState, coordinator: Endpoint): ClientState {
  const { config } = self;
  const { member, generation, assigned } = state.consumes!;
  const committed = commit(self, state);
  // A member without a generation has lost its partitions, whatever the assignor (`ConsumerCoordinator.onJoinPrepare`).
  const freed = isCooperative(self) && generation >= 0 ? committed : letGo(self, committed, []);
  // After an aborted transaction, a member of the consumer protocol only takes up its partitions again.
  if (!isClassic(self) && generation >= 0) return reconcile(self, withConsumer(freed, { rejoins: false }));
  const after = withConsumer(freed, { phase: 'joining', rejoins: false });
  if (!isClassic(self)) {
    const id = member === '' ? `${self.id}-${self.random(1_000_000)}` : member;
    return sendHeartbeat(self, withConsumer(after, { member: id, assigned: [] }), JOINS, true);
  }
  const strategy = config['partition.assignment.strategy'];
  const request: RequestBody = {
    kind: 'JoinGroup',
    group: config['group.id'],
    member,
    instance: instanceOf(self),
    topics: subscriptionOf(config),
    strategy,
    // With the eager sticky assignor the member has revoked everything, so it reports its previous assignment.
    owned: strategy === 'sticky' ? assigned : ownedBy(freed),
    session: config['session.timeout.ms'] * MILLISECOND,
    patience: config['max.poll.interval.ms'] * MILLISECOND,
  };
  return ask(self, after, coordinator, request, { foreground: true });
}

/** Gives up the partitions that the assignment lacks, and adds its new ones. */
function reconcile(self: Process, state: ClientState): ClientState {
  const { assigned: partitions, generation, rejoins } = state.consumes!;
  const owned = ownedBy(state);
  const revokes = owned.some((partition) => !partitions.includes(partition));
  // The cooperative assignor revokes without an automatic commit (`ConsumerCoordinator.onJoinComplete`).
  const commits = revokes && !(isCooperative(self) && self.config['enable.auto.commit']);
  const kept = letGo(self, commits ? commit(self, state) : state, partitions);
  const added = partitions.filter((partition) => !owned.includes(partition));
  self.note('kafka.assigned', {
    node: self.id,
    group: self.config['group.id'],
    partitions,
    added: added.length,
    generation,
    form: partitions.length === 0 ? 'none' : null,
  });
  const after = withConsumer(restartInterval(self, kept), {
    reconciles: false,
    // A second rebalance hands out the partitions that this consumer has just revoked.
    rejoins: rejoins || (revokes && isCooperative(self)),
    reading: [...kept.consumes!.reading, ...added.map(newReading)],
  });
  return isClassic(self) ? after : sendHeartbeat(self, after, generation, true);
}

/** Fetches the committed offsets of the partitions that have no position yet. */
function askForOffsets(self: Process, state: ClientState, coordinator: Endpoint): ClientState {
  const lacking = state.consumes!.reading.filter(({ next, resets }) => next === null && !resets);
  if (lacking.length === 0 || isAsking(state, 'OffsetFetch')) return state;
  const partitions = lacking.map(({ partition }) => partition);
  return ask(self, state, coordinator, { kind: 'OffsetFetch', group: self.config['group.id'], partitions });
}

/** Makes a consumer close. `KafkaConsumer.close` gives its last commit 30 s, and at most the time of one request. */
export function beginClosing(self: Process, state: ClientState): ClientState {
  const wait = Math.min(30_000, self.config['request.timeout.ms']) * MILLISECOND;
  if (state.consumes) self.setTimer('close', wait, true);
  return withConsumer(state, { closing: true });
}

/** Commits finished work, and leaves so that the group need not wait for a session timeout (`KafkaConsumer.close`). */
export function close(self: Process, state: ClientState): ClientState {
  const consumer = state.consumes!;
  // The commit is synchronous, and goes to the next coordinator if this one fails.
  if (consumer.phase === 'stable' && !consumer.rejoins && !isTransactional(self) && offsetsDone(consumer).length > 0) {
    return isAsking(state, 'OffsetCommit') ? state : commit(self, state);
  }
  return withConsumer(leave(self, letGo(self, commit(self, state), [])), { phase: 'left' });
}

// ── The coordinator's responses ──

export function joined(
  self: Process,
  state: ClientState,
  coordinator: Endpoint,
  { error, member, generation, leader, members, strategy, partitions: all }: ResponseOf<'JoinGroupResponse'>,
): ClientState {
  if (error === 'MEMBER_ID_REQUIRED') return withConsumer(state, { member });
  if (error !== 'NONE') return refused(self, state, error);
  const assignments = member === leader ? assign(strategy, all, members) : [];
  for (const { member: who, partitions } of assignments) {
    self.note('kafka.assign', {
      node: self.id,
      group: self.config['group.id'],
      member: who.slice(0, who.lastIndexOf('-')),
      partitions,
      strategy,
      form: partitions.length === 0 ? 'none' : null,
    });
  }
  const after = withConsumer(state, { phase: 'syncing', coordinator, generation, member });
  self.setTimer('heartbeat', self.config['heartbeat.interval.ms'] * MILLISECOND, true);
  renewSession(self);
  return ask(self, after, coordinator, { kind: 'SyncGroup', ...memberOf(self, after), assignments });
}

export function synced(
  self: Process,
  state: ClientState,
  { error, partitions }: ResponseOf<'SyncGroupResponse'>,
): ClientState {
  if (error !== 'NONE') return refused(self, state, error);
  return withConsumer(state, { phase: 'stable', rejoins: false, assigned: partitions, reconciles: true });
}

export function assignedByHeartbeat(
  self: Process,
  state: ClientState,
  { error, generation, interval, partitions }: ResponseOf<'ConsumerGroupHeartbeatResponse'>,
): ClientState {
  const { assigned, reconciles, phase } = state.consumes!;
  if (phase === 'left' || phase === 'unjoined') return state;
  self.setTimer('heartbeat', interval, true);
  if (error !== 'NONE') return refused(self, withConsumer(state, { interval }), error);
  const isSame = assigned.length === partitions.length && assigned.every((each) => partitions.includes(each));
  return withConsumer(state, {
    phase: 'stable',
    generation,
    interval,
    assigned: partitions,
    reconciles: reconciles || !isSame,
  });
}

export function offsetsKnown(
  self: Process,
  state: ClientState,
  { error, offsets }: ResponseOf<'OffsetFetchResponse'>,
): ClientState {
  // `poll` throws this error. A transactional program also asks after an abort, where Java's only seeks.
  if (error === 'UNKNOWN_MEMBER_ID' && !isTransactional(self)) return fail(self, state, error);
  if (error !== 'NONE') return refused(self, state, error);
  for (const { partition, offset } of offsets) {
    if (offset >= 0) self.note('kafka.resume', { node: self.id, group: self.config['group.id'], partition, offset });
  }
  return beginAt(self, state, offsets, 'committed');
}

/** Handles the error of a response, unless it concerns an earlier generation or comes during a rebalance. */
export function refusedAs(self: Process, state: ClientState, request: RequestBody, error: ErrorName): ClientState {
  const { phase, generation } = state.consumes!;
  // In the consumer protocol only a heartbeat ends the membership, so the member reads on (`CommitRequestManager`).
  if (!isClassic(self) && error === 'UNKNOWN_MEMBER_ID') return state;
  const isCurrent = phase === 'stable' && 'generation' in request && request.generation === generation;
  return error !== 'NONE' && isCurrent ? refused(self, state, error) : state;
}

/** Handles an unknown member, a stale generation, or a broker that is not the coordinator. */
export function refused(self: Process, state: ClientState, error: ErrorName): ClientState {
  const { phase, reading, uncommitted, member, coordinator } = state.consumes!;
  if (phase === 'left') return state;
  const group = self.config['group.id'];
  switch (error) {
    case 'NOT_COORDINATOR':
    case 'NOT_LEADER_OR_FOLLOWER':
    case 'COORDINATOR_NOT_AVAILABLE': {
      // A classic consumer closes the connection, so no request times out there and makes it renew its metadata.
      const after = isClassic(self) && coordinator !== null ? disconnect(self, state, coordinator) : state;
      return later(self, withConsumer(commitFailed(after), { coordinator: null }));
    }
    case 'REBALANCE_IN_PROGRESS':
      return withConsumer(state, { rejoins: true });
    case 'UNKNOWN_MEMBER_ID':
    case 'ILLEGAL_GENERATION': {
      self.note('kafka.fenced', { node: self.id, group, partitions: reading.length, uncommitted: uncommitted.length });
      const after = withoutGeneration(self, state);
      return error === 'ILLEGAL_GENERATION' ? withConsumer(after, { member }) : after;
    }
    case 'FENCED_INSTANCE_ID':
    case 'UNRELEASED_INSTANCE_ID':
    case 'INCONSISTENT_GROUP_PROTOCOL':
      return fail(self, state, error);
    default:
      return later(self, state);
  }
}

function fail(self: Process, state: ClientState, error: ErrorName): ClientState {
  self.note('kafka.failed', { node: self.id, group: self.config['group.id'], error });
  return withConsumer(withoutGeneration(self, state), { closing: true });
}

/**
 * The consumer is no member any more. Its program does not know that: it finishes its batch, cannot commit, and loses
 * its partitions with the next `poll` (`AbstractCoordinator.resetStateAndRejoin`).
 */
function withoutGeneration(self: Process, state: ClientState): ClientState {
  const pending = state.pending.filter(({ request }) => !joining.includes(request.kind));
  const member = isClassic(self) ? '' : state.consumes!.member;
  return withConsumer(
    { ...state, pending },
    { phase: 'unjoined', member, generation: -1, rejoins: true, assigned: [], reconciles: false },
  );
}

// ── Heartbeats ──

export function heartbeat(self: Process, state: ClientState): ClientState {
  const { phase, generation, interval } = state.consumes!;
  if (phase === 'left' || phase === 'unjoined') return state;
  self.setTimer('heartbeat', isClassic(self) ? self.config['heartbeat.interval.ms'] * MILLISECOND : interval, true);
  // A classic consumer does not wait for the last response.
  const isDue = generation >= 0 && !isAsking(state, 'ConsumerGroupHeartbeat');
  return isDue ? sendHeartbeat(self, state, generation, false) : state;
}

function sendHeartbeat(self: Process, state: ClientState, generation: number, foreground: boolean): ClientState {
  const { config } = self;
  const { coordinator } = state.consumes!;
  if (coordinator === null) return state;
  const member = { ...memberOf(self, state), generation };
  if (isClassic(self)) return ask(self, state, coordinator, { kind: 'Heartbeat', ...member });
  const wishes = { topics: subscriptionOf(config), assignor: config['group.remote.assignor'], owned: ownedBy(state) };
  return ask(self, state, coordinator, { kind: 'ConsumerGroupHeartbeat', ...member, ...wishes }, { foreground });
}

/** The program has not called `poll` for `max.poll.interval.ms`. */
export function tooSlow(self: Process, state: ClientState): ClientState {
  const { polled, polledAt, generation } = state.consumes!;
  if (generation < 0) return state;
  self.note('kafka.too-slow', {
    node: self.id,
    group: self.config['group.id'],
    records: polled.length,
    waited: Math.round((self.monotonic - polledAt) / MILLISECOND),
  });
  return leave(self, state);
}

/** A static member keeps its partitions until its session ends (`AbstractCoordinator.maybeLeaveGroup`). */
function leave(self: Process, state: ClientState): ClientState {
  const { coordinator, member, phase } = state.consumes!;
  const isStatic = instanceOf(self) !== '';
  const after = withoutGeneration(self, state);
  if (coordinator === null || member === '' || phase === 'unjoined') return after;
  if (!isClassic(self)) {
    return withoutGeneration(self, sendHeartbeat(self, after, isStatic ? LEAVES_FOR_NOW : LEAVES, true));
  }
  const request = { kind: 'LeaveGroup', group: self.config['group.id'], member } as const;
  return isStatic ? after : ask(self, after, coordinator, request, { foreground: true });
}

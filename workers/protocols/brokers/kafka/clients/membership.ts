/**
 * How a consumer is a member of its group: it finds the coordinator, joins, gets its partitions, and says again and
 * again that it lives.
 */
import { MILLISECOND } from '../../../../core/model/time.ts';
import type { NodeId } from '../../../../core/model/topology.ts';
import { assign } from './assigning.ts';
import { anyBroker, ask } from './client.ts';
import { askWhereToBegin, beginAt, commit, fetchMore, poll, withConsumer, work } from './consumer.ts';
import { topicPartitions } from '../metadata.ts';
import type { ResponseBody, ErrorName } from '../messages.ts';
import type { ClientState, Process, Reading } from '../state.ts';

/** Eager strategies let go of everything before they share out; the cooperative one only of what moves (KIP-429). */
function isCooperative(self: Process): boolean {
  return self.config['partition.assignment.strategy'] === 'cooperative-sticky';
}

function ownedBy({ consumes }: ClientState): readonly string[] {
  return consumes!.reading.map(({ partition }) => partition);
}

/**
 * Goes on from wherever the member stands: it finds the coordinator, and joins unless it belongs to the present
 * generation.
 */
export function goOn(self: Process, state: ClientState): ClientState {
  const { coordinator, phase, rejoins, polled } = state.consumes!;
  const isAsking = state.pending.some(
    ({ request }) =>
      (request.kind === 'FindCoordinator' && request.of === 'group') ||
      request.kind === 'JoinGroup' ||
      request.kind === 'SyncGroup',
  );
  if (phase === 'left' || isAsking) return state;
  if (coordinator === null) {
    const node = anyBroker(self, state);
    return node === undefined
      ? state
      : ask(self, state, node, { kind: 'FindCoordinator', key: self.config['group.id'], of: 'group' });
  }
  if (phase !== 'stable') return joinGroup(self, state, coordinator);
  // Until the program calls `poll`, it goes on with what it has taken.
  if (rejoins) return polled.length > 0 ? state : joinGroup(self, state, coordinator);
  return askForOffsets(self, state);
}

function joinGroup(self: Process, state: ClientState, coordinator: NodeId): ClientState {
  const { config } = self;
  const { member } = state.consumes!;
  const freed = isCooperative(self) ? state : letGo(self, state, []);
  const patience = config['max.poll.interval.ms'] * MILLISECOND;
  const session = config['session.timeout.ms'] * MILLISECOND;
  const { topic, 'group.id': group, 'partition.assignment.strategy': strategy } = config;
  const asked = ask(
    self,
    withConsumer(freed, { phase: 'joining', rejoins: false }),
    coordinator,
    { kind: 'JoinGroup', group, member, topic, strategy, owned: ownedBy(freed), session, patience },
    { patience },
  );
  // During the rebalance the consumer goes on reading the partitions that it keeps.
  return poll(self, asked);
}

/** Commits how far it has got, and reads only these partitions on. */
function letGo(self: Process, state: ClientState, keeps: readonly string[]): ClientState {
  const { reading, fetched, polled, uncommitted } = state.consumes!;
  const gone = reading.filter(({ partition }) => !keeps.includes(partition)).map(({ partition }) => partition);
  if (gone.length === 0) return state;
  const after = self.config['enable.auto.commit'] ? commit(self, state) : state;
  self.note('kafka.revoke', {
    node: self.id,
    group: self.config['group.id'],
    partitions: gone,
    fetched: fetched.filter(({ partition }) => gone.includes(partition)).length,
  });
  const stays = ({ partition }: { readonly partition: string }): boolean => keeps.includes(partition);
  const left = withConsumer(after, {
    reading: reading.filter(stays),
    fetched: fetched.filter(stays),
    polled: polled.filter(stays),
    uncommitted: uncommitted.filter(stays),
  });
  if (polled.length === 0 || stays(polled[0]!)) return left;
  self.clearTimer('handled');
  return work(self, left);
}

export function found(self: Process, state: ClientState, node: NodeId | null): ClientState {
  if (node === null || state.silent.includes(node)) {
    retryJoining(self);
    return state;
  }
  return goOn(self, withConsumer(state, { coordinator: node }));
}

function retryJoining(self: Process): void {
  self.setTimer('join', self.config['retry.backoff.ms'] * MILLISECOND, true);
}

export function joined(
  self: Process,
  state: ClientState,
  coordinator: NodeId,
  answer: Extract<ResponseBody, { kind: 'JoinGroupResponse' }>,
): ClientState {
  const { error, member, generation, leader, members, strategy } = answer;
  if (error !== 'NONE') {
    return error === 'MEMBER_ID_REQUIRED' ? goOn(self, withConsumer(state, { member })) : refused(self, state, error);
  }
  const assignments = member === leader ? assign(strategy, topicPartitions(self.config), members) : [];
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
  beat(self);
  return ask(self, after, coordinator, {
    kind: 'SyncGroup',
    group: self.config['group.id'],
    generation,
    member,
    assignments,
  });
}

function beat(self: Process): void {
  self.setTimer('heartbeat', self.config['heartbeat.interval.ms'] * MILLISECOND, true);
}

/** The consumer has its assignment, and continues at the group's committed offsets. */
export function synced(
  self: Process,
  state: ClientState,
  { error, partitions }: Extract<ResponseBody, { kind: 'SyncGroupResponse' }>,
): ClientState {
  if (error !== 'NONE') return refused(self, state, error);
  const owned = ownedBy(state);
  const isTaken = owned.some((partition) => !partitions.includes(partition));
  const kept = letGo(self, state, partitions);
  const added = partitions.filter((partition) => !owned.includes(partition));
  const fresh = added.map((partition): Reading => ({ partition, next: null, position: -1, committed: -1, end: 0 }));
  const after = withConsumer(kept, { phase: 'stable', rejoins: false, reading: [...kept.consumes!.reading, ...fresh] });
  self.note('kafka.assigned', {
    node: self.id,
    group: self.config['group.id'],
    partitions,
    added: added.length,
    generation: state.consumes!.generation,
    form: partitions.length === 0 ? 'none' : null,
  });
  // A second rebalance hands out the partitions that this consumer has just revoked.
  if (isTaken && isCooperative(self)) return goOn(self, withConsumer(after, { rejoins: true }));
  return askForOffsets(self, after);
}

/** Fetches the committed offsets of the partitions that have no position yet. */
function askForOffsets(self: Process, state: ClientState): ClientState {
  const { coordinator, reading } = state.consumes!;
  const partitions = reading.filter(({ next }) => next === null).map(({ partition }) => partition);
  const isAsking = state.pending.some(({ request }) => request.kind === 'OffsetFetch');
  if (coordinator === null || partitions.length === 0 || isAsking) {
    return poll(self, fetchMore(self, state));
  }
  return ask(self, state, coordinator, { kind: 'OffsetFetch', group: self.config['group.id'], partitions });
}

export function offsetsKnown(
  self: Process,
  state: ClientState,
  { error, offsets }: Extract<ResponseBody, { kind: 'OffsetFetchResponse' }>,
): ClientState {
  if (error !== 'NONE') return refused(self, state, error);
  const known = offsets.filter(({ offset }) => offset >= 0);
  const unknown = offsets.filter(({ offset }) => offset < 0).map(({ partition }) => partition);
  for (const { partition, offset } of known) {
    self.note('kafka.resume', { node: self.id, group: self.config['group.id'], partition, offset });
  }
  const after = beginAt(self, state, known);
  const reading = after.consumes!.reading.map((was) => ({
    ...was,
    committed: known.find(({ partition }) => partition === was.partition)?.offset ?? was.committed,
  }));
  const next = withConsumer(after, { reading });
  return unknown.length > 0 ? askWhereToBegin(self, next, unknown) : next;
}

/** The coordinator does not know this member, or not this generation, or is none. */
export function refused(self: Process, state: ClientState, error: ErrorName): ClientState {
  switch (error) {
    case 'NOT_COORDINATOR':
      retryJoining(self);
      return withConsumer(state, { coordinator: null });
    case 'REBALANCE_IN_PROGRESS':
      return goOn(self, withConsumer(state, { rejoins: true }));
    case 'UNKNOWN_MEMBER_ID':
    case 'ILLEGAL_GENERATION': {
      // The partitions may belong to another member by now, so they are dropped without a commit.
      self.note('kafka.fenced', {
        node: self.id,
        group: self.config['group.id'],
        partitions: state.consumes!.reading.length,
        uncommitted: state.consumes!.uncommitted.length,
      });
      self.clearTimer('handled');
      const member = error === 'UNKNOWN_MEMBER_ID' ? '' : state.consumes!.member;
      const expelled = withConsumer(state, {
        member,
        generation: -1,
        reading: [],
        fetched: [],
        polled: [],
        uncommitted: [],
        phase: 'unjoined',
      });
      return goOn(self, expelled);
    }
    default:
      retryJoining(self);
      return state;
  }
}

/** Sends a heartbeat, or leaves the group if the program has not called `poll` for too long. */
export function heartbeat(self: Process, state: ClientState): ClientState {
  const { phase, coordinator, generation, member, polled, polledAt } = state.consumes!;
  if (phase === 'left' || phase === 'unjoined') return state;
  beat(self);
  const group = self.config['group.id'];
  const pollIntervalMax = self.config['max.poll.interval.ms'] * MILLISECOND;
  const isTooSlow = polled.length > 0 && self.monotonic - polledAt > pollIntervalMax;
  if (isTooSlow && coordinator !== null && member !== '') {
    self.note('kafka.too-slow', {
      node: self.id,
      group,
      records: polled.length,
      waited: Math.round((self.monotonic - polledAt) / MILLISECOND),
    });
    return withConsumer(ask(self, state, coordinator, { kind: 'LeaveGroup', group, member }), {
      member: '',
      generation: -1,
      rejoins: true,
    });
  }
  if (coordinator === null || generation < 0 || state.pending.some(({ request }) => request.kind === 'Heartbeat')) {
    return state;
  }
  return ask(self, state, coordinator, { kind: 'Heartbeat', group, generation, member });
}

/** Closes the consumer: commits finished work, and leaves so that the group need not wait for a session timeout. */
export function leaveGroup(self: Process, state: ClientState): ClientState {
  const { coordinator, member } = state.consumes!;
  const freed = letGo(self, state, []);
  self.clearTimer('handled');
  const after =
    coordinator === null || member === ''
      ? freed
      : ask(
          self,
          freed,
          coordinator,
          { kind: 'LeaveGroup', group: self.config['group.id'], member },
          { foreground: true },
        );
  return withConsumer(after, { phase: 'left', member: '', generation: -1 });
}

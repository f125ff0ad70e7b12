/** Why a Kafka cluster cannot take or deliver messages. */
import type { Condition, ConditionFinder, ConditionKind } from '../../../core/model/condition.ts';
import type { WorldView } from '../../../core/model/invariant.ts';
import { MILLISECOND } from '../../../core/model/time.ts';
import type { NodeId } from '../../../core/model/topology.ts';
import { grouped } from '../../../core/util/list.ts';
import { tableValues } from '../../../core/util/table.ts';
import { configOf, stateOf } from '../../shared/folds/access.ts';
import { busyConsumers, findNoBroker, missingMajority, nodesOf } from '../../shared/folds/conditions.ts';
import { isRunning } from '../../shared/folds/quorum.ts';
import { neededOf } from './broker/producing.ts';
import { brokerAt } from './checks.ts';
import { findWorkingLeader, listPartitions } from './leaders.ts';
import { kafka } from './protocol.ts';
import type { Config, ConsumerState, Group } from './state.ts';

const controllersWithoutMajority = missingMajority({ en: 'controllers', zh: '个控制器' }, ['brokers']);

const noLeader: ConditionKind = {
  name: 'no-leader',
  text: {
    en: '{count} of {all} {all:partition|partitions} {count:has|have} no leader',
    zh: '{all} 个分区中有 {count} 个没有 leader',
  },
  label: { en: '{count} of {all} without leader', zh: '{count}/{all} 分区无 leader' },
  settings: ['default.replication.factor', 'brokers', 'broker.session.timeout.ms'],
};

const tooFewInSync: ConditionKind = {
  name: 'in-sync',
  text: {
    en: '{count} of {all} copies {count:is|are} in sync, and {needed} are needed',
    zh: '{all} 个副本中有 {count} 个保持同步，至少需要 {needed} 个',
  },
  label: { en: '{count} of {all} in sync, {needed} needed', zh: '{count}/{all} 同步，需 {needed} 个' },
  settings: ['default.replication.factor', 'min.insync.replicas'],
};

const idleConsumers: ConditionKind = {
  name: 'idle-consumers',
  text: {
    en: '{partitions} {partitions:partition|partitions} for {consumers} consumers, so <n>{idle}</n> {idle:is|are} idle',
    zh: '{consumers} 个消费者只有 {partitions} 个分区可分，<n>{idle}</n> 空闲',
  },
  label: {
    en: '{partitions} {partitions:partition|partitions}, {consumers} consumers',
    zh: '{partitions} 个分区，{consumers} 个消费者',
  },
  settings: ['partitions'],
};

const deadMember: ConditionKind = {
  name: 'dead-member',
  text: {
    en: '<n>{member}</n> is not running, and still has {count} {count:partition|partitions}',
    zh: '<n>{member}</n> 已不在运行，却仍占着 {count} 个分区',
  },
  label: { en: 'waits for <n>{member}</n>', zh: '等待 <n>{member}</n>' },
  settings: ['session.timeout.ms'],
};

const rebalancing: ConditionKind = {
  name: 'rebalancing',
  text: { en: 'a consumer group is rebalancing', zh: '消费者组正在再平衡' },
  label: { en: 'rebalancing', zh: '正在再平衡' },
  settings: ['session.timeout.ms', 'max.poll.interval.ms'],
  mustLast: true,
};

const latePoll: ConditionKind = {
  name: 'late-poll',
  text: {
    en: '<n>{member}</n> has left its group, because one batch takes longer than max.poll.interval.ms',
    zh: '<n>{member}</n> 处理一批消息的时间超过 max.poll.interval.ms，已退出消费者组',
  },
  label: { en: '<n>{member}</n> polls too late', zh: '<n>{member}</n> 拉取超时' },
  settings: ['max.poll.records', 'max.poll.interval.ms'],
};

function findAtPartitions(worldView: WorldView, config: Config, waitsForAll: boolean): Condition[] {
  const partitions = [...listPartitions(worldView)];
  const led = partitions.filter(([, partition]) => findWorkingLeader(partition, worldView) !== null);
  const [count, all, nodes] = [partitions.length - led.length, partitions.length, config.brokers];
  const short = led
    .map(([name, known]) => ({
      count: known.isr.length,
      all: known.replicas.length,
      needed: neededOf({ config }, name, known),
    }))
    .filter((copies) => waitsForAll && copies.count < copies.needed);
  const distinct = [...grouped(short, (copies) => JSON.stringify(copies)).values()];
  return [
    ...(count > 0 ? [{ kind: noLeader, nodes, args: { count, all } }] : []),
    ...distinct.map(([args]) => ({ kind: tooFewInSync, nodes, args: args! })),
  ];
}

function findAtGroup(worldView: WorldView, { phase, members }: Group, nodes: readonly NodeId[]): Condition[] {
  if (phase !== 'Stable') return phase === 'Empty' ? [] : [{ kind: rebalancing, nodes, args: {} }];
  const dead = members.filter(({ node, partitions }) => partitions.length > 0 && !isRunning(worldView, node));
  const idle = members.flatMap(({ node, partitions }) => (partitions.length === 0 ? node : [])).sort();
  const partitions = members.flatMap((member) => member.partitions).length;
  const hasTooFew = partitions > 0 && partitions < members.length;
  return [
    ...dead.map(({ node, partitions: own }) => ({
      kind: deadMember,
      nodes,
      args: { member: node, count: own.length },
    })),
    ...(hasTooFew ? [{ kind: idleConsumers, nodes, args: { partitions, consumers: members.length, idle } }] : []),
  ];
}

type Consumer = { readonly node: NodeId; readonly config: Config; readonly state: ConsumerState };

function findAtConsumers(
  worldView: WorldView,
  consumers: readonly Consumer[],
  brokers: readonly NodeId[],
): Condition[] {
  const isLate = ({ node, config, state }: Consumer): boolean =>
    state.generation < 0 &&
    state.polled.length > 0 &&
    worldView.ownTime(node, worldView.time) - state.polledAt >= config['max.poll.interval.ms'] * MILLISECOND;
  const hasWaiting = ({ state: { polled, fetched, reading } }: Consumer): boolean =>
    polled.length + fetched.length > reading.length;
  const groups = grouped(
    consumers.filter(({ state }) => state.reading.length > 0),
    ({ config }) => config['group.id'],
  );
  return [
    ...consumers.filter(isLate).map(({ node }) => ({ kind: latePoll, nodes: brokers, args: { member: node } })),
    ...[...groups.values()]
      .filter((members) => members.every(hasWaiting))
      .map((members) => ({ kind: busyConsumers, nodes: members.map(({ node }) => node), args: {} })),
  ];
}

export const kafkaConditions: ConditionFinder = {
  on: ['routes', 'kafka.lead', 'kafka.generation', 'kafka.rebalance', 'kafka.too-slow'],
  isSampled: true,
  find(worldView) {
    const all = nodesOf(worldView, kafka.name).map((node) => ({ node, config: configOf(kafka, worldView, node)! }));
    const config = all.find(({ node, config: { brokers } }) => brokers.includes(node))?.config;
    if (!config) return [];
    const { brokers, controllers } = config;
    const down = findNoBroker(worldView, brokers);
    if (down.length > 0) return down;
    const waitsForAll = all.some(({ node, config: { producers, acks } }) => producers.includes(node) && acks === 'all');
    const running = all.filter(({ node }) => isRunning(worldView, node));
    const groups = running.flatMap(({ node }) => {
      const broker = brokerAt(worldView, node);
      return broker ? tableValues(broker.groups) : [];
    });
    const consumers = running.flatMap((each) => {
      const state = stateOf(kafka, worldView, each.node);
      return state && state.role !== 'broker' && state.consumes ? [{ ...each, state: state.consumes }] : [];
    });
    return [
      ...controllersWithoutMajority(worldView, controllers.length > 0 ? controllers : brokers),
      ...findAtPartitions(worldView, config, waitsForAll),
      ...groups.flatMap((group) => findAtGroup(worldView, group, brokers)),
      ...findAtConsumers(worldView, consumers, brokers),
    ];
  },
};

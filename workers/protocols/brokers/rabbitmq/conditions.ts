/** Why a RabbitMQ cluster cannot take or deliver messages. */
import type { Condition, ConditionFinder, ConditionKind } from '../../../core/model/condition.ts';
import type { NodeId } from '../../../core/model/topology.ts';
import { grouped } from '../../../core/util/list.ts';
import { tableGet } from '../../../core/util/table.ts';
import { configOf, stateOf } from '../../shared/folds/access.ts';
import { busyConsumers, findNoBroker, missingMajority, nodesOf } from '../../shared/folds/conditions.ts';
import { isRunning } from '../../shared/folds/quorum.ts';
import { rabbitmq } from './protocol.ts';
import type { BrokerState, ClientState } from './state.ts';

const brokersWithoutMajority = missingMajority({ en: 'brokers', zh: '个 broker ' }, ['brokers']);

const heldBack: ConditionKind = {
  name: 'prefetch',
  text: {
    en: '<n>{consumer}</n> holds up to {peak} waiting messages, while other consumers have none',
    zh: '<n>{consumer}</n> 最多积压了 {peak} 条消息，其他消费者却没有积压',
  },
  label: { en: '<n>{consumer}</n> holds up to {peak}', zh: '<n>{consumer}</n> 最多积压 {peak} 条' },
  settings: ['prefetch'],
  mustLast: true,
};

const queueDown: ConditionKind = {
  name: 'queue-down',
  text: { en: 'the classic queue {queue} is on no running broker', zh: '经典队列 {queue} 所在的 broker 不在运行' },
  label: { en: '{queue} is down', zh: '{queue} 不可用' },
  settings: ['default_queue_type'],
};

const memoryAlarm: ConditionKind = {
  name: 'memory-alarm',
  text: { en: 'a memory alarm blocks the publishers', zh: '内存告警，生产者被阻塞' },
  label: { en: 'memory alarm', zh: '内存告警' },
  settings: ['max-length', 'vm_memory_high_watermark.absolute'],
};

type Consumer = { readonly node: NodeId; readonly queue: string; readonly state: ClientState };

/** A consumer that is merely a message or two behind by chance holds nothing back. */
const HELD_MIN = 5;

function findAtQueue(consumers: readonly Consumer[], ready: number, nodes: readonly NodeId[]): Condition[] {
  const waitingAt = ({ state }: Consumer): number => state.line.length - state.begun;
  if (consumers.every((each) => waitingAt(each) > 0 || (ready > 0 && each.state.begun > 0))) {
    return [{ kind: busyConsumers, nodes: consumers.map(({ node }) => node), args: {} }];
  }
  return consumers
    .filter((each) => waitingAt(each) >= HELD_MIN)
    .map((each) => ({ kind: heldBack, nodes, args: { consumer: each.node }, peak: waitingAt(each) }));
}

function countReady(brokers: readonly BrokerState[], queue: string): number {
  return Math.max(0, ...brokers.map(({ queues }) => tableGet(queues, queue)?.ready.size ?? 0));
}

export const rabbitmqConditions: ConditionFinder = {
  on: ['routes', 'rabbitmq.alarm', 'rabbitmq.alarm-cleared'],
  isSampled: true,
  find(worldView) {
    const all = nodesOf(worldView, rabbitmq.name);
    const nodes = all.length > 0 ? configOf(rabbitmq, worldView, all[0]!)!.brokers : [];
    const running = all.flatMap((node) => {
      const state = isRunning(worldView, node) && stateOf(rabbitmq, worldView, node);
      return state ? [{ node, state }] : [];
    });
    const brokers = running.flatMap(({ state }) => (state.role === 'broker' ? state : []));
    if (brokers.length === 0) return findNoBroker(worldView, nodes);
    const consumers = running.flatMap(({ node, state }) =>
      state.role === 'client' && state.part === 'consumer' && state.prefetch !== null
        ? [{ node, state, queue: configOf(rabbitmq, worldView, node)!.consume.join() }]
        : [],
    );
    const { queues } = brokers[0]!.definitions;
    const isSomeDown = brokers.length < nodes.length;
    const lost = queues.filter(
      ({ name, quorum }) => isSomeDown && !quorum && brokers.every((each) => !tableGet(each.queues, name)),
    );
    return [
      ...(queues.some(({ quorum }) => quorum) ? brokersWithoutMajority(worldView, nodes) : []),
      ...lost.map(({ name }) => ({ kind: queueDown, nodes, args: { queue: name } })),
      ...(brokers.some(({ memory }) => memory.alarm) ? [{ kind: memoryAlarm, nodes, args: {} }] : []),
      ...[...grouped(consumers, ({ queue }) => queue)].flatMap(([queue, own]) =>
        findAtQueue(own, countReady(brokers, queue), nodes),
      ),
    ];
  },
};

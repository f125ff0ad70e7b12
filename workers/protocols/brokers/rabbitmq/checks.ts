/** What must hold in every run, and which rules can be turned off to see it fail. */
import type { TapeEvent } from '../../../core/model/event.ts';
import type { Invariant, WorldView, Metric } from '../../../core/model/invariant.ts';
import { extended } from '../../../core/util/json.ts';
import { joinNames } from '../../../core/util/names.ts';
import type { BugSwitch } from '../../../core/model/protocol.ts';
import { emptyTable, tableGet, tableSet, tableValues, type Table } from '../../../core/util/table.ts';
import { configOf, stateOf, isEventOf } from '../../shared/folds/access.ts';
import { notesOf } from '../../shared/folds/notes.ts';
import { deliveryMetrics, handledOnce, nothingLost } from '../delivery/delivery.ts';
import type { Copy } from '../delivery/ledger.ts';
import { rabbitmq } from './protocol.ts';
import type { Delivery, Item } from './state.ts';

export const rabbitmqBugs: readonly BugSwitch[] = [
  {
    name: 'unacknowledged-forgotten',
    rule: 'RabbitMQ, Consumer Acknowledgements: what a consumer had not acknowledged is requeued when its connection closes',
  },
  {
    name: 'requeued-last',
    rule: 'RabbitMQ, Queues: a requeued message goes back to its original position, if that is possible',
  },
  {
    name: 'confirmed-unsynced',
    rule: 'RabbitMQ, Publisher Confirms: a persistent message is confirmed when it is on the disk',
  },
  {
    name: 'prefetch-ignored',
    rule: 'AMQP 0-9-1, basic.qos: no more deliveries than the prefetch count while none is acknowledged',
  },
  {
    name: 'copy-for-each-binding',
    rule: 'AMQP 0-9-1, section 3.1.3: a queue gets one copy, however many of its bindings match',
  },
];

/** Messages that a broker has sent to consumers in this event, and to whom. */
function deliveredIn(event: TapeEvent): readonly (Delivery & { readonly to: string })[] {
  const deliveries: (Delivery & { readonly to: string })[] = [];
  if (!isEventOf(rabbitmq, event)) return deliveries;
  for (const effect of event.effects) {
    if (effect.kind !== 'send') continue;
    const { message } = effect;
    if (message.kind === 'Deliver') deliveries.push(extended(message, { to: effect.to }));
  }
  return deliveries;
}

/**
 * The numbers of the requeued messages, by queue, producer and priority. No later number may be delivered before these.
 */
type Returned = Table<readonly number[]>;

function without(returned: Returned, key: string, number: number): Returned {
  const numbers = tableGet(returned, key);
  if (!numbers?.includes(number)) return returned;
  const others = numbers.filter((each) => each !== number);
  return tableSet(returned, key, others);
}

const inOrder: Invariant<Returned> = {
  name: 'rabbitmq.requeued-first',
  source: 'RabbitMQ, Queues, "Message Ordering": requeued messages keep their place before those that came later',
  sense: 'always',
  on: ['broker.return', 'broker.lose', 'rabbitmq.dead-letter', 'receive', 'told', 'timer', 'start'],
  initial: emptyTable<readonly number[]>(),
  step(value, event, _worldView, broken) {
    let all = value;
    if (!isEventOf(rabbitmq, event)) return all;
    if (event.input.kind === 'start') return emptyTable<readonly number[]>();

    for (const effect of event.effects) {
      if (effect.kind === 'send' && effect.message.kind === 'Deliver') {
        const { queue, origin, number, priority = 0 } = effect.message;
        const key = joinNames([queue, origin, String(priority)]);
        const before = (tableGet(all, key) ?? []).find((each) => each < number);
        if (before !== undefined) broken({ node: event.node, group: queue, number, before });
        all = without(all, key, number);
      } else if (effect.kind === 'note' && effect.key === 'broker.return') {
        const key = joinNames([effect.args['group'], effect.args['origin'], effect.args['priority'] ?? 0].map(String));
        all = tableSet(all, key, [...(tableGet(all, key) ?? []), Number(effect.args['number'])]);
      } else if (effect.kind === 'note' && (effect.key === 'broker.lose' || effect.key === 'rabbitmq.dead-letter')) {
        const stem = joinNames([effect.args['group'], effect.args['origin'], ''].map(String));
        for (const key of all.chunks.flatMap(({ keys }) => keys)) {
          if (key.startsWith(stem)) all = without(all, key, Number(effect.args['number']));
        }
      }
    }
    return all;
  },
};

const oneCopy: Invariant = {
  name: 'rabbitmq.one-copy',
  source:
    'AMQP 0-9-1, section 3.1.3.3, and RabbitMQ, Exchanges: a queue gets one copy, however many of its bindings match',
  sense: 'always',
  on: ['broker.store'],
  initial: null,
  step(value, event, _worldView, broken) {
    if (!isEventOf(rabbitmq, event)) return value;
    const { node, input } = event;
    if (input.kind !== 'receive' || input.message.kind !== 'Publish') return value;
    const { number, origin } = input.message;
    const groups = notesOf(event, 'broker.store')
      .filter((args) => args['number'] === number && args['origin'] === origin)
      .map((args) => String(args['group']));
    const twice = groups.find((group, at) => groups.indexOf(group) < at);
    if (twice !== undefined) broken({ node, origin, number, group: twice });
    return value;
  },
};

const prefetchKept: Invariant = {
  name: 'rabbitmq.prefetch',
  source: 'AMQP 0-9-1, basic.qos',
  sense: 'always',
  on: ['receive', 'told', 'timer'],
  initial: null,
  step(value, event, worldView, broken) {
    if (deliveredIn(event).length === 0) return value;
    const state = stateOf(rabbitmq, worldView, event.node!);
    if (state?.role !== 'broker') return value;
    for (const { name, consumers } of tableValues(state.queues)) {
      for (const { channel, held, prefetch } of consumers) {
        if (prefetch > 0 && held > prefetch) {
          broken({ node: event.node, to: channel.slice(0, channel.lastIndexOf(' ')), group: name, held, prefetch });
        }
      }
    }
    return value;
  },
};

/** Whether some broker still has a copy, waiting or handed out. */
function keeps(worldView: WorldView, { keeper, origin, number, group }: Copy): boolean {
  const state = keeper === null ? undefined : stateOf(rabbitmq, worldView, keeper);
  // The disk of a broker that is down cannot be seen, so the broker may have the copy.
  if (state === undefined) return true;
  const queue = state.role === 'broker' ? tableGet(state.queues, group) : undefined;
  if (state.role !== 'broker' || !queue) return false;
  const isIt = (item: Item | undefined): boolean => item?.origin === origin && item.number === number;
  // What was handed out counts while there is a channel over which it can be acknowledged.
  const handedOut = tableValues(state.channels).flatMap(({ unacknowledged }) =>
    tableValues(unacknowledged).filter((each) => each.queue === group),
  );
  return tableValues(queue.ready).some(isIt) || handedOut.some(({ place }) => isIt(tableGet(queue.held, place)));
}

function acknowledgesNothing(worldView: WorldView, node: string): boolean {
  const config = configOf(rabbitmq, worldView, node);
  return config !== undefined && config['no-ack'] && !config.brokers.includes(node);
}

export const rabbitmqInvariants: readonly Invariant[] = [
  nothingLost({
    source: 'RabbitMQ, Reliability Guide: a confirmed persistent message in a durable queue outlasts a restart',
    // With `no-ack` the broker is done with a message as soon as it has sent it.
    promised: (worldView, { lasting, lost }) =>
      lasting && (lost === null || (lost.reason === 'crash' && !acknowledgesNothing(worldView, lost.node))),
    keeps,
  }),
  handledOnce({
    source: 'RabbitMQ, Consumer Acknowledgements: a message is delivered again only when it was requeued',
    promised: (_worldView, { returned, stored }) => returned === 0 && stored === 1,
  }),
  inOrder,
  oneCopy,
  prefetchKept,
];

export const rabbitmqMetrics: readonly Metric[] = deliveryMetrics;

import type { Invariant, WorldView } from '../../../core/model/invariant.ts';
import type { BugSwitch } from '../../../core/model/protocol.ts';
import { emptyTable, tableGet, tableValues, type Table } from '../../../core/util/table.ts';
import type { NodeId } from '../../../core/model/topology.ts';
import { configOf, isEventOf, stateOf, offUnless, triedBy } from '../../shared/folds/access.ts';
import { notesOf, notesIn } from '../../shared/folds/notes.ts';
import { hasSeen, withSeen, type SeenNumbers } from '../../shared/streams/duplicates.ts';
import { streamKey } from '../../shared/streams/message-id.ts';
import { accounting } from '../delivery/accounting.ts';
import { handledOnce, nothingLost, untilChanged } from '../delivery/delivery.ts';
import { mqttHoldings } from './holdings.ts';
import { mqtt } from './protocol.ts';
import type { BrokerState, Config, Content } from './state.ts';

export const mqttAccounting = accounting(mqttHoldings);

function brokerOf(worldView: WorldView, broker: NodeId): BrokerState | null {
  const state = stateOf(mqtt, worldView, broker);
  return state?.role === 'broker' ? state : null;
}

/** Whether both ends keep their sessions across a disconnection, and the QoS is at least `least` on both hops. */
function isSetSafe(config: Config, least: 1 | 2): boolean {
  const lasts = config.protocolVersion === '5' ? config.sessionExpiryInterval > 0 : !config.clean;
  return lasts && config.acknowledges === 'handled' && Math.min(config.qos, config.subscriptionQos) >= least;
}

/** A restarted broker has lost what it had not saved to disk. */
function isSafe(worldView: WorldView, consumer: NodeId, least: 1 | 2): boolean {
  const config = configOf(mqtt, worldView, consumer);
  return config !== undefined && isSetSafe(config, least) && brokerOf(worldView, config.broker)?.since === 0;
}

function isOf(
  { origin, number }: Pick<Content, 'origin' | 'number'>,
  copy: Pick<Content, 'origin' | 'number'>,
): boolean {
  return origin === copy.origin && number === copy.number;
}

/** First deliveries keep the order in which a program has published. */
const inOrder: Invariant<Table<SeenNumbers>> = {
  name: 'mqtt.order',
  source:
    'MQTT 3.1.1, section 4.6, [MQTT-4.6.0-6]: to each subscriber a topic’s messages are sent in the order in which they were received',
  on: ['broker.deliver'],
  initial: emptyTable<SeenNumbers>(),
  step(value, event, _worldView, broken) {
    if (!isEventOf(mqtt, event) || event.input.kind !== 'receive') return value;
    const { input } = event;
    // The standard promises the order only among messages of one quality of service.
    const qos = input.message.kind === 'PUBLISH' ? input.message.qos : 0;
    let had = value;
    for (const { node, origin, group, number } of notesOf(event, 'broker.deliver')) {
      // `group` is the subscriber itself, except in a shared subscription, which promises no order.
      if (node !== group) continue;
      // One stream for each publisher, quality of service and subscriber.
      const name = { origin, topic: `${qos} ${group}`, number };
      if (hasSeen(had, name)) continue;
      const before = tableGet(had, streamKey(origin, name.topic));
      const newest = before?.after.at(-1) ?? before?.until ?? 0;
      if (number < newest) broken({ node: group, origin, number, newest });
      had = withSeen(had, name);
    }
    return had;
  },
};

/** The last will of a client that has sent DISCONNECT is not published. */
const noWillAfterLeave: Invariant<readonly NodeId[]> = {
  name: 'mqtt.leave',
  source:
    'MQTT 3.1.1, section 3.14.4, [MQTT-3.14.4-3]: on DISCONNECT the server discards the last will without publishing it',
  isOff: offUnless(mqtt, ({ willTopic }) => willTopic !== ''),
  on: ['mqtt.gone', 'mqtt.session', 'mqtt.will'],
  initial: [],
  step(value, event, _worldView, broken) {
    let left = value;
    for (const { key, args } of notesIn(event)) {
      if (key === 'mqtt.gone' && args.form === 'left') left = [...left, args.client];
      if (key === 'mqtt.session') left = left.filter((other) => other !== args.client);
      if (key === 'mqtt.will' && left.includes(args.client)) broken({ node: args.client });
    }
    return left;
  },
};

const ofQuality: readonly Invariant[] = [
  handledOnce({
    isOff: offUnless(mqtt, (config) => isSetSafe(config, 2) && config.store === 'disk'),
    source:
      'MQTT 3.1.1, section 4.3.3, [MQTT-4.3.3-2]: a message with QoS 2 is handed on once, while both ends remember the session',
    promised: (worldView, { attempts }) =>
      attempts.every(({ node }) => isSafe(worldView, node, 2) && configOf(mqtt, worldView, node)!.store === 'disk'),
  }),
  nothingLost({
    isOff: offUnless(mqtt, (config) => isSetSafe(config, 1)),
    source:
      'MQTT 3.1.1, section 4.4, [MQTT-4.4.0-1]: what is not acknowledged is sent again on the next connection of the session',
    promised(worldView, { group, lost }) {
      // The rules allow a message to be dropped by a full queue, or with its session.
      if (lost !== null && lost.reason !== 'crash') return false;
      const config = configOf(mqtt, worldView, group);
      return (
        config !== undefined &&
        isSafe(worldView, group, 1) &&
        (config.store === 'disk' || Math.min(config.qos, config.subscriptionQos) === 1)
      );
    },
    keeps(worldView, copy) {
      const consumer = stateOf(mqtt, worldView, copy.group);
      const received = consumer && consumer.role !== 'broker' ? tableValues(consumer.receiving) : [];
      if (received.some((message) => isOf(message, copy))) return true;
      const broker = copy.keeper === null ? null : brokerOf(worldView, copy.keeper);
      const session = broker ? tableGet(broker.sessions, copy.group) : undefined;
      const kept = session ? [...tableValues(session.sending.flight), ...tableValues(session.queue)] : [];
      return kept.some(({ content }) => isOf(content, copy));
    },
  }),
  inOrder,
];

export const mqttInvariants: readonly Invariant[] = [
  ...ofQuality.map((invariant) => untilChanged(['qos', 'subscriptionQos'], invariant)),
  triedBy((event) => notesOf(event, 'mqtt.gone').some(({ form }) => form === 'left'), noWillAfterLeave),
  mqttAccounting.invariant,
];

export const mqttBugs: readonly BugSwitch[] = [
  {
    name: 'mqtt-no-redelivery',
    rule: 'MQTT-4.4.0-1: on a new connection of the session, what was not acknowledged is sent again',
  },
  {
    name: 'mqtt-identifier-kept',
    rule: 'MQTT-4.3.3-2: a message with QoS 2 that was handed on is forgotten, so that it is not handed on again',
  },
  { name: 'mqtt-newest-first', rule: 'MQTT-4.6.0-6: what waits for a client is sent in the order in which it came' },
  { name: 'mqtt-will-after-leave', rule: 'MQTT-3.14.4-3: who takes leave has no last will' },
];

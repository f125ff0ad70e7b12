/** The messages that programs publish to brokers and consume, even if they subscribed before the capture. */
import type { Json } from '../../core/util/json.ts';
import { bytesOfOctets } from '../../wire/kinds/octets.ts';
import { argument, receipts as amqpReceipts } from './amqp.ts';
import type { Call } from './calls.ts';
import { topicNames } from './kafka.ts';
import { every, grouped, handlingOf, median, type LatencyOf, type Message, type Receipts } from './messages.ts';
import { listUnseenDeliveries, payloadBytes, receipts as mqttReceipts } from './mqtt.ts';

const textOf = (value: Json | undefined): string | undefined => (typeof value === 'string' ? value : undefined);

/** The fields of a call that follow from a message's sender. */
function transferOf({ from, to, sender, time }: Message): Pick<Call, 'from' | 'arrow' | 'to' | 'time' | 'latency'> {
  return sender === 'client'
    ? { from, arrow: 'publishes', to, time, latency: null }
    : { from: to, arrow: 'consumes', to: from, time, latency: null };
}

function withHandling(calls: readonly Call[], messages: readonly Message[], latencyOf: LatencyOf, receipts: Receipts) {
  return [...grouped(calls, ({ from, arrow }) => `${from} ${arrow}`).values()].flatMap((own) => {
    const { from, to, arrow } = own[0]!;
    const latency = arrow === 'consumes' ? handlingOf(messages, from, latencyOf(from, to), receipts) : null;
    return own.map((call) => ({ ...call, latency, isSerial: true }));
  });
}

function amqpTransfers(messages: readonly Message[]): readonly Call[] {
  const bytes = median(messages.flatMap(({ fields }) => every(fields, 'body-size')).map(Number)) ?? 0;
  const queues = new Map<string, string | undefined>();
  return messages.flatMap((message): Call[] => {
    const { name, connection } = message;
    if (name === 'basic.consume' || name === 'basic.get') queues.set(connection, textOf(argument(message, 'queue')));
    if (!['basic.publish', 'basic.deliver', 'basic.get-ok'].includes(name)) return [];
    const [exchange, key] = [textOf(argument(message, 'exchange')), textOf(argument(message, 'routing_key'))];
    // The default exchange leads to the queue of the key's name.
    const group = exchange === '' ? key : queues.get(connection);
    return [{ ...transferOf(message), kind: 'rabbitmq', bytes, topic: key || exchange || '', group }];
  });
}

function mqttTransfers(messages: readonly Message[]): readonly Call[] {
  return messages.flatMap((message): Call[] => {
    if (message.name !== mqttReceipts.delivery) return [];
    const topic = textOf(every(message.fields, 'topic')[0]) ?? '';
    return [{ ...transferOf(message), kind: 'mqtt', bytes: payloadBytes(message), topic }];
  });
}

export const unseenTransfersIn = (messages: readonly Message[]): readonly Call[] =>
  mqttTransfers(listUnseenDeliveries(messages));

function kafkaTransfers(messages: readonly Message[]): readonly Call[] {
  const nameOf = topicNames(messages);
  const asked = messages.filter(({ sender }) => sender === 'client');
  const brokers = new Set(
    asked.flatMap(({ from, to, fields }) => (Number(fields['replica_id']) >= 0 ? [from, to] : to)),
  );
  const groups = new Map(
    asked.flatMap(({ from, fields }) => every(fields, 'consumer_group').map((group) => [from, textOf(group)] as const)),
  );
  return messages.flatMap((message) => {
    const transfer = transferOf(message);
    if (message.name !== (transfer.arrow === 'publishes' ? 'Produce' : 'Fetch') || brokers.has(transfer.from)) {
      return [];
    }
    const group = groups.get(transfer.from);
    return every(message.fields, 'Topic').flatMap((topic) =>
      every(topic, 'message_value').map((value): Call => ({
        ...transfer,
        kind: 'kafka',
        bytes: bytesOfOctets(value)?.length ?? 0,
        topic: nameOf(topic),
        group,
      })),
    );
  });
}

export const isBrokers = (format: string | null): boolean => /^(amqp|mqtt|kafka)/.test(format ?? '');

export function transfersIn(messages: readonly Message[], latencyOf: LatencyOf): readonly Call[] {
  const inFormat = (name: string): readonly Message[] => messages.filter(({ format }) => format?.startsWith(name));
  const [amqp, mqtt] = [inFormat('amqp'), inFormat('mqtt')];
  return [
    ...withHandling(amqpTransfers(amqp), amqp, latencyOf, amqpReceipts),
    ...withHandling(mqttTransfers(mqtt), mqtt, latencyOf, mqttReceipts),
    ...kafkaTransfers(inFormat('kafka')),
  ];
}

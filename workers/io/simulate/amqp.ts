/** The clients of an AMQP broker, as a capture shows them. */
import { isObject, textIn, type Json, type JsonObject } from '../../core/util/json.ts';
import { MILLISECOND, SECOND } from '../../core/model/time.ts';
import { distinct, handlingOf, median, rateOf, type LatencyOf, type Message, type Receipts } from './messages.ts';
import type { BrokerSetup } from './setting.ts';

export const argument = ({ fields }: Message, name: string): Json =>
  isObject(fields['arguments']) ? (fields['arguments'][name] ?? null) : null;

/** Everything of this kind that was declared, once for each name. */
function declared(messages: readonly Message[], kind: 'exchange' | 'queue'): readonly JsonObject[] {
  const found = new Map<string, JsonObject>();
  for (const message of messages) {
    const name = textIn(argument(message, kind));
    if (message.name !== `${kind}.declare` || name === '') continue;
    const type = kind === 'exchange' ? { type: textIn(argument(message, 'type')) } : {};
    const rules = argument(message, 'arguments');
    found.set(name, {
      name,
      ...type,
      durable: argument(message, 'durable') === true,
      arguments: isObject(rules) ? rules : {},
    });
  }
  return [...found.values()];
}

export const receipts: Receipts = {
  delivery: 'basic.deliver',
  acknowledgements: ['basic.ack'],
  tagOf: (message) => argument(message, 'delivery_tag'),
};

/** @returns null if the capture has no publisher, or no consumer */
export function amqpSetting(messages: readonly Message[], latencyOf: LatencyOf): BrokerSetup | null {
  const named = (wanted: string): readonly Message[] => messages.filter(({ name }) => name === wanted);
  const published = named('basic.publish').filter(({ sender }) => sender === 'client');
  const consumed = named('basic.consume');
  const [broker] = [...published, ...consumed].map(({ to }) => to);
  if (broker === undefined || published.length === 0 || consumed.length === 0) return null;
  const producers = distinct(published.map(({ from }) => from));
  const consumers = distinct(consumed.map(({ from }) => from));
  const subscriptions = consumers.map((consumer) => consumed.find(({ from }) => from === consumer)!);
  const consume = subscriptions.map((message) => textIn(argument(message, 'queue')));
  const queues = declared(messages, 'queue');
  const unknown = distinct([
    ...consume,
    ...published.flatMap((message) =>
      argument(message, 'exchange') === '' ? [textIn(argument(message, 'routing_key'))] : [],
    ),
  ]).filter((name) => name !== '' && !queues.some((queue) => queue['name'] === name));
  const bindings = named('queue.bind').map((message) => ({
    source: argument(message, 'exchange'),
    destination: argument(message, 'queue'),
    destination_type: 'queue',
    routing_key: argument(message, 'routing_key'),
    arguments: {},
  }));
  const sizes = named('content header').flatMap(({ sender, fields }) =>
    sender === 'client' && typeof fields['body-size'] === 'number' ? [fields['body-size']] : [],
  );
  const settled = (name: string, field: string): number | null =>
    messages.flatMap((message) => (message.name === name ? [Number(argument(message, field))] : [])).at(-1) ?? null;
  const own = published.filter(({ from }) => from === producers[0]);
  const heartbeat = settled('connection.tune-ok', 'heartbeat');
  return {
    protocol: 'rabbitmq',
    brokers: [broker],
    clients: [...producers, ...consumers],
    config: {
      brokers: [broker],
      producers,
      consumers,
      definitions: {
        exchanges: declared(messages, 'exchange'),
        queues: [...queues, ...unknown.map((name) => ({ name, durable: true, arguments: {} }))],
        bindings,
      },
      exchange: textIn(argument(published[0]!, 'exchange')),
      messageKeys: distinct(published.map((message) => textIn(argument(message, 'routing_key')))).slice(0, 50),
      consume,
      messages: own.length,
      publishRate: rateOf(own.map(({ time }) => time)),
      publishFrom: own[0]!.time,
      messageBytes: median(sizes) ?? 0,
      handling: consumers.map(
        (consumer) => handlingOf(messages, consumer, latencyOf(broker, consumer), receipts) ?? MILLISECOND,
      ),
      prefetch: settled('basic.qos', 'prefetch_count') ?? 0,
      'no-ack': argument(consumed[0]!, 'no_ack') === true,
      confirms: messages.some(({ name, sender }) => name === 'basic.ack' && sender === 'server'),
      ...(heartbeat !== null && { heartbeat: heartbeat * SECOND }),
    },
  };
}

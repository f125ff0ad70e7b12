/** The clients of an MQTT broker, as a capture shows them. */
import { isObject, type Json } from '../../model/json.ts';
import { SECOND, type Nanoseconds } from '../../model/time.ts';
import type { NodeId } from '../../model/topology.ts';
import { distinct, handlingOf, median, rateOf, type Message, type Receipts } from './heard.ts';
import type { Simulated } from './simulate.ts';

/** A field by its path; of one that occurs several times, the first. */
function field({ fields }: Message, ...path: readonly string[]): Json {
  return path.reduce<Json>((group, name) => {
    const value = isObject(group) ? group[name] : null;
    return (Array.isArray(value) ? value[0] : value) ?? null;
  }, fields);
}

const receipts: Receipts = { delivery: 'Publish Message', acknowledgement: 'Publish Ack', tagOf: (message) => field(message, 'msgid') };

/** What is left of a PUBLISH without topic, packet identifier and properties (MQTT 5.0, 3.3.3). */
function payloadBytes(message: Message): number {
  const properties = field(message, 'properties', 'property_len');
  return Number(field(message, 'len')) - 2 - Number(field(message, 'topic_len')) - (field(message, 'msgid') === null ? 0 : 2) - (properties === null ? 0 : 1 + Number(properties));
}

/** @returns null where nobody publishes anything, or nobody else subscribes */
export function mqttSetting(messages: readonly Message[], latencyOf: (a: NodeId, b: NodeId) => Nanoseconds): Simulated | null {
  const first = messages.find(({ name, sender }) => name === receipts.delivery && sender === 'client');
  if (!first) return null;
  const broker = first.to;
  const sent = (kind: string): readonly Message[] => messages.filter(({ name, to }) => name === kind && to === broker);
  const published = sent(receipts.delivery);
  const producers = distinct(published.map(({ from }) => from));
  const subscribed = sent('Subscribe Request').filter(({ from }) => !producers.includes(from));
  const [subscription] = subscribed;
  if (!subscription) return null;
  const consumers = distinct(subscribed.map(({ from }) => from));
  const connect = sent('Connect Command').find(({ from }) => from === subscription.from);
  const own = published.filter(({ from }) => from === first.from);
  return {
    protocol: 'mqtt',
    nodes: [...producers, broker, ...consumers],
    config: {
      broker,
      producers,
      consumers,
      messageKeys: distinct(published.map((message) => field(message, 'topic'))).slice(0, 50),
      subscriptions: consumers.map((consumer) => field(subscribed.find(({ from }) => from === consumer)!, 'topic')),
      qos: field(first, 'hdrflags', 'qos'),
      retain: field(first, 'hdrflags', 'retain'),
      subscriptionQos: field(subscription, 'qos') ?? field(subscription, 'subscription_options', 'subscription_options_qos'),
      messages: own.length,
      publishRate: rateOf(own.map(({ time }) => time)),
      publishFrom: first.time,
      messageBytes: median(published.map(payloadBytes)) ?? 0,
      handling: consumers.map((consumer) => handlingOf(messages, consumer, latencyOf(broker, consumer), receipts)),
      ...(connect && { protocolVersion: field(connect, 'ver') === 5 ? '5' : '3.1.1', clean: field(connect, 'conflags', 'cleansess'), keepalive: Number(field(connect, 'kalive')) * SECOND }),
    },
    parameters: ['publishRate', 'handling', 'qos', 'subscriptionQos', 'clean', 'keepalive'],
  };
}

/** The clients of an MQTT broker, as a capture shows them. */
import { isObject, type Json, type JsonObject } from '../../core/util/json.ts';
import { MILLISECOND, SECOND, type Nanoseconds } from '../../core/model/time.ts';
import type { NodeId } from '../../core/model/topology.ts';
import { mqttSettings } from '../../protocols/brokers/mqtt/settings.ts';
import { matches } from '../../protocols/shared/streams/topics.ts';
import { distinct, every, handlingOf, median, rateOf, type Message, type Receipts } from './messages.ts';
import type { BrokerSetup } from './setting.ts';

/** A field by its path; of one that occurs several times, the first. */
function field({ fields }: Message, ...path: readonly string[]): Json {
  return path.reduce<Json>((group, name) => {
    const value = isObject(group) ? group[name] : null;
    return (Array.isArray(value) ? value[0] : value) ?? null;
  }, fields);
}

export const receipts: Receipts = {
  delivery: 'Publish Message',
  acknowledgements: ['Publish Ack', 'Publish Complete'],
  tagOf: (message) => field(message, 'msgid'),
};

/** The size of a PUBLISH without topic, packet identifier and properties (MQTT 5.0, 3.3.3). */
export function payloadBytes(message: Message): number {
  const properties = field(message, 'properties', 'property_len');
  return (
    Number(field(message, 'len')) -
    2 -
    Number(field(message, 'topic_len')) -
    (field(message, 'msgid') === null ? 0 : 2) -
    (properties === null ? 0 : 1 + Number(properties))
  );
}

const topicsOf = (messages: readonly Message[]): readonly string[] =>
  distinct(messages.flatMap(({ fields }) => every(fields, 'topic')).filter((topic) => typeof topic === 'string'));

/** A simulated client has one filter: of those that it sent, the one that matches most topics. */
function widestFilter(subscriptions: readonly Message[], topics: readonly string[]): string {
  const matched = (filter: string): number => topics.filter((topic) => matches(filter, topic)).length;
  return topicsOf(subscriptions).toSorted((a, b) => matched(b) - matched(a))[0] ?? '#';
}

/** The session options of a client's CONNECT. */
function sessionOf(connect: Message): JsonObject {
  const expiry = every(connect.fields, 'property')
    .filter(isObject)
    .find((property) => property['ID'] === 'Session Expiry Interval');
  return {
    protocolVersion: field(connect, 'ver') === 5 ? '5' : '3.1.1',
    clean: field(connect, 'conflags', 'cleansess'),
    keepalive: Number(field(connect, 'kalive')) * SECOND,
    sessionExpiryInterval: Math.min(
      mqttSettings.sessionExpiryInterval.maximum,
      Number(expiry?.['value'] ?? 0) * SECOND,
    ),
  };
}

/** @returns null if there is no publisher, or no other client subscribes */
export function mqttSetting(
  messages: readonly Message[],
  latencyOf: (a: NodeId, b: NodeId) => Nanoseconds,
): BrokerSetup | null {
  const first = messages.find(({ name, sender }) => name === receipts.delivery && sender === 'client');
  if (!first) return null;
  const broker = first.to;
  const sent = (kind: string): readonly Message[] => messages.filter(({ name, to }) => name === kind && to === broker);
  const published = sent(receipts.delivery);
  const producers = distinct(published.map(({ from }) => from));
  const subscribed = sent('Subscribe Request').filter(({ from }) => !producers.includes(from));
  const [subscription] = subscribed;
  const topics = topicsOf(published).slice(0, 50);
  if (!subscription || topics.length === 0) return null;
  const consumers = distinct(subscribed.map(({ from }) => from));
  const connect = sent('Connect Command').find(({ from }) => from === subscription.from);
  const own = published.filter(({ from }) => from === first.from);
  return {
    protocol: 'mqtt',
    brokers: [broker],
    clients: [...producers, ...consumers],
    config: {
      broker,
      producers,
      consumers,
      messageKeys: topics,
      subscriptions: consumers.map((consumer) =>
        widestFilter(
          subscribed.filter(({ from }) => from === consumer),
          topics,
        ),
      ),
      qos: field(first, 'hdrflags', 'qos'),
      retain: field(first, 'hdrflags', 'retain'),
      subscriptionQos:
        field(subscription, 'qos') ?? field(subscription, 'subscription_options', 'subscription_options_qos'),
      messages: own.length,
      publishRate: rateOf(own.map(({ time }) => time)),
      publishFrom: first.time,
      messageBytes: median(published.map(payloadBytes)) ?? 0,
      handling: consumers.map(
        (consumer) => handlingOf(messages, consumer, latencyOf(broker, consumer), receipts) ?? MILLISECOND,
      ),
      ...(connect && sessionOf(connect)),
    },
  };
}

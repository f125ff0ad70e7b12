/** The clients of an MQTT broker, as a capture shows them. */
import { isObject, type Json, type JsonObject } from '../../core/util/json.ts';
import { MILLISECOND, SECOND, type Nanoseconds } from '../../core/model/time.ts';
import type { NodeId } from '../../core/model/topology.ts';
import { isMatch } from '../../protocols/brokers/mqtt/filters.ts';
import { mqttSettings } from '../../protocols/brokers/mqtt/settings.ts';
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

/** The narrowest filter of MQTT that matches all these topics. */
export function filterOf(topics: readonly string[]): string {
  const levels = topics.map((topic) => topic.split('/'));
  const differs = levels[0]!.findIndex((level, at) => levels.some((other) => other[at] !== level));
  return topics.length === 1 ? topics[0]! : [...levels[0]!.slice(0, differs < 0 ? undefined : differs), '#'].join('/');
}

/** One filter that matches all the `topics` that a client's subscriptions match. A simulated client has only one. */
function widestFilter(subscriptions: readonly Message[], topics: readonly string[]): string {
  const filters = topicsOf(subscriptions);
  const wanted = topics.filter((topic) => filters.some((filter) => isMatch(filter, topic)));
  if (wanted.length === 0) return filters[0] ?? '#';
  return filters.find((filter) => wanted.every((topic) => isMatch(filter, topic))) ?? filterOf(wanted);
}

/** Whether a message ends or refuses the subscriptions of its connection. Codes from 128 on are failures (MQTT 5.0, 2.4). */
function endsSubscriptions({ name, fields }: Message): boolean {
  const codes = [...every(fields, 'qos'), ...every(fields, 'reason_code')];
  return name === 'Disconnect Req' || (name === 'Subscribe Ack' && codes.every((code) => Number(code) >= 128));
}

/** The messages that subscribers are due, if the capture has missed all deliveries to them. */
export function listUnseenDeliveries(messages: readonly Message[]): readonly Message[] {
  const served = new Set(messages.flatMap(({ name, to }) => (name === receipts.delivery ? to : [])));
  const subscribers = new Map<string, { client: NodeId; broker: NodeId; filters: readonly string[] }>();
  return messages.flatMap((message): Message[] => {
    const { name, connection, from, to } = message;
    const topics = topicsOf([message]);
    if (endsSubscriptions(message)) subscribers.delete(connection);
    if ((name === 'Subscribe Request' || name === 'Unsubscribe Request') && !served.has(from)) {
      const others = subscribers.get(connection)?.filters.filter((filter) => !topics.includes(filter)) ?? [];
      subscribers.set(connection, {
        client: from,
        broker: to,
        filters: name === 'Subscribe Request' ? [...others, ...topics] : others,
      });
    }
    if (name !== receipts.delivery) return [];
    return [...subscribers.values()]
      .filter(({ broker, filters }) => broker === to && filters.some((filter) => isMatch(filter, topics[0] ?? '')))
      .map(({ client }) => ({ ...message, from: to, to: client, sender: 'server' }));
  });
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

/** @returns null if there is no publisher, a publisher also consumes, or no other client subscribes */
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
  if (listUnseenDeliveries(messages).some(({ to }) => producers.includes(to))) return null;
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

import { expect, test } from 'vitest';
import { hex, pcapOf, read, segments, text, type Write } from '../captures/testing/packets.ts';
import { mqttSetting } from './mqtt.ts';
import { systemSetting } from './parts.ts';
import { trafficIn } from './traffic.ts';

const connect: Write = ['>', [...hex('100d 0004'), ...text('MQTT'), ...hex('0402 003c 0001'), ...text('c')]];
const subscribe: Write = ['>', [...hex('8208 0001 0003'), ...text('a/+'), 0]];
const unsubscribe: Write = ['>', [...hex('a207 0002 0003'), ...text('a/+')]];
const granted: Write = ['<', hex('9003 0001 00')];
const refused: Write = ['<', hex('9003 0001 80')];
const publish = (topic: string, direction: Write[0] = '>'): Write => [direction, [...hex('3005 0003'), ...text(topic)]];

test.each([
  ['whose deliveries the capture missed', 2, true, [granted, publish('a/b'), publish('x/y'), publish('a/b')]],
  ['whose deliveries the capture has', 1, false, [granted, publish('a/b'), publish('a/b', '<')]],
  ['that was refused', 0, false, [refused, publish('a/b')]],
  ['that has unsubscribed', 0, false, [granted, unsubscribe, publish('a/b')]],
])('a subscriber %s consumes %i messages', (_what, count, isGuessed, writes) => {
  const { scenario } = read(pcapOf(segments(1883, [connect, subscribe, ...writes])));
  const { calls, guessed } = systemSetting(trafficIn(scenario), String)!;
  expect(calls.filter(({ arrow }) => arrow === 'consumes')).toHaveLength(count);
  expect(guessed.includes('deliveries')).toBe(isGuessed);
});

test.each([
  [['x/y', 'a/+'], 'a/+'],
  [['a/b', 'a/c'], 'a/#'],
])('a consumer with the filters %j gets all its topics by %s', (filters, widest) => {
  const asked = filters.map((filter): Write => ['>', [...hex('8208 0001 0003'), ...text(filter), 0]]);
  const { scenario } = read(pcapOf(segments(1883, [connect, ...asked, publish('a/b'), publish('a/c')])));
  const messages = trafficIn(scenario).messages.map((one) =>
    one.name === 'Publish Message' ? { ...one, from: 'sensor' } : one,
  );
  expect(mqttSetting(messages, () => 0)?.config['subscriptions']).toEqual([widest]);
});

// Publish/subscribe: who gets what, through a broker or without one.
import { expect, test } from 'vitest';
import { MILLISECOND } from '../../../core/model/time.ts';
import { network, runTo } from './testing/network.ts';
import { matches } from '../../shared/streams/topics.ts';

test.each([
  ['stock.*', 'stock.usd', true],
  ['stock.*', 'stock', false],
  ['stock.*', 'stock.usd.nyse', false],
  ['stock.#', 'stock', true],
  ['#.nyse', 'stock.usd.nyse', true],
  ['#', '', true],
  ['#.#', '', true],
  ['', '', true],
  ['', 'a', false],
  ['*.#.*', 'a', false],
  ['*.#.*', 'a.b', true],
])('the filter "%s" and the topic "%s": %s (AMQP 0-9-1, as RabbitMQ tests it)', (filter, topic, matched) =>
  expect(matches(filter, topic)).toBe(matched),
);

const star = ['shop-orders', 'orders-stock', 'orders-mail', 'orders-print'];
const subscribers = {
  pattern: 'publish-subscribe',
  senders: ['shop'],
  broker: ['orders'],
  receivers: ['stock', 'mail', 'print'],
};

test('synchronous: the publisher waits for the slowest subscriber', () => {
  const { notes } = runTo(
    network(star, { ...subscribers, messages: 2, rate: 1000, handling: [MILLISECOND, MILLISECOND, 78 * MILLISECOND] }),
  );
  // There and back over two links of 1 ms each.
  expect(notes('patterns.answered').map(({ time }) => time / MILLISECOND)).toEqual([82, 164]);
});

test('each subscriber gets the topics that it wants, and no others', () => {
  const topics = ['order.new', 'order.paid', 'visit'];
  const { notes, metrics } = runTo(
    network(star, { ...subscribers, manner: 'asynchronous', messages: 3, topics, filters: ['order.*', '*.paid', '#'] }),
  );
  const of = (node: string): readonly unknown[] =>
    notes('patterns.handled').flatMap((line) => (line.node === node ? [line.args['topic']] : []));
  expect([of('stock'), of('mail'), of('print')]).toEqual([['order.new', 'order.paid'], ['order.paid'], topics]);
  expect(metrics).toMatchObject({ messagesSent: 3, messagesWanted: 6, messagesDelivered: 6, messageReliability: 1 });
});

test('without a broker the publisher sends a copy to each subscriber itself', () => {
  const { events } = runTo(
    network(['a-b', 'a-c'], {
      pattern: 'publish-subscribe',
      manner: 'asynchronous',
      senders: ['a'],
      receivers: ['b', 'c'],
      messages: 1,
    }),
  );
  expect(
    events.flatMap(({ node, effects }) =>
      effects.flatMap((effect) => (effect.kind === 'send' ? [`${node}→${effect.to}`] : [])),
    ),
  ).toEqual(['a→b', 'a→c']);
});

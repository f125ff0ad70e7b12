// Delay = queueing + size / bandwidth + propagation; stop-and-wait; what waiting for each answer costs.
import { expect, test } from 'vitest';
import { MILLISECOND, SECOND } from '../../../core/model/time.ts';
import { network, runTo } from './testing/network.ts';

const pair = { senders: ['a'], receivers: ['b'], handling: [0] };

test('1,500 bytes at 10 Mb/s over 20 ms arrive after 21.2 ms', () => {
  const { metrics } = runTo(
    network(['a-b'], { ...pair, messages: 1, bytes: 1500 }, { latency: 20 * MILLISECOND, bandwidth: 10_000_000 }),
  );
  expect(metrics['messageDelayMeanMs']).toBe(21.2);
});

test('stop-and-wait: 1,000 bytes at 1 Gb/s with a round trip of 30 ms use 0.0002666 of the link', () => {
  const { notes } = runTo(
    network(
      ['a-b'],
      { ...pair, messages: 100, bytes: 1000, rate: 1000 },
      { latency: 15 * MILLISECOND, bandwidth: 1_000_000_000 },
    ),
  );
  const [first, second] = notes('patterns.send');
  const transmission = (1000 * 8 * SECOND) / 1_000_000_000;
  // The answer has a length of its own: 64 bytes, half a microsecond.
  const acknowledgement = (64 * 8 * SECOND) / 1_000_000_000;
  expect(transmission / (second!.time - first!.time - acknowledgement)).toBeCloseTo(0.0002666, 7);
});

test('synchronous: the sender sends nothing until the answer is there', () => {
  const { notes } = runTo(network(['a-b'], { ...pair, messages: 5, rate: 1000, handling: [7 * MILLISECOND] }));
  expect(notes('patterns.send').map(({ time }) => time / MILLISECOND)).toEqual([0, 9, 18, 27, 36]);
});

test('asynchronous: it goes on; what cannot be handled at once waits, and what finds no room is lost', () => {
  const { notes, metrics } = runTo(
    network(['a-b'], {
      ...pair,
      manner: 'asynchronous',
      messages: 5,
      rate: 1000,
      handling: [7 * MILLISECOND],
      room: 2,
    }),
  );
  expect(notes('patterns.send').map(({ time }) => time / MILLISECOND)).toEqual([0, 1, 2, 3, 4]);
  expect(notes('patterns.handled').map(({ time, args }) => [args['message'], time / MILLISECOND])).toEqual([
    ['1', 8],
    ['2', 15],
    ['3', 22],
  ]);
  expect(notes('patterns.full').map(({ args }) => args['message'])).toEqual(['4', '5']);
  expect(metrics['messageReliability']).toBe(3 / 5);
});

test('an asynchronous sender has no more under way than its window allows', () => {
  const { notes } = runTo(
    network(
      ['a-b'],
      { ...pair, manner: 'asynchronous', messages: 6, rate: 10_000, window: 3 },
      { latency: 10 * MILLISECOND },
    ),
  );
  expect(notes('patterns.send').map(({ time }) => Math.floor(time / (20 * MILLISECOND)))).toEqual([0, 0, 0, 1, 1, 1]);
});

test('two store-and-forward hops of 5 ms each: 12.4 ms', () => {
  const config = {
    pattern: 'broadcast',
    manner: 'asynchronous',
    senders: ['a'],
    handling: [0],
    messages: 1,
    bytes: 1500,
  };
  expect(
    runTo(network(['a-b', 'b-c'], config, { latency: 5 * MILLISECOND, bandwidth: 10_000_000 })).metrics[
      'messageDelayMaxMs'
    ],
  ).toBe(12.4);
});

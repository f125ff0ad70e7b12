// What is told of senders and receivers on one clock, and the sums over it.
import { expect, test } from 'vitest';
import { MILLISECOND } from '../../../../core/model/time.ts';
import { happens } from '../../../shared/scenarios/builder.ts';
import { network, runTo } from '../testing/network.ts';

const readingOf = (config: Parameters<typeof network>[1], direction = {}, until?: number) => {
  const { kernel } = runTo(network(['a-b'], { senders: ['a'], receivers: ['b'], ...config }, direction), until);
  return kernel.folds.chartReading(kernel.world, kernel.worldView);
};

test('synchronous: the sender waits from each message to its answer, while the receiver works', () => {
  const { activity = [] } = readingOf({ messages: 2, rate: 1000, handling: [3 * MILLISECOND] });
  const spans = activity.map(({ node, spans: all }) => [
    node,
    ...all.map(
      ({ kind, from, until, text }) => `${text} ${kind} ${from / MILLISECOND}–${(until ?? NaN) / MILLISECOND}`,
    ),
  ]);
  expect(spans).toEqual([
    ['a', '1 waits 0–5', '2 waits 5–10'],
    ['b', '1 works 1–4', '2 works 6–9'],
  ]);
});

test('asynchronous: messages wait at the receiver, and what finds no room is marked as lost', () => {
  const { activity = [] } = readingOf({
    manner: 'asynchronous',
    messages: 5,
    rate: 1000,
    handling: [10 * MILLISECOND],
    room: 2,
  });
  const [sender, receiver] = activity;
  expect(sender?.spans).toEqual([]);
  expect(receiver?.line).toEqual({
    room: 2,
    points: [
      [1, 0],
      [2, 1],
      [3, 2],
      [11, 1],
      [21, 0],
    ].map(([time, value]) => [time! * MILLISECOND, value]),
  });
  expect(receiver?.marks.map(({ kind, at, text }) => [kind, at / MILLISECOND, text])).toEqual([
    ['lost', 4, '4'],
    ['lost', 5, '5'],
  ]);
});

test('the parts of the delay add up to it, and the sums are those of the tape', () => {
  const { sums = [] } = readingOf(
    { manner: 'asynchronous', messages: 2, rate: 1000, bytes: 1250, handling: [0] },
    { latency: 20 * MILLISECOND, bandwidth: 5_000_000 },
  );
  // Two messages of 2 ms, one millisecond apart: the second waits for one of them.
  expect(sums.map(({ args }) => args)).toEqual([
    { queueing: 0.5, transmission: 2, propagation: 20, delay: 22.5 },
    { bytes: 2500, time: 24, rate: 104.17 },
    { delivered: 2, sent: 2, waiting: 0, part: 100 },
  ]);
});

test('between two programs each packet is a band: as broad as its transmission, as steep as its propagation', () => {
  const { activity = [] } = readingOf(
    { messages: 1, bytes: 1250, handling: [MILLISECOND] },
    { latency: 20 * MILLISECOND, bandwidth: 5_000_000 },
  );
  expect(activity[0]?.ladder).toMatchObject([
    {
      down: true,
      isAnswer: false,
      text: '1',
      leaves: 0,
      transmission: 2 * MILLISECOND,
      ends: 22 * MILLISECOND,
      part: 1,
    },
    { down: false, isAnswer: true, leaves: 23 * MILLISECOND, part: 1 },
  ]);
});

test('a band that is lost ends on the way, and a receiver has its row before anything arrives', () => {
  const { activity = [] } = readingOf({ manner: 'asynchronous', delivery: 'at-most-once', messages: 1 }, { loss: 1 });
  expect(activity.map(({ node }) => node)).toEqual(['a', 'b']);
  expect(activity[0]?.ladder?.[0]?.part).toBeLessThan(1);
});

test('all four encodings are compared by the time that the link takes for them', () => {
  const { sums = [] } = readingOf({ messages: 1, encoding: 'json', readings: 3 }, { bandwidth: 8000 });
  // 54 bytes and 42 of headers, a millisecond each.
  expect(sums.find(({ key }) => key === 'patterns.sum.json')?.args).toEqual({ bytes: 96, time: 96 });
  expect(sums.slice(-4).map(({ key }) => key.split('.').at(-1))).toEqual(['json', 'cbor', 'messagepack', 'protobuf']);
});

test('nothing waits at a receiver that has crashed', () => {
  const config = { manner: 'asynchronous', messages: 3, rate: 1000, handling: [10 * MILLISECOND] } as const;
  const scenario = network(['a-b'], { senders: ['a'], receivers: ['b'], ...config });
  const interventions = [happens('crash', 5 * MILLISECOND, { kind: 'crash', node: 'b' })];
  const { kernel } = runTo({ ...scenario, interventions }, 6 * MILLISECOND);
  const { activity = [] } = kernel.folds.chartReading(kernel.world, kernel.worldView);
  expect(activity[1]?.says).toEqual([{ key: 'patterns.activity.waiting', args: { messages: 0 } }]);
});

test('a message that waits for an earlier one is counted, though it is not in the queue', () => {
  const scenario = network(
    ['a-b'],
    { senders: ['a'], receivers: ['b'], manner: 'asynchronous', order: 'fifo', messages: 2, rate: 1000 },
    { latency: 5 * MILLISECOND },
  );
  const drop = happens('drop', MILLISECOND / 2, { kind: 'drop', packet: 'a.1' });
  const { kernel } = runTo(scenario, 7 * MILLISECOND, [drop]);
  const { activity = [] } = kernel.folds.chartReading(kernel.world, kernel.worldView);
  expect(activity[1]?.says).toContainEqual({ key: 'patterns.activity.held-back', args: { messages: 1 } });
});

// Reliability of a way over several hops, each tried again by itself, or the whole way by its sender.
import { expect, test } from 'vitest';
import { MILLISECOND } from '../../../core/model/time.ts';
import { network, runTo } from './testing/network.ts';

const MESSAGES = 4000;

/** The part of many messages that come through three hops of which each loses a tenth. */
function reliability(tries: number, whole: boolean): number {
  const config = {
    messages: MESSAGES,
    rate: 1000,
    manner: 'asynchronous',
    delivery: 'at-least-once',
    timeout: 10 * MILLISECOND,
    retries: tries - 1,
    handling: [0],
    room: 1_000_000,
  };
  // Hop by hop each node sees to its own link; end to end the sender alone does, over a link that is as bad as all
  // three.
  const scenario = whole
    ? network(['a-d'], { ...config, senders: ['a'], receivers: ['d'] }, { loss: 1 - 0.9 ** 3 })
    : network(['a-b', 'b-c', 'c-d'], { ...config, pattern: 'broadcast', senders: ['a'] }, { loss: 0.1 });
  const { events } = runTo(scenario);
  const got = new Set(
    events.flatMap(({ node, effects }) =>
      node === 'd'
        ? effects.flatMap((effect) =>
            effect.kind === 'note' && effect.key === 'patterns.handled' ? [effect.args['number']] : [],
          )
        : [],
    ),
  );
  return got.size / MESSAGES;
}

test.each([
  [1, 0.729],
  [2, 0.9703],
  [3, 0.997],
])('0.9 a hop, three hops, %i tries a hop: %f', (tries, expected) => {
  // Four standard deviations of the mean of 4,000.
  expect(Math.abs(reliability(tries, false) - expected)).toBeLessThan(
    4 * Math.sqrt((expected * (1 - expected)) / MESSAGES),
  );
});

test.each([
  [1, 0.729],
  [2, 0.9266],
  [3, 0.9801],
])('the same, %i tries end to end: %f', (tries, expected) => {
  expect(Math.abs(reliability(tries, true) - expected)).toBeLessThan(
    4 * Math.sqrt((expected * (1 - expected)) / MESSAGES),
  );
});

// Lost, doubled, late: what "at most once", "at least once" and "exactly once" are worth.
import { describe, expect, test } from 'vitest';
import { MILLISECOND } from '../../../core/model/time.ts';
import { network, runTo } from './testing/network.ts';

const bad = { loss: 0.2, duplication: 0.1, jitter: 5 * MILLISECOND };
const pair = {
  senders: ['a'],
  receivers: ['b'],
  handling: [0],
  messages: 200,
  rate: 100,
  timeout: 20 * MILLISECOND,
  retries: 20,
  room: 1000,
};

describe.each(['synchronous', 'asynchronous'])('%s, over a link that loses a fifth and doubles a tenth', (manner) => {
  const timesOf = (delivery: string): ReadonlyMap<unknown, number> => {
    const times = new Map<unknown, number>();
    for (const { args } of runTo(network(['a-b'], { ...pair, manner, delivery }, bad)).notes('patterns.handled')) {
      times.set(args['number'], (times.get(args['number']) ?? 0) + 1);
    }
    return times;
  };
  test('at most once: some never arrive', () => expect(timesOf('at-most-once').size).toBeLessThan(190));
  test('at least once: all arrive, some of them several times', () => {
    const times = timesOf('at-least-once');
    expect(times.size).toBe(200);
    expect(Math.max(...times.values())).toBeGreaterThan(1);
  });
  test('exactly once: all arrive, each once', () => {
    const times = timesOf('exactly-once');
    expect([times.size, Math.max(...times.values())]).toEqual([200, 1]);
  });
});

// rabbitmq.com/docs/dlx: a message that is rejected too often goes on to the dead letters, and is not lost.
import { expect, test } from 'vitest';
import { MILLISECOND, SECOND } from '../../../../core/model/time.ts';
import { at, metric, run } from '../../../../dev/testing/run.ts';
import { poison } from './poison.ts';

test('who has rejected a message has nothing of it to lose, also where the broker was down and never heard of that', () => {
  const down = [
    at(800 * MILLISECOND, { kind: 'crash', node: 'broker' }),
    at(SECOND, { kind: 'restart', node: 'broker' }),
  ];
  const dead = ['w1', 'w2'].map((node, order) => at(5 * SECOND, { kind: 'crash', node }, order));
  const done = run(poison, 5100 * MILLISECOND, [...down, ...dead]);
  expect(metric(done, 'messagesLost')).toBe(0);
  expect(done.kernel.world.violations).toEqual([]);
});

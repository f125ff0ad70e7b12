import { expect, test } from 'vitest';
import type { Call } from './calls.ts';
import { fitted } from './roles.ts';

/** Ten rounds of steps such as `a calls b` and `a publishes TOPIC`, and the steps that are left of them. */
function kept(...steps: readonly string[]): readonly string[] {
  const calls = Array.from({ length: 10 }, () => steps)
    .flat()
    .map((step, time): Call => {
      const [from = '', arrow, end = ''] = step.split(' ');
      const ends =
        arrow === 'calls'
          ? ({ to: end, kind: 'service' } as const)
          : ({ to: 'bus', kind: 'rabbitmq', topic: end } as const);
      return { from, arrow: arrow as Call['arrow'], ...ends, time, latency: null, bytes: 0 };
    });
  return [...new Set(fitted(calls).calls.map(({ from, arrow, to, topic }) => `${from} ${arrow} ${topic ?? to}`))];
}

test('the call that closes a circle is left out', () => {
  expect(kept('a calls b', 'b calls c', 'c calls a')).toEqual(['a calls b', 'b calls c']);
});

test('a program that consumes its own messages gets a producer beside it', () => {
  expect(kept('a publishes x', 'a consumes x')).toEqual(['a-producer publishes x', 'a consumes x']);
});

test('of programs that answer each other, the first one begins', () => {
  expect(kept('a publishes x', 'b consumes x', 'b publishes y', 'a consumes y')).toEqual([
    'a-producer publishes x',
    'b consumes x',
    'b publishes y',
    'a consumes y',
  ]);
});

test('messages without a publisher get one', () => {
  expect(kept('a consumes x')).toEqual(['producer publishes x', 'a consumes x']);
});

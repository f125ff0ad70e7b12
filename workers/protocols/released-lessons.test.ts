// A saved result names a lesson, and the indices of its steps and choices.
import { expect, test } from 'vitest';
import { course } from './course.ts';

/** As they were released: the scenario, and each graded step with the number of its choices. */
const RELEASED = {
  'shortest-paths': 'routing-textbook 2:3 5:task',
  'which-way': 'routing-two-ways 3:task 4:2',
  'whose-request': 'balance-turns 3:3 5:task',
  'who-leads': 'raft-election 2:3 5:task 8:task',
  'what-survives': 'raft-leader-crash 3:task 4:2',
  'one-value': 'paxos-round 3:task 4:2',
  'keys-and-partitions': 'broker-partitions 2:3 4:task',
  'crashed-worker': 'broker-work-queue 3:3 4:task',
  'whose-lock': 'coordination-lock 2:3 3:task',
  'did-it-arrive': 'message-receipt 3:task 5:task 6:2',
  'lost-segment': 'message-socket 3:2 5:task',
  'slow-subscriber': 'message-slow-subscriber 2:3 3:task',
  'wait-or-send': 'message-wait-or-send 1:3 4:task',
};

test.each(Object.entries(RELEASED))(
  '%s has its questions and tasks where saved results expect them',
  (id, expected) => {
    const { scenario, steps } = course.find((lesson) => lesson.id === id)!;
    const graded = steps.flatMap(({ question, task }, at) =>
      (question ?? task) ? [`${at}:${question?.choices.length ?? 'task'}`] : [],
    );
    expect([scenario, ...graded].join(' ')).toBe(expected);
  },
);

// Settings that are changed while a run plays.
import { expect, test } from 'vitest';
import { SECOND } from '../../../model/time.ts';
import { at, metric, notes, run, violations } from '../../routing/testing/run.ts';
import { clusterOf } from '../kafka/testing/cluster.ts';
import { prefetch } from './prefetch.ts';

test('a new prefetch takes the backlog from a slow worker, and nothing is handled twice', () => {
  const done = run(prefetch, 10 * SECOND, [at(SECOND, { kind: 'configure', process: 'rabbitmq', set: { prefetch: 1 } })]);
  expect(notes(done, 'broker.return').length).toBeGreaterThan(3);
  expect([metric(done, 'messagesHandled'), metric(done, 'messagesHandledAgain'), violations(done)]).toEqual([metric(done, 'messagesPublished'), 0, []]);
});

test.each([['1', 'all', '0'], ['all', '1', 'all'], ['all', '0', 'all']])('a producer goes on from acks=%s to %s and %s', (acks, ...later) => {
  const scenario = clusterOf({ acks, messages: 30, handling: [0], 'group.initial.rebalance.delay.ms': 100 });
  const done = run(scenario, 5 * SECOND, later.map((next, place) => at((place + 1) * SECOND + SECOND / 100, { kind: 'configure', process: 'kafka', set: { acks: next } })));
  expect([metric(done, 'messagesHandled'), violations(done)]).toEqual([30, []]);
});

// Settings that are changed while a run plays.
import { expect, test } from 'vitest';
import { SECOND } from '../../../model/time.ts';
import { at, metric, notes, run, violations } from '../../routing/testing/run.ts';
import { prefetch } from './prefetch.ts';

test('a new prefetch takes the backlog from a slow worker, and nothing is handled twice', () => {
  const done = run(prefetch, 10 * SECOND, [at(SECOND, { kind: 'configure', process: 'rabbitmq', set: { prefetch: 1 } })]);
  expect(notes(done, 'broker.return').length).toBeGreaterThan(3);
  expect([metric(done, 'messagesHandled'), metric(done, 'messagesHandledAgain'), violations(done)]).toEqual([metric(done, 'messagesPublished'), 0, []]);
});

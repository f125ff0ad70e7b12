// rabbitmq.com/docs/quorum-queues, "Data Safety": what was confirmed is on a majority, and survives the loss of a
// minority.
import { expect, test } from 'vitest';
import { MILLISECOND, SECOND } from '../../../../core/model/time.ts';
import { at, metric, notes, run } from '../../../../dev/testing/run.ts';
import { quorumQueue } from './quorum.ts';

test('the leader dies, and every message is handled', () => {
  const done = run(quorumQueue, quorumQueue.horizon);
  expect(done.kernel.world.violations).toEqual([]);
  expect(metric(done, 'messagesHandled')).toBe(30);
  expect(notes(done, 'rabbitmq.lead').map(({ node }) => node)).toHaveLength(2);
});

test('without a majority nothing is confirmed', () => {
  const alone = { ...quorumQueue, interventions: [] };
  const actions = [at(SECOND, { kind: 'crash', node: 'b2' }), at(SECOND, { kind: 'crash', node: 'b3' }, 1)];
  const confirmed = notes(run(alone, 10 * SECOND, actions), 'broker.confirm').map(({ time }) => time);
  expect(confirmed.length).toBeGreaterThan(0);
  expect(confirmed.filter((time) => time > 1.1 * SECOND)).toEqual([]);
});

test('what nobody has confirmed is sent again, and may then be there twice (Reliability Guide, "On the Producer Side")', () => {
  // The leader crashes when its followers have message 17, and before their answers reach it.
  const actions = [at(2012 * MILLISECOND, { kind: 'crash', node: 'b1' })];
  const done = run({ ...quorumQueue, interventions: [] }, 16 * SECOND, actions);
  const repeated = notes(done, 'broker.repeat').map(({ args }) => args['number']);
  const handled = notes(done, 'broker.handle').map(({ args }) => args['number']);
  const twice = handled.filter((number, index) => handled.indexOf(number) < index);
  expect(repeated.length).toBeGreaterThan(0);
  expect(twice).toEqual(expect.arrayContaining(repeated));
  expect(done.kernel.world.violations).toEqual([]);
});

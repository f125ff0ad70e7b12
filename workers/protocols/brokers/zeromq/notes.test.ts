import { expect, test } from 'vitest';
import { SECOND } from '../../../core/model/time.ts';
import { notes, run } from '../../../dev/testing/run.ts';
import { zeromqScenarios } from '../scenarios/zeromq.ts';

test('a message for a peer that is down is told as queued, not as sent', () => {
  const done = run(
    zeromqScenarios.find(({ id }) => id === 'broker-dealer')!,
    3 * SECOND,
  );
  const last = notes(done, 'broker.publish').slice(-3);
  expect(last.map(({ args }) => [args['to'], args['form']])).toEqual([
    ['s2', 'queued'],
    ['s1', undefined],
    ['s2', 'queued'],
  ]);
});

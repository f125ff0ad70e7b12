import { expect, test } from 'vitest';
import { SECOND } from '../../../../core/model/time.ts';
import { at, run, violations } from '../../../../dev/testing/run.ts';
import { network, stateOf } from '../../testing/network.ts';
import type { Message } from '../state.ts';

test('more headers than fit into one packet come in several, and so do the requests (RFC 2328, 10.6 and 10.9)', () => {
  const spokes = Array.from({ length: 150 }, (_item, index) => ['b', `s${index + 100}`] as const);
  const actions = [at(0, { kind: 'cut', link: 'a-b' }), at(30 * SECOND, { kind: 'restore', link: 'a-b' })];
  const done = run(network([['a', 'b'], ...spokes], { databaseExchange: 'full' }), 60 * SECOND, actions);
  const sent = done.events.flatMap(({ node, time, effects }) =>
    effects.flatMap((effect) =>
      effect.kind === 'send' && time >= 30 * SECOND ? [{ node, message: effect.message as Message }] : [],
    ),
  );
  const described = sent.flatMap(({ node, message }) =>
    node === 'b' && message.kind === 'DatabaseDescription' && !message.initial ? [message.headers.length] : [],
  );
  expect(described.slice(0, 3)).toEqual([72, 72, 7]);
  expect(sent.filter(({ node, message }) => node === 'a' && message.kind === 'LinkStateRequest')).toHaveLength(2);
  expect(stateOf(done, 'a').database.size).toBe(152);
  expect(violations(done)).toEqual([]);
});

// What ZooKeeper 3.8.0 was seen to do and to write (tickTime 500 ms, clients kazoo 2.8.0 and Java).
import { describe, expect, test } from 'vitest';
import type { JsonObject } from '../../../core/util/json.ts';
import { MILLISECOND, SECOND } from '../../../core/model/time.ts';
import { hexOf } from '../../../wire/kinds/hex.ts';
import { encode } from '../../../wire/codec.ts';
import { zookeeper } from '../../../wire/codecs/services/zookeeper.ts';
import { at, notes, run, type Run } from '../../../dev/testing/run.ts';
import { zookeeperScenario } from '../scenarios/zookeeper-build.ts';
import { fieldsOf } from './bytes.ts';
import type { Change, Database, Message, Write } from './state.ts';
import { applied, emptyDatabase, prepared } from './tree.ts';

const session = '010000105d930000';

function done(database: Database, asks: Parameters<typeof prepared>[1]): readonly [Database, Change] {
  const circumstances = { zxid: 1, time: 0, session };
  const change = prepared(database, asks, circumstances);
  return [applied(database, { ...circumstances, cxid: 1, change }), change];
}

const create = (path: string, ephemeral = false): Write => ({
  type: 'create',
  path,
  data: '',
  ephemeral,
  sequential: false,
});
const began = done(done(emptyDatabase, { type: 'createSession', timeout: SECOND, client: 'A' })[0], create('/w'))[0];

test('the answer to a new session has these bytes, with a password that follows from its number', () => {
  const answer: Message = { kind: 'ConnectResponse', timeout: 3 * SECOND, session, connection: 2 };
  expect(hexOf(encode(zookeeper, fieldsOf(answer), 'server').bytes)).toBe(
    '000000250000000000000bb8010000105d93000000000010af48fd95105e0efca5386179d9a407eb00',
  );
});

test('version −1 skips the check, an old version is refused', () => {
  const [after] = done(began, { type: 'setData', path: '/w', data: 'a', version: 0 });
  expect(done(after, { type: 'setData', path: '/w', data: 'b', version: 0 })[1]).toEqual({
    type: 'error',
    error: 'BADVERSION',
  });
  expect(done(after, { type: 'setData', path: '/w', data: 'c', version: -1 })[1]).toMatchObject({ version: 2 });
});

test('an ephemeral node has no children, and a node with children stays', () => {
  const [after] = done(began, create('/w/e', true));
  expect(done(after, create('/w/e/child'))[1]).toEqual({ type: 'error', error: 'NOCHILDRENFOREPHEMERALS' });
  expect(done(after, { type: 'delete', path: '/w', version: -1 })[1]).toEqual({ type: 'error', error: 'NOTEMPTY' });
});

test('of a transaction that fails nothing is done, and one operation has the real error', () => {
  const [after, change] = done(began, {
    type: 'multi',
    operations: [{ type: 'setData', path: '/w', data: 'x', version: -1 }, create('/w'), create('/new')],
  });
  expect(change).toMatchObject({ errors: ['OK', 'NODEEXISTS', 'RUNTIMEINCONSISTENCY'] });
  expect(after).toEqual(began);
});

describe('an ensemble with its clients', () => {
  const text = { title: '', watch: '', try: '' };
  const ensemble = (config: JsonObject, clients = ['A', 'B']) =>
    zookeeperScenario({
      id: 'coordination-observed',
      text: { en: text, zh: text },
      clients,
      config: { tickTime: 500 * MILLISECOND, ...config },
      parameters: [],
    });
  const asks = (seconds: number, node: string, request: JsonObject) =>
    at(seconds * SECOND, { kind: 'request', node, process: 'zookeeper', request });
  const ephemeral = asks(2, 'A', { kind: 'create', path: '/e', data: '', ephemeral: true });
  const answersTo = (played: Run, client: string) =>
    notes(played, 'zookeeper.answer')
      .filter(({ node }) => node === client)
      .map(({ args }) => args['error']);

  test.each([
    [100, 1],
    [1000, 1],
    [4000, 4],
    [60_000, 10],
  ])('a session timeout of %i ms is bounded to 2 to 20 ticks: %i s', (asked, granted) => {
    expect(
      notes(run(ensemble({ sessionTimeout: asked * MILLISECOND }), 2 * SECOND), 'zookeeper.connected')[0]!.args[
        'timeout'
      ],
    ).toBe(granted);
  });

  // Observed: gone after 1.8 and 3.1 s.
  test.each([1.5, 3])(
    'the node of a killed client stays for its timeout of %d s, and for less than two ticks more',
    (timeout) => {
      const exists = (after: number) => asks(2.1 + after, 'B', { kind: 'exists', path: '/e' });
      const played = run(ensemble({ sessionTimeout: timeout * SECOND }), 8 * SECOND, [
        ephemeral,
        at(2.1 * SECOND, { kind: 'crash', node: 'A' }),
        exists(timeout - 0.1),
        exists(timeout + 0.9),
      ]);
      expect(answersTo(played, 'B')).toEqual(['OK', 'NONODE']);
    },
  );

  test('the node of a closed session is gone at once', () => {
    const played = run(ensemble({}), 4 * SECOND, [
      ephemeral,
      asks(3, 'A', { kind: 'closeSession' }),
      asks(3.1, 'B', { kind: 'exists', path: '/e' }),
    ]);
    expect(answersTo(played, 'B')).toEqual(['NONODE']);
  });

  test('a client that loses its connection and comes back in time keeps its session and its node', () => {
    const played = run(ensemble({ connectTo: ['S1'], begins: [SECOND] }), 16 * SECOND, [
      ephemeral,
      at(3 * SECOND, { kind: 'crash', node: 'S1' }),
      asks(15, 'A', { kind: 'exists', path: '/e' }),
    ]);
    expect(
      notes(played, 'zookeeper.connected')
        .filter(({ node }) => node === 'A')
        .map(({ args }) => args['form'] ?? 'new'),
    ).toEqual(['new', 'resumed']);
    expect(answersTo(played, 'A')).toEqual(['OK', 'OK']);
  });

  test('a watch fires once', () => {
    const changes = [4, 5].map((seconds) => asks(seconds, 'A', { kind: 'setData', path: '/e', data: String(seconds) }));
    const played = run(ensemble({}), 6 * SECOND, [
      ephemeral,
      asks(3, 'B', { kind: 'getData', path: '/e', watch: true }),
      ...changes,
    ]);
    expect(notes(played, 'zookeeper.told').map(({ node, args }) => [node, args['path']])).toEqual([['B', '/e']]);
  });

  test('the lock goes to the waiters in the order of their numbers', () => {
    const config = {
      recipe: 'lock',
      begins: [1, 1.6, 1.3, 1.9].map((seconds) => seconds * SECOND),
      keeps: [1.5 * SECOND],
    };
    const locks = notes(run(ensemble(config, ['c0', 'c1', 'c2', 'c3']), 7 * SECOND), 'zookeeper.lock');
    expect(locks.map(({ node, args }) => [node, args['token']])).toEqual([
      ['c0', 0],
      ['c2', 1],
      ['c1', 2],
      ['c3', 3],
    ]);
  });
});

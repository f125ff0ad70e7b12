// What the Java client does (`ClientCnxn.java`). The conformance suite compares answers and watch events.
import { expect, test } from 'vitest';
import type { AddressedIntervention } from '../../../../core/model/intervention.ts';
import { SECOND } from '../../../../core/model/time.ts';
import type { JsonObject } from '../../../../core/util/json.ts';
import { at, notes, run, type Run } from '../../../../dev/testing/run.ts';
import { zookeeperStop } from '../../scenarios/graceful-stop.ts';
import { zookeeperScenario } from '../../scenarios/zookeeper-build.ts';

const text = { title: '', watch: '', try: '' };
const ensemble = (config: JsonObject, servers = ['S1', 'S2', 'S3']) =>
  zookeeperScenario({
    id: 'coordination-client',
    text: { en: text, zh: text },
    servers,
    clients: ['A', 'B'],
    config: { connectTo: ['S1', 'S3'], begins: [2 * SECOND, 3 * SECOND], ...config },
    parameters: [],
  });
const asks = (seconds: number, request: JsonObject) =>
  at(seconds * SECOND, { kind: 'request', node: 'A', process: 'zookeeper', request });
const dies = (seconds: number, node: string, disk: 'kept' | 'synced') =>
  at(seconds * SECOND, { kind: 'crash', node, disk });
const errorsOf = (...interventions: AddressedIntervention[]) =>
  notes(run(ensemble({}), 30 * SECOND, interventions), 'zookeeper.answer').map(({ args }) => args['error']);
const holders = (done: Run) => notes(done, 'zookeeper.lock').map(({ node }) => node);
const create = { kind: 'create', path: '/a', data: '' };

test('each of five servers gets a fifth of the session timeout, so two dead ones do not cost the lock', () => {
  const five = ensemble({ recipe: 'lock', sessionTimeout: 30 * SECOND }, ['S1', 'S2', 'S3', 'S4', 'S5']);
  const done = run(five, 60 * SECOND, [dies(10, 'S1', 'synced'), dies(10.001, 'S2', 'synced')]);
  const tried = notes(done, 'zookeeper.connect').find(({ args }) => args['server'] === 'S2')!;
  expect(notes(done, 'zookeeper.disconnected')[1]!.time - tried.time).toBe(6 * SECOND);
  expect(holders(done)).toEqual(['A']);
});

test('a request during reconnection is sent if the attempt succeeds, and fails with CONNECTIONLOSS if not', () => {
  expect(errorsOf(dies(5, 'S1', 'kept'), asks(5.01, create))).toEqual(['OK']);
  expect(errorsOf(dies(4, 'S2', 'kept'), dies(5, 'S1', 'kept'), asks(5.01, create))).toEqual(['CONNECTIONLOSS']);
});

test('a request that was sent fails with CONNECTIONLOSS when the server stays silent', () => {
  expect(errorsOf(dies(5, 'S1', 'synced'), asks(5.01, create))).toEqual(['CONNECTIONLOSS']);
});

test('requests before the first connection, during a pause and after closeSession are all answered', () => {
  const pause = asks(5, { kind: 'pause', time: SECOND });
  const close = asks(7, { kind: 'closeSession' });
  expect(errorsOf(asks(1, create), pause, asks(5.5, create), close, asks(8, create))).toEqual([
    'OK',
    'NODEEXISTS',
    'SESSIONEXPIRED',
  ]);
});

test('a multi is done only if its check holds', () => {
  const multi = (version: number) => ({
    kind: 'multi',
    operations: [
      { type: 'check', path: '/a', version },
      { type: 'setData', path: '/a', data: 'x' },
      { type: 'delete', path: '/a' },
    ],
  });
  expect(errorsOf(asks(4, create), asks(5, multi(1)), asks(6, multi(0)))).toEqual(['OK', 'BADVERSION', 'OK']);
});

test('a request above jute.maxbuffer costs the connection', () => {
  expect(errorsOf(asks(4, { ...create, data: 'x'.repeat(0x10_0000) }), asks(20, create))).toEqual([
    'CONNECTIONLOSS',
    'OK',
  ]);
});

test('a program whose rest ends without a connection asks for the lock once it has one', () => {
  const config = { recipe: 'lock', begins: [2 * SECOND, 60 * SECOND], keeps: [SECOND], rests: [2 * SECOND] };
  expect(holders(run(ensemble(config), 7 * SECOND, [dies(5, 'S1', 'kept')]))).toEqual(['A', 'A']);
});

test('a stop frees the lock at once, a crash after the session timeout', () => {
  const done = run(zookeeperStop, 30 * SECOND);
  const [, second, third] = notes(done, 'zookeeper.lock');
  expect(holders(done)).toEqual(['A', 'B', 'C']);
  expect(second!.time).toBeLessThan(5.05 * SECOND);
  expect(third!.time).toBeGreaterThan(15 * SECOND);
  expect(done.kernel.worldView.state('A', 'zookeeper')).toBeUndefined();
});

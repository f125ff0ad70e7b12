// What each constant of RFC 2328, appendix B, means for a network. The numbers stand here once more, so that changing
// one makes its test fail.
import { expect, test } from 'vitest';
import { tableGet } from '../../../core/util/table.ts';
import { SECOND } from '../../../core/model/time.ts';
import { at, notes, run, type Run } from '../../../dev/testing/run.ts';
import { network, stateOf } from '../testing/network.ts';
import { compareInstances } from './lsa.ts';
import { findLsaRecord } from './records.ts';
import type { LinkDescription, State } from './state.ts';

const pair = network([['a', 'b']]);
const dearer = (cost: number, time: number) =>
  at(time * SECOND, { kind: 'set-link', link: 'a-b', from: 'a', set: { cost } });
const timesOf = (done: Run, note: string, node = 'a'): number[] =>
  notes(done, note)
    .filter((noted) => noted.node === node)
    .map(({ time }) => time);

/** The pair after 20 seconds, and then with another state of a. */
function changed(
  change: (state: State) => State,
  until: number,
  ...interventions: readonly ReturnType<typeof at>[]
): Run {
  const done = run(pair, 20 * SECOND);
  const record = done.kernel.world.processes.find(({ state }) => (state as State).id === 'a')!;
  record.state = change(record.state as State);
  Object.assign(done.kernel.setup, { interventions });
  for (let event = done.kernel.step(until); event; event = done.kernel.step(until)) done.events.push(event);
  return done;
}

test('LSRefreshTime: an LSA is originated anew after 1800 s', () => {
  const done = run(pair, 1900 * SECOND);
  const last = timesOf(done, 'link-state.originate-gained').at(-1) ?? timesOf(done, 'link-state.originate').at(-1)!;
  expect(timesOf(done, 'link-state.refresh')).toEqual([last + 1800 * SECOND]);
  expect(timesOf(done, 'link-state.originate-again')).toEqual([last + 1800 * SECOND]);
});

test('MinLSInterval: the next instance of an LSA comes 5 s after the last one at the earliest', () => {
  const done = run(pair, 40 * SECOND, [dearer(3, 20), dearer(4, 21)]);
  const [first, second, ...others] = timesOf(done, 'link-state.originate-again');
  expect([second! - first!, others]).toEqual([5 * SECOND, []]);
});

test('MaxAge: an LSA that nobody refreshes is flushed at an age of 3600 s', () => {
  const { learnt, copy } = findLsaRecord(stateOf(run(pair, 19 * SECOND), 'a').database, 'b')!;
  const done = run(pair, 3700 * SECOND, [at(20 * SECOND, { kind: 'crash', node: 'b' })]);
  expect(timesOf(done, 'link-state.aged-out')).toEqual([learnt + (3600 - copy.age) * SECOND]);
});

test('CheckAge: every 300 s an LSA is held against its checksum; a router whose memory fails starts again', () => {
  const overwritten = (links: readonly LinkDescription[]): readonly LinkDescription[] =>
    links.map((link) => ({ ...link, cost: 7 }));
  const done = changed(({ database, ...state }) => {
    const chunks = database.chunks.map((chunk) => ({
      ...chunk,
      copies: chunk.copies.map((copy) => ({ ...copy, lsa: { ...copy.lsa, links: overwritten(copy.lsa.links) } })),
    }));
    return { ...state, database: { ...database, chunks } };
  }, 400 * SECOND);
  // It looks whenever it says Hello, every 10 s.
  expect(timesOf(done, 'link-state.corrupted').map((time) => Math.floor(time / SECOND))).toEqual([300]);
  expect(tableGet(done.kernel.worldView.routes('a'), 'b')?.cost).toBe(1);
});

test('MaxAgeDiff: of two instances whose ages differ by more than 900 s, the younger is newer', () => {
  const instance = { origin: 'a', sequence: 1, checksum: 1, age: 10 };
  expect([
    compareInstances(instance, { ...instance, age: 910 }),
    compareInstances(instance, { ...instance, age: 911 }) > 0,
  ]).toEqual([0, true]);
});

test.each([
  [0xfffffe, 0xfffffe + 1],
  [0xffffff, undefined],
])('LSInfinity: a border router at a distance of %i tells the other area of it, or not (12.4.3)', (cost, found) => {
  const done = run(
    network(
      [
        ['a', 'b'],
        ['b', 'c', { cost }],
      ],
      { areas: ['a b', 'b c'] },
    ),
    30 * SECOND,
  );
  expect([
    tableGet(done.kernel.worldView.routes('b'), 'c')?.cost,
    tableGet(done.kernel.worldView.routes('a'), 'c')?.cost,
  ]).toEqual([cost, found]);
});

test('InitialSequenceNumber: the first instance of an LSA has 0x80000001', () => {
  expect(notes(run(pair, SECOND), 'link-state.originate')[0]?.args['sequence']).toBe('0x80000001');
});

test('MaxSequenceNumber: after 0x7fffffff an LSA is flushed, and begins at the first number', () => {
  const done = changed((state) => ({ ...state, sequence: 0x7ffffffe }), 80 * SECOND, dearer(3, 25), dearer(4, 35));
  expect(notes(done, 'link-state.flush')).toHaveLength(1);
  expect(
    notes(done, 'link-state.originate-again')
      .concat(notes(done, 'link-state.originate'))
      .filter(({ node, time }) => node === 'a' && time > 20 * SECOND)
      .map(({ args }) => args['sequence']),
  ).toEqual(['0x7fffffff', '0x80000001']);
});

// Broadcast: blind copying, flooding, and the tree that a flood leaves behind.
import { expect, test } from 'vitest';
import type { TapeEvent } from '../../../core/model/event.ts';
import { MILLISECOND } from '../../../core/model/time.ts';
import { at } from '../../../dev/testing/run.ts';
import { broadcast as broadcastScenario } from '../scenarios/broadcast.ts';
import { network, runTo } from './testing/network.ts';

/** Two squares side by side: six nodes, seven links. */
const ladder = ['a-b', 'b-c', 'd-e', 'e-f', 'a-d', 'b-e', 'c-f'];
const broadcast = { pattern: 'broadcast', manner: 'asynchronous', senders: ['a'], rate: 10, handling: [0] };

const copies = (events: readonly TapeEvent[], number: number): number =>
  events
    .flatMap(({ effects }) => effects)
    .filter(
      (effect) =>
        effect.kind === 'send' &&
        (effect.message as { kind: string; number: number }).kind === 'Message' &&
        (effect.message as { number: number }).number === number,
    ).length;

test('a flood reaches everybody, each once, with at most two copies over a link', () => {
  const { events, notes } = runTo(network(ladder, { ...broadcast, messages: 1 }));
  expect(
    notes('patterns.handled')
      .map(({ node }) => String(node))
      .toSorted(),
  ).toEqual(['b', 'c', 'd', 'e', 'f']);
  // Each node sends over all its links but the one over which it came: 2E − (n − 1).
  expect(copies(events, 1)).toBe(2 * 7 - 5);
});

test('along a tree the second message needs one copy for each node that is to get it', () => {
  const { events, metrics } = runTo(network(ladder, { ...broadcast, spread: 'tree', messages: 3 }));
  expect([1, 2, 3].map((number) => copies(events, number))).toEqual([9, 5, 5]);
  expect(metrics['messageCopies']).toBe(19);
  expect(metrics['messageReliability']).toBe(1);
});

test('when a link of the tree is cut, the nodes behind it ask for another way', () => {
  const cut = at(150 * MILLISECOND, { kind: 'cut', link: 'a-b' });
  const { notes } = runTo(network(ladder, { ...broadcast, spread: 'tree', messages: 5 }), undefined, [cut]);
  const got = (number: number): readonly string[] =>
    notes('patterns.handled')
      .filter(({ args }) => args['number'] === number)
      .map(({ node }) => String(node))
      .toSorted();
  expect(notes('patterns.orphan').map(({ node }) => node)).toEqual(['b']);
  expect([got(2), got(3), got(5)]).toEqual([
    ['b', 'c', 'd', 'e', 'f'],
    ['b', 'c', 'd', 'e', 'f'],
    ['b', 'c', 'd', 'e', 'f'],
  ]);
});

test('blind copies never end where there is a loop: only the limit of hops stops them', () => {
  const after = (hops: number): number =>
    copies(runTo(network(['a-b', 'b-c', 'c-a'], { ...broadcast, spread: 'blind', hops, messages: 1 })).events, 1);
  expect([after(3), after(30), after(60)]).toEqual([6, 60, 120]);
});

test('a synchronous broadcast waits until everybody has answered, along the tree of first copies', () => {
  const { notes } = runTo(
    network(['a-b', 'b-c', 'c-d'], { ...broadcast, manner: 'synchronous', messages: 1, handling: [5 * MILLISECOND] }),
  );
  expect(notes('patterns.answered').map(({ time }) => time / MILLISECOND)).toEqual([3 + 5 + 3]);
});

test('a reliable broadcast reaches everybody over links that lose a third', () => {
  const { metrics, violations } = runTo(
    network(ladder, { ...broadcast, delivery: 'exactly-once', messages: 50, retries: 20 }, { loss: 0.33 }),
  );
  expect(metrics).toMatchObject({ messagesDelivered: 250, messageReliability: 1 });
  expect(violations).toEqual([]);
});

test('as the scenarios tell it: 11 copies by flood, 7 along the tree; and a cut costs the tree one message', () => {
  const [spec] = broadcastScenario.processes;
  const tree = { ...broadcastScenario, processes: [{ ...spec!, config: { ...spec!.config, spread: 'tree' } }] };
  const counts = (scenario: typeof broadcastScenario): readonly number[] =>
    [1, 2].map((number) => copies(runTo(scenario, 90 * MILLISECOND).events, number));
  expect([counts(broadcastScenario), counts(tree)]).toEqual([
    [11, 11],
    [11, 7],
  ]);
  // The second message is on its way from a to b, behind which are c, d and e.
  const { notes } = runTo(tree, 200 * MILLISECOND, [at(52 * MILLISECOND, { kind: 'cut', link: 'a-b' })]);
  const got = (number: number): number =>
    notes('patterns.handled').filter(({ args }) => args['number'] === number).length;
  expect([got(1), got(2), got(3)]).toEqual([7, 3, 7]);
});

// Order: a question and its answer, several senders, and what is lost.
import { describe, expect, test } from 'vitest';
import type { JsonObject } from '../../../core/util/json.ts';
import type { Scenario } from '../../../core/model/scenario.ts';
import { MILLISECOND } from '../../../core/model/time.ts';
import { link } from '../../shared/scenarios/topology.ts';
import { network, runTo } from './testing/network.ts';

/** A asks, B replies; the way from A to C is long. */
function question(order: string, bugs: readonly string[] = []): Scenario {
  const config = {
    pattern: 'publish-subscribe',
    manner: 'asynchronous',
    senders: ['a', 'b'],
    receivers: ['a', 'b', 'c'],
    repliers: ['b'],
    messages: 1,
    order,
    handling: [MILLISECOND],
  };
  const scenario = network(['a-b', 'b-c', 'a-c'], config, {}, { bugs });
  return {
    ...scenario,
    topology: {
      ...scenario.topology,
      links: [link('a', 'b', {}), link('b', 'c', {}), link('a', 'c', { latency: 30 * MILLISECOND })],
    },
  };
}
const atC = (scenario: Scenario): readonly unknown[] =>
  runTo(scenario)
    .notes('patterns.handled')
    .flatMap(({ node, args }) => (node === 'c' ? [args['origin']] : []));

test('without an order C reads the answer before the question; with causal order it is held back', () => {
  expect(atC(question('none'))).toEqual(['b', 'a']);
  expect(atC(question('fifo'))).toEqual(['b', 'a']);
  expect(atC(question('causal'))).toEqual(['a', 'b']);
});

test('the vector clock of an answer counts the question (Birman, Schiper and Stephenson 1991)', () => {
  const clocks = runTo(question('causal')).events.flatMap(({ effects }) =>
    effects.flatMap((effect) =>
      effect.kind === 'send' && effect.to === 'c' ? [(effect.message as { clock: unknown }).clock] : [],
    ),
  );
  expect(clocks).toEqual([
    [1, 0],
    [1, 1],
  ]);
});

const crowd = {
  pattern: 'publish-subscribe',
  manner: 'asynchronous',
  senders: ['a', 'b'],
  receivers: ['a', 'b', 'c', 'd'],
  messages: 20,
  rate: 500,
  handling: [0],
  room: 100,
};
const mesh = ['a-b', 'a-c', 'a-d', 'b-c', 'b-d', 'c-d'];
const far = { jitter: 20 * MILLISECOND };

const orderAt = (node: string, links: readonly string[], config: JsonObject): string =>
  runTo(network(links, config, far))
    .notes('patterns.handled')
    .flatMap((line) => (line.node === node ? [`${String(line.args['origin'])}${String(line.args['number'])}`] : []))
    .join(' ');

test('without an order each receiver has one of its own', () =>
  expect(orderAt('c', mesh, crowd)).not.toBe(orderAt('d', mesh, crowd)));

describe.each([
  ['without a broker', mesh, {}],
  ['through a broker', [...mesh, 'x-a', 'x-b', 'x-c', 'x-d'], { broker: ['x'] }],
] as const)('total order %s', (_name, links, more) => {
  test('all handle the messages of two senders in the same order', () => {
    const [first, ...others] = ['c', 'd', 'a', 'b'].map((node) =>
      orderAt(node, links, { ...crowd, ...more, order: 'total' }),
    );
    expect(first!.split(' ')).toHaveLength(40);
    for (const other of others) expect(other).toBe(first);
  });
});

test('total order of broadcasts: one node puts them in their places', () => {
  const { notes, violations } = runTo(
    network(mesh, { ...crowd, pattern: 'broadcast', receivers: [], order: 'total' }, far),
  );
  const at = (node: string): readonly unknown[] =>
    notes('patterns.handled').flatMap((line) => (line.node === node ? [line.args['message']] : []));
  expect(at('c')).toHaveLength(40);
  expect([at('a'), at('b'), at('d')]).toEqual([at('c'), at('c'), at('c')]);
  expect(violations).toEqual([]);
});

test('a lost message does not stop the order for ever: when nobody can send it again, it goes on', () => {
  const { notes, violations } = runTo(
    network(
      ['a-b'],
      { senders: ['a'], receivers: ['b'], manner: 'asynchronous', order: 'fifo', messages: 50, room: 50 },
      { loss: 0.2 },
    ),
  );
  const handled = notes('patterns.handled').map(({ args }) => Number(args['number']));
  expect(notes('patterns.skip').length).toBeGreaterThan(0);
  expect(handled).toEqual(handled.toSorted((a, b) => a - b));
  expect(handled.length).toBeGreaterThan(30);
  expect(violations).toEqual([]);
});

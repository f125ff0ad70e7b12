import { describe, expect, test } from 'vitest';
import type { JsonObject } from '../../core/util/json.ts';
import { services, type ServiceName } from './services.ts';
import { topologyOf } from './topologies.ts';

/** A service with its state, and seeded draws. */
function serving(name: ServiceName, seed = 1): (body: JsonObject, from?: string) => JsonObject | undefined {
  let state = services[name].start;
  const random = (below: number) => (seed = (seed * 48_271) % 2_147_483_647) % below;
  return (body, from = 'n0') => {
    const handled = services[name].handle(state, from, body, random);
    state = handled?.state ?? state;
    return handled?.answer;
  };
}

const read = { type: 'read', key: 'k' };
const write = (value: number) => ({ type: 'write', key: 'k', value });

describe('lin-kv', () => {
  test('answers 20 for a missing key and 22 for another value, and compares by content', () => {
    const ask = serving('lin-kv');
    const cas = { type: 'cas', key: 'k', from: { a: 1, b: 2 }, to: { b: 2, a: 1 } };
    const bodies = [read, cas, { ...cas, create_if_not_exists: true }, cas, { ...cas, from: 1 }];
    const answers = bodies.map((body) => ask(body)!);
    expect(answers.map(({ code, type }) => code ?? type)).toEqual([20, 20, 'cas_ok', 'cas_ok', 22]);
  });

  test('does not answer a request of an unknown type', () => {
    expect(serving('lin-kv')({ type: 'ts' })).toBeUndefined();
  });
});

describe('seq-kv', () => {
  function afterWrites(seed: number): ReturnType<typeof serving> {
    const ask = serving('seq-kv', seed);
    for (let value = 1; value <= 50; value++) ask(write(value));
    return ask;
  }
  const seeds = Array.from({ length: 300 }, (_item, at) => at + 1);

  test('gives another caller any of the last 32 versions, and never an older one than before', () => {
    const pairs = seeds
      .map(afterWrites)
      .map((ask) => [ask(read, 'n1'), ask(read, 'n1')].map((each) => Number(each!['value'])));
    expect([Math.min(...pairs.flat()), Math.max(...pairs.flat())]).toEqual([19, 50]);
    expect(pairs.filter(([first, second]) => second! < first!)).toEqual([]);
  });

  test('gives a caller the newest version after it has written something new', () => {
    const values = seeds
      .map(afterWrites)
      .map((ask) => ask({ ...write(1), key: 'own' }, 'n1') && ask(read, 'n1')!['value']);
    expect(new Set(values)).toEqual(new Set([50]));
  });
});

test('lww-kv keeps a write on one of two replicas, for ever', () => {
  const ask = serving('lww-kv');
  ask(write(1));
  const values = Array.from({ length: 200 }, () => ask(read)!['value']);
  expect(new Set(values.slice(-50))).toEqual(new Set([1, undefined]));
});

test('lin-tso counts from 0', () => {
  const ask = serving('lin-tso');
  expect([ask({ type: 'ts' }), ask({ type: 'ts' })]).toMatchObject([{ ts: 0 }, { ts: 1 }]);
});

describe('topologies', () => {
  const nodes = (length: number) => Array.from({ length }, (_item, at) => `n${at}`);

  test.each([
    ['grid', 40],
    ['line', 24],
    ['tree4', 24],
    ['total', 300],
  ] as const)('%s of 25 nodes has %i links', (name, links) => {
    expect(Object.values(topologyOf(name, nodes(25))).flat()).toHaveLength(2 * links);
  });

  test('a grid lists down, up, right, left, and a tree the parent first', () => {
    expect(topologyOf('grid', nodes(9))['n4']).toEqual(['n7', 'n1', 'n5', 'n3']);
    expect(topologyOf('grid', nodes(5))['n2']).toEqual(['n1']);
    expect(topologyOf('tree3', nodes(6))).toMatchObject({ n0: ['n1', 'n2', 'n3'], n1: ['n0', 'n4', 'n5'] });
  });
});

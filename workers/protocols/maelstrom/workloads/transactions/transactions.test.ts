import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import type { Json } from '../../../../core/util/json.ts';
import { operation, options, verdictOf } from '../testing/histories.ts';
import type { Operation } from '../workload.ts';
import { workloads } from '../workloads.ts';

type Step = readonly [string, number, Json];
const [x, y] = [0, 1];
const r = (key: number, value: Json): Step => ['r', key, value];
const w = (key: number, value: number): Step => ['w', key, value];
const a = (key: number, value: number): Step => ['append', key, value];

/** Unless a test gives times, all transactions overlap. */
function txn(
  steps: readonly Step[],
  during: [number, number] = [0, 100],
  error?: number | null,
  client = 0,
): Operation {
  const asked = steps.map((step) => (step[0] === 'r' ? r(step[1], null) : step));
  return operation(client, during, { type: 'txn', txn: asked }, error === undefined ? { txn: steps } : error);
}

const LADDER = [
  'read-uncommitted',
  'read-committed',
  'consistent-view',
  'snapshot-isolation',
  'serializable',
  'strict-serializable',
];

/** The weakest model that the history breaks, and the anomaly that is named first. */
function weakestBroken(name: 'txn-list-append' | 'txn-rw-register', history: readonly Operation[]): string {
  for (const model of LADDER) {
    const [first] = verdictOf(name, history, { consistencyModels: [model] }).findings.filter(
      ({ key }) => !key.endsWith('own-write-missed'),
    );
    if (first) return `${model}: ${String(first.args['anomaly'] ?? first.key.split('.').at(-1))}`;
  }
  return 'none';
}

describe('Adya’s anomalies on lists', () => {
  test.each([
    ['read-uncommitted: G0', [txn([a(x, 1), a(y, 1)]), txn([a(x, 2), a(y, 2)]), txn([r(x, [1, 2]), r(y, [2, 1])])]],
    ['read-uncommitted: duplicate-elements', [txn([a(x, 1)]), txn([r(x, [1, 1])])]],
    ['read-committed: G1a', [txn([a(x, 1)], [0, 1], 30), txn([r(x, [1])])]],
    ['read-committed: G1b', [txn([a(x, 1), a(x, 2)]), txn([r(x, [1])])]],
    ['read-committed: G1c', [txn([a(x, 1), r(y, [1])]), txn([a(y, 1), r(x, [1])])]],
    ['read-committed: future-read', [txn([r(x, [1]), a(x, 1)])]],
    ['read-committed: incompatible-order', [txn([a(x, 1)]), txn([a(x, 2)]), txn([r(x, [1])]), txn([r(x, [2])])]],
    ['consistent-view: G-single', [txn([a(x, 1), a(y, 1)]), txn([r(x, null), r(y, [1])])]],
    [
      'snapshot-isolation: G-nonadjacent',
      [txn([a(x, 1)]), txn([a(y, 1)]), txn([r(x, [1]), r(y, [])]), txn([r(x, []), r(y, [1])])],
    ],
    ['snapshot-isolation: internal', [txn([a(x, 1), r(x, [])])]],
    ['serializable: G2-item', [txn([r(x, []), a(y, 1)]), txn([r(y, []), a(x, 1)])]],
    [
      'strict-serializable: G-single-realtime',
      [txn([a(x, 1)], [0, 1]), txn([r(y, [])], [2, 3]), txn([r(x, [])], [4, 5])],
    ],
    ['none', [txn([a(x, 1)], [0, 1], null), txn([r(x, [])], [2, 3]), txn([r(x, [1])], [4, 5])]],
  ])('%s', (expected, history) => {
    expect(weakestBroken('txn-list-append', history)).toBe(expected);
  });
});

describe('on registers', () => {
  test.each([
    ['read-committed: G1b', [txn([w(x, 1), w(x, 2)]), txn([r(x, 1)])]],
    ['consistent-view: lost-update', [txn([w(x, 1)]), txn([r(x, 1), w(x, 2)]), txn([r(x, 1), w(x, 3)], [0, 101])]],
    ['snapshot-isolation: internal', [txn([w(x, 1), r(x, null)])]],
    ['serializable: G2-item', [txn([r(x, null), w(y, 1)]), txn([r(y, null), w(x, 1)])]],
    ['none', [txn([w(x, 1)], [0, 1]), txn([w(x, 2)], [2, 3]), txn([r(x, 2)], [4, 5])]],
  ])('%s', (expected, history) => {
    expect(weakestBroken('txn-rw-register', history)).toBe(expected);
  });

  test('a value that nobody wrote is named, although Maelstrom accepts it', () => {
    expect(verdictOf('txn-rw-register', [txn([r(x, 0)])])).toMatchObject({ valid: true, strictlyValid: false });
  });
});

test('a session model forbids missing the own write, and allows missing another client’s', () => {
  const isValid = (reader: number) =>
    verdictOf('txn-list-append', [txn([a(x, 1)], [0, 1]), txn([r(x, [])], [2, 3], undefined, reader)], {
      consistencyModels: ['strong-session-serializable'],
    }).valid;
  expect([isValid(0), isValid(1)]).toEqual([false, true]);
});

test('a cycle is told with its transactions, and the verdict says what was looked for', () => {
  const [write, between, read] = [txn([a(x, 1)], [0, 1]), txn([r(y, [])], [2, 3]), txn([r(x, [])], [4, 5])];
  const { findings } = verdictOf('txn-list-append', [write, between, read]);
  expect(findings).toMatchObject([{ args: { cycle: 'T1 –realtime→ T2 –rw(0)→ T1' }, operations: [write, read] }]);
  expect(verdictOf('txn-rw-register', [], { consistencyModels: ['read-uncommitted'] }).anomaliesChecked).toEqual([
    'G0',
  ]);
});

describe('beside a search over all serial orders', () => {
  type Lists = readonly (readonly Json[])[];
  function execute(lists: Lists, steps: readonly Step[]): { lists: Lists; steps: Step[] } {
    const done = steps.map((step) => {
      const [name, key, value] = step;
      if (name !== 'r') lists = lists.with(key, [...lists[key]!, value]);
      return name === 'r' ? r(key, lists[key]!) : step;
    });
    return { lists, steps: done };
  }

  function hasSerialOrder(lists: Lists, rest: readonly (readonly Step[])[]): boolean {
    const fits = (steps: readonly Step[], at: number) => {
      const after = execute(lists, steps);
      return (
        JSON.stringify(after.steps) === JSON.stringify(steps) && hasSerialOrder(after.lists, rest.toSpliced(at, 1))
      );
    };
    return rest.length === 0 || rest.some(fits);
  }

  test('a history of stale snapshots that ends with a read of everything is valid just if it has a serial order', () => {
    const step = fc.record({ isRead: fc.boolean(), key: fc.nat(1) });
    const plans = fc.array(fc.record({ age: fc.nat(2), steps: fc.array(step, { minLength: 1, maxLength: 3 }) }), {
      maxLength: 5,
    });
    const verdicts = fc.sample(plans, { seed: 1, numRuns: 400 }).map((plan) => {
      const versions: Lists[] = [[[], []]];
      let value = 0;
      const all = plan.map(({ age, steps }) => {
        const asked = steps.map(({ isRead, key }) => (isRead ? r(key, null) : a(key, ++value)));
        const snapshot = versions.at(-1 - age) ?? versions[0]!;
        versions.push(execute(versions.at(-1)!, asked).lists);
        return execute(snapshot, asked).steps;
      });
      all.push(execute(versions.at(-1)!, [r(x, null), r(y, null)]).steps);
      const history = all.map((steps) => txn(steps));
      const { valid } = verdictOf('txn-list-append', history, { consistencyModels: ['serializable'] });
      expect({ all, valid }).toEqual({ all, valid: hasSerialOrder([[], []], all) });
      return valid;
    });
    expect(new Set(verdicts)).toEqual(new Set([true, false]));
  });

  test('20,000 generated transactions on one store are strictly serializable, with at most 16 writes a key', () => {
    const workload = workloads['txn-list-append'];
    const store = new Map<number, readonly Json[]>();
    let [state, seed] = [workload.start(options), 1];
    const random = (below: number) => Math.floor(((seed = (seed * 48_271) % 2_147_483_647) / 2_147_483_647) * below);
    const history = Array.from({ length: 20_000 }, (_item, at) => {
      const next = workload.next(state, 0, options, random);
      state = next.state;
      const steps = (next.request['txn'] as Step[]).map(([name, key, value]): Step => {
        if (name !== 'r') store.set(key, [...(store.get(key) ?? []), value]);
        return name === 'r' ? r(key, store.get(key) ?? null) : [name, key, value];
      });
      return txn(steps, [at, at + 3]);
    });
    expect(verdictOf('txn-list-append', history).findings).toEqual([]);
    expect(Math.max(...[...store.values()].map((list) => list.length))).toBe(16);
  });
});

test('a store that keeps no write is valid for read-committed, as in Maelstrom, but not strictly', () => {
  const judge = (history: readonly Operation[]) => {
    const { valid, strictlyValid, findings } = verdictOf('txn-rw-register', history, {
      consistencyModels: ['read-committed'],
    });
    return [valid, strictlyValid, findings[0]?.key.split('.').at(-1)];
  };
  expect(judge([txn([w(x, 1), r(x, null)])])).toEqual([true, false, 'own-write-missed']);
  const stale = [
    txn([w(x, 1)], [0, 1]),
    ...Array.from({ length: 20 }, (_read, at) => txn([r(x, null)], [at + 2, at + 3])),
  ];
  expect(judge(stale)).toEqual([true, false, 'nothing-kept']);
  expect(judge([...stale, txn([r(x, 1)], [50, 51])])).toEqual([true, true, undefined]);
});

// The store above Raft in a simulated network.
import { describe, expect, test } from 'vitest';
import { applySettings } from '../../../io/scenarios/settings.ts';
import { MILLISECOND } from '../../../core/model/time.ts';
import { builtinScenarios, registry } from '../../registry.ts';
import { at, metric, notes, run, violations } from '../../../dev/testing/run.ts';
import { kvPresenter } from './panels.ts';
import { kv } from './protocol.ts';
import type { Operation, State } from './state.ts';

const named = (id: string) => builtinScenarios.find((scenario) => scenario.id === id)!;

describe('raft-retry: an answer is lost, and the client asks again (dissertation, section 6.3)', () => {
  test('with sessions the request is recognised on every server, and carried out once', () => {
    const done = run(named('raft-retry'), named('raft-retry').horizon);
    expect(new Set(notes(done, 'kv.duplicate').map(({ node }) => node))).toEqual(new Set(['S1', 'S2', 'S3']));
    expect(notes(done, 'kv.duplicate').length).toBe(3);
    expect(notes(done, 'client.ok').map(({ args }) => args['text'])).toEqual(['x ← 1', 'x: 1 → 2', 'x = 2']);
    expect(violations(done)).toEqual([]);
  });

  test('without sessions it is carried out again and fails: what C2 then reads nobody wrote', () => {
    const scenario = applySettings(named('raft-retry'), { set: { sessions: false } }, registry);
    const done = run(scenario, scenario.horizon);
    expect(notes(done, 'client.fail').map(({ args }) => args['text'])).toEqual(['x: 1 → 2']);
    expect(done.kernel.world.violations).toMatchObject([
      { invariant: 'linearizability', args: { client: 'C2', key: 'x', text: 'x = 2', values: ['1'] } },
    ]);
  });
});

test('a client’s inspector says of a compare-and-set that it did not match', () => {
  const scenario = applySettings(named('raft-retry'), { set: { sessions: false } }, registry);
  const [operations] = kvPresenter.panels(run(scenario, scenario.horizon).kernel.worldView.state('C1', 'kv') as State);
  expect(operations).toMatchObject({
    rows: [
      { cells: [{}, { value: 'x: 1 → 2' }, { value: 'kv.outcome.mismatch' }, {}, {}] },
      { cells: [{}, { value: 'x ← 1' }, { value: '✓' }, {}, {}] },
    ],
  });
});

test('the longest gap in answers does not shrink when the waiting client gives up', () => {
  const gapAt = (time: number): number => metric(run(named('raft-lease'), time * MILLISECOND), 'operationGapMaxMs')!;
  expect(gapAt(8000)).toBeGreaterThanOrEqual(gapAt(2900));
});

describe('raft-chaos', () => {
  const chaos = named('raft-chaos');

  test('every client finishes its operations, and all servers hold the same in the end', () => {
    const done = run(chaos, chaos.horizon);
    expect(metric(done, 'operationsOk')! + metric(done, 'operationsFailed')!).toBe(240);
    expect([metric(done, 'operationsUnknown'), metric(done, 'linearizabilityUnknown'), violations(done)]).toEqual([
      0,
      0,
      [],
    ]);
    const stores = ['S1', 'S2', 'S3', 'S4', 'S5'].map(
      (node) => (done.kernel.worldView.state(node, 'kv') as { readonly values: unknown }).values,
    );
    for (const store of stores) expect(store).toEqual(stores[0]);
  });

  test('the n-th operation of a client is the same whatever happens to the network', () => {
    const asked = (actions: Parameters<typeof run>[2]) =>
      notes(run(chaos, chaos.horizon, actions), 'client.invoke')
        .map(
          ({ args }) =>
            `${String(args['client'])} ${String(args['request'])} ${String(args['op'])} ${String(args['key'])}`,
        )
        .sort();
    const leader = notes(run(chaos, chaos.horizon), 'raft.leader')[0]!.node!;
    expect(
      asked([
        at(700 * MILLISECOND, { kind: 'crash', node: leader }),
        at(1500 * MILLISECOND, { kind: 'restart', node: leader }),
      ]),
    ).toEqual(asked([]));
  });

  test('the leader crashes and comes back with nothing but its disk: the store is built again from the log', () => {
    const leader = notes(run(chaos, chaos.horizon), 'raft.leader')[0]!.node!;
    const done = run(chaos, chaos.horizon, [
      at(700 * MILLISECOND, { kind: 'crash', node: leader }),
      at(1500 * MILLISECOND, { kind: 'restart', node: leader }),
    ]);
    const [first, ...others] = ['S1', 'S2', 'S3', 'S4', 'S5'].map(
      (node) => (done.kernel.worldView.state(node, 'kv') as { readonly values: unknown }).values,
    );
    for (const store of others) expect(store).toEqual(first);
    expect([metric(done, 'linearizabilityUnknown'), violations(done)]).toEqual([0, []]);
  });

  test.each(Array.from({ length: 10 }, (_item, index) => index + 1))(
    'seed %i: linearizable, and nothing unknown',
    (seed) => {
      const done = run({ ...chaos, seed }, chaos.horizon);
      expect([metric(done, 'operationsUnknown'), metric(done, 'linearizabilityUnknown'), violations(done)]).toEqual([
        0,
        0,
        [],
      ]);
    },
  );
});

describe('sizes, counted by hand: 9 of HTTP/2, 5 of gRPC, 2 for which message it is, then the fields with a byte for the key of each', () => {
  const put: Operation = { op: 'put', key: 'x', value: 'é' };
  test.each([
    // sequence 2
    [{ kind: 'RegisterClient', sequence: 1 }, 18],
    // sequence 2, client id 2; the first status and no hint take nothing
    [{ kind: 'RegisterClientReply', sequence: 1, status: 'OK', clientId: 7, leaderHint: null }, 20],
    // four numbers of 2; the operation 2, in it its kind 2, key 2 + 1, value 2 + 2 (é in UTF-8)
    [{ kind: 'ClientRequest', clientId: 7, sequence: 2, firstUnanswered: 2, attempt: 1, operation: put }, 35],
    // the same: `expected` is absent
    [
      {
        kind: 'ClientRequest',
        clientId: 7,
        sequence: 2,
        firstUnanswered: 2,
        attempt: 1,
        operation: { ...put, op: 'cas', expected: null },
      },
      35,
    ],
    // sequence 2, attempt 2; the result 2, in it 2 and 2 + 2; hint 2 + 2
    [
      {
        kind: 'ClientRequestReply',
        sequence: 2,
        attempt: 1,
        status: 'OK',
        result: { ok: true, value: 'é' },
        leaderHint: 'S1',
      },
      32,
    ],
    // sequence 2, attempt 2, key 2 + 1
    [{ kind: 'ClientQuery', sequence: 2, attempt: 1, key: 'x' }, 23],
    // sequence 2, attempt 2, hint 2 + 2
    [{ kind: 'ClientQueryReply', sequence: 2, attempt: 1, status: 'OK', value: null, leaderHint: 'S1' }, 24],
  ] as const)('%j', (message, size) => expect(kv.size(message)).toBe(size));
});

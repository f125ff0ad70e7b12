import { expect, test, vi } from 'vitest';
import type { WorldView } from '../../../core/model/invariant.ts';
import { emptyTable, tableSet } from '../../../core/util/table.ts';
import { builtinScenarios } from '../../registry.ts';
import { run } from '../../../dev/testing/run.ts';
import { deliveries } from './deliveries.ts';
import { noLedger, record, type Copy } from './ledger.ts';

const stored: Copy = {
  origin: 'shop',
  number: 1,
  group: 'work',
  storedAt: 0,
  keeper: null,
  home: null,
  lasting: false,
  attempts: [],
  stored: 0,
  returned: 0,
  deadAt: null,
  lost: null,
};

function saysOf(where: 'open' | 'done', copy: Copy) {
  const ledger = { ...noLedger, [where]: tableSet(emptyTable(), 'only', copy) };
  return deliveries.read(ledger, 2, {} as WorldView, vi.fn(), vi.fn()).activity?.[0]?.says;
}

test.each([
  ['crash', 'broker.delivery.lost'],
  ['refused', 'broker.delivery.refused'],
  ['unavailable', 'broker.delivery.refused'],
  ['abandoned', 'broker.delivery.abandoned'],
  ['aborted', 'broker.delivery.aborted'],
])('a message is called lost only if its producer was not told: %s', (reason, key) => {
  expect(saysOf('done', { ...stored, lost: { node: 'broker', at: 1, reason } })).toMatchObject([{ key }]);
});

test('a message waits for a queue of a broker, or at its sender where there is no broker', () => {
  expect(saysOf('open', { ...stored, keeper: 'broker' })).toEqual([
    { key: 'broker.delivery.waits', args: { group: 'work' } },
  ]);
  expect(saysOf('open', { ...stored, keeper: 'shop', group: 'PULL' })).toEqual([
    { key: 'broker.delivery.waits-at', args: { node: 'shop' } },
  ]);
});

test('a call whose acknowledgement is cut off waits again only from when the broker requeues it', () => {
  const { events } = run(
    builtinScenarios.find(({ id }) => id === 'broker-rabbitmq-rpc')!,
    3.3e9,
  );
  const ledger = events.reduce((value, event) => record(value, event), noLedger);
  const row = deliveries
    .read(ledger, 3.3e9, {} as WorldView, vi.fn(), vi.fn())
    .activity!.find(({ name }) => name === 'caller 3')!;
  expect(row.spans.findLast(({ kind }) => kind === 'waits')!.from / 1e9).toBeCloseTo(3, 1);
  expect(row.marks.map(({ at }) => Math.round(at / 1e8))).toEqual([30]);
});

test('a message that was handled, and is requeued for want of its acknowledgement, says both', () => {
  const first = { node: 'w1', at: 0, workedFrom: 0, until: 1, end: 'handled' } as const;
  const second = { node: 'w2', at: 2, workedFrom: 2, until: null, end: null };
  const requeued = { ...first, requeuedAt: 2 };
  const says = [[first], [requeued], [requeued, second]].flatMap((attempts) =>
    saysOf('open', { ...stored, keeper: 'broker', attempts }),
  );
  expect(says).toEqual([
    { key: 'broker.delivery.handled', args: { node: 'w1' } },
    { key: 'broker.delivery.handled-waits', args: { node: 'w1' } },
    { key: 'broker.delivery.handled-at', args: { node: 'w2' } },
  ]);
});

test('a message that is requeued during its work is worked on to the end, and waits from then on', () => {
  const restart = builtinScenarios.find(({ id }) => id === 'broker-rabbitmq-rolling-restart')!;
  const ledger = run(restart, 2.3e9).events.reduce((value, event) => record(value, event), noLedger);
  const row = deliveries
    .read(ledger, 2.3e9, {} as WorldView, vi.fn(), vi.fn())
    .activity!.find(({ name }) => name === '9')!;
  const [work, wait] = row.spans.slice(-2);
  expect([work!.kind, work!.until! - work!.from]).toEqual(['works', 200e6]);
  expect(wait).toMatchObject({ kind: 'waits', from: work!.until, until: null });
  expect(row.says).toMatchObject([{ key: 'broker.delivery.handled-waits' }]);
});

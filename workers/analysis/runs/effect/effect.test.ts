import { describe, expect, test } from 'vitest';
import type { GroupRecord } from '../../../core/contract/effect.ts';
import { findEffect } from './effect.ts';
import { UnitsCounter } from './units.ts';

const times = (count: number, milliseconds: number): number[] => Array.from({ length: count }, () => milliseconds);

type Given = Partial<GroupRecord> & { done?: number[]; waiting?: number[]; failed?: number };

/** A group whose units took or have waited these milliseconds; by default 100 units of 10 ms. */
function group({
  done = times(100, 10),
  waiting = [],
  failed = 0,
  overdueAfter = 1e9,
  ...rest
}: Given = {}): GroupRecord {
  const counter = new UnitsCounter();
  for (const [how, delays] of [
    ['done', done],
    ['waiting', waiting],
    ['failed', times(failed, 0)],
  ] as const) {
    for (const delay of delays) {
      counter.add({ group: '', how, since: 0, time: delay * 1e6, count: 1, isLate: delay * 1e6 > overdueAfter });
    }
  }
  const usual = { name: 'users', kind: 'headline', unit: 'requests', overdueAfter } as const;
  return { ...usual, isInOutage: false, isCallee: false, units: counter.record, ...rest };
}

const run = (...groups: Given[]) => ({ failedChecks: [], groups: groups.map(group) });
const judge = (without: Given, changed: Given) => findEffect(run(without), run(changed)).findings[0]!;
const failing = (failed: number): Given => ({ failed, done: times(100 - failed, 10) });

test('each group is judged alone, so a large healthy one hides no small one', () => {
  const [users, staff] = [{ done: times(10_000, 10) }, { name: 'staff', done: times(20, 10) }];
  const { findings } = findEffect(run(users, staff), run(users, { ...staff, done: [], failed: 20 }));
  expect(findings).toMatchObject([{ kind: 'unserved', size: 1, group: { name: 'staff' } }, { kind: 'none' }]);
});

test('messages that are stuck instead of lost are no gain, and those that are handled late are one', () => {
  const lost = { unit: 'messages', failed: 50, done: times(50, 10) } as const;
  const isGain = (changed: Given) => judge(lost, { unit: 'messages', ...changed }).size < 0;
  expect(isGain({ done: times(50, 10), waiting: times(50, 5000) })).toBe(false);
  expect(isGain({ done: [...times(50, 10), ...times(50, 5000)] })).toBe(true);
});

test('the few units that get through a stall are no speed-up', () => {
  const without = { done: times(7, 470), waiting: times(30, 5000) };
  expect(judge(without, { done: times(2, 380), waiting: times(35, 5000) }).size).toBe(0);
});

test('two quick units are no speed-up where many delays scatter widely', () => {
  const scattered = Array.from({ length: 1000 }, (_delay, at) => (at % 3 === 0 ? 170 : 25));
  const { findings } = findEffect(run({ done: scattered }), run({ done: [25, 26] }));
  expect(findings.map(({ kind }) => kind)).toEqual(['missing']);
});

test('units that are done at last, instead of hanging, are no slowdown', () => {
  const hanging = { done: times(100, 10), waiting: times(50, 9000) };
  expect(judge(hanging, { done: [...times(100, 10), ...times(50, 5000)] }).size).toBe(0);
});

test('one unit that hangs hides no slowdown of all the others', () => {
  const without = { done: times(1000, 10), waiting: [5000] };
  expect(judge(without, { done: times(1001, 80) })).toMatchObject({ kind: 'slower', size: 70 });
});

describe('a unit is late', () => {
  test('beyond the shorter of the deadlines of two designs', () => {
    const slow = { done: times(100, 3000), overdueAfter: 5e9 };
    expect(judge(slow, slow)).toMatchObject({ lateAfterMs: 5000, with: { late: 0 } });
    expect(judge({ overdueAfter: 2e9 }, slow)).toMatchObject({ lateAfterMs: 2000, with: { late: 100 } });
  });

  test('when the live metrics call it overdue, even if both runs are overloaded', () => {
    const overloaded = { done: times(100, 4000), overdueAfter: 2e9 };
    expect(judge(overloaded, overloaded).with.late).toBe(100);
  });

  test('whether it is done in the end or still waits, but not before it has had its time', () => {
    const hung = { done: times(40, 2000), waiting: [...times(50, 2000), ...times(10, 500)] };
    expect(judge({}, hung)).toMatchObject({
      size: 1,
      with: { offered: 100, judged: 90, late: 40, overdue: 50, pending: 10 },
    });
  });
});

describe('a difference counts', () => {
  test('beyond 2.5 standard errors of the bad share', () => {
    expect([22, 24].map((failed) => judge(failing(10), failing(failed)).kind)).toEqual(['none', 'unserved']);
  });

  test('where fewer units are offered, beyond chance', () => {
    expect([80, 50].map((count) => judge({}, { done: times(count, 10) }).kind)).toEqual(['none', 'missing']);
  });

  test('as a harm where more load makes units fail', () => {
    expect(judge({}, { done: times(140, 10), failed: 60 })).toMatchObject({ kind: 'unserved', size: 0.3 });
  });

  test('where the mean delay changes by over 10%', () => {
    expect([10.9, 11.1].map((delay) => judge({}, { done: times(100, delay) }).kind)).toEqual(['none', 'slower']);
  });

  test('less where neighbours wait alike', () => {
    const scattered = times(100, 10).map((delay, at) => (at % 5 === 0 ? 30 : delay));
    const inOneBurst = scattered.toSorted((a, b) => a - b);
    expect([scattered, inOneBurst].map((done) => judge({}, { done }).kind)).toEqual(['slower', 'none']);
  });

  test('alike for better and for worse', () => {
    expect(judge(failing(50), {})).toMatchObject({ kind: 'unserved', size: -judge({}, failing(50)).size });
  });
});

test('lost work weighs more than an outage that lasts, that more than a bad share, and that more than delay', () => {
  const changed: Given[] = [
    { name: 'slower', done: times(100, 500) },
    { name: 'unserved', ...failing(100) },
    { name: 'lasting', ...failing(50), isInOutage: true },
    { name: 'lost', ...failing(10), kind: 'background' },
  ];
  const without = changed.map(({ name = '', kind = 'headline' }) => ({ name, kind }));
  const { findings } = findEffect(run(...without), run(...changed));
  expect(findings.map(({ kind }) => kind)).toEqual(['lost', 'lasting', 'unserved', 'slower']);
});

test('a restart that ends a hang and loses some messages is both a loss and a gain', () => {
  const [hung, restarted] = [{ done: [], waiting: times(100, 5000) }, failing(30)];
  const { findings } = findEffect(run({ ...hung, unit: 'messages' }), run({ ...restarted, unit: 'messages' }));
  expect(findings).toMatchObject([
    { kind: 'lost', size: 0.3 },
    { kind: 'unserved', size: -0.7 },
  ]);
});

test('a check counts if it fails in only one of the runs', () => {
  const effect = findEffect({ groups: [], failedChecks: ['a', 'b'] }, { groups: [], failedChecks: ['b', 'c'] });
  expect(effect).toMatchObject({ broken: ['c'], mended: ['a'] });
});

test('a group with under 20 units and no finding is not tested, and keeps its counts', () => {
  const oneFails = (count: number) => judge({ done: times(count, 10) }, { done: times(count - 1, 10), failed: 1 });
  expect([oneFails(19), oneFails(20)]).toMatchObject([{ kind: 'not-tested', with: { failed: 1 } }, { kind: 'none' }]);
});

test('the record of 100 times as many units is hardly larger', () => {
  const sizeOf = (count: number) => JSON.stringify(group({ done: times(count, 10) })).length;
  expect(sizeOf(10_000)).toBeLessThan(1.1 * sizeOf(100));
});

test('a request that times out counts in the longest wait', () => {
  const counter = new UnitsCounter();
  counter.add({ group: '', how: 'done', since: 0, time: 1e6, count: 1, isLate: false });
  counter.add({ group: '', how: 'failed', since: 0, time: 30e9, count: 1, isLate: true });
  expect(counter.record.longest).toBe(30e9);
});

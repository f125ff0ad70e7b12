// What an account says after a few steps, each small enough to count by hand.
import { describe, expect, test } from 'vitest';
import type { TapeEvent } from '../event.ts';
import { MILLISECOND, SECOND } from '../time.ts';
import { AccountDraft, copyAccount, emptyAccount, type AccountRules } from './account.ts';
import { measureWork } from './measure.ts';
import { countByWindow, readAccount, type GroupReading } from './reading.ts';

const rules: AccountRules = {
  window: SECOND,
  terms: () => ({
    unloaded: 5 * MILLISECOND,
    unloadedMean: MILLISECOND,
    overdueAfter: null,
    startup: 0,
    isAsync: false,
  }),
};

type Step = readonly [atMs: number, act: (work: AccountDraft) => void, node?: string];

function readAfter(steps: readonly Step[], atMs: number): GroupReading {
  const account = copyAccount(emptyAccount);
  for (const [at, act, node = 'client'] of steps) act(new AccountDraft(account, rules, at * MILLISECOND, node));
  return readAccount(account, rules, atMs * MILLISECOND).groups[0]!;
}

/** A request that ends after 5 ms. */
const request = (atMs: number, ending: 'deliver' | 'fail' = 'deliver'): Step[] => [
  [atMs, (work) => work.request(String(atMs))],
  [atMs + 5, (work) => work[ending](String(atMs))],
];

test('a message is done once at each receiver, and is open until the last one has it', () => {
  const sent: Step = [0, (work) => work.send('m', 2)];
  const deliver = (atMs: number, node: string): Step => [atMs, (work) => work.deliver('m'), node];
  const twiceAtOne = [sent, deliver(1, 'a'), deliver(2, 'a')];
  expect(readAfter(twiceAtOne, 4)).toMatchObject({ whole: { offered: 2, done: 1 }, open: [{ count: 1 }] });
  expect(readAfter([...twiceAtOne, deliver(3, 'b')], 4)).toMatchObject({ whole: { offered: 2, done: 2 }, open: [] });
});

test('there is no reliability while the only request is under way', () => {
  const { whole } = readAfter(request(0).slice(0, 1), 1);
  expect(measureWork([whole], { from: 0, to: MILLISECOND }).reliability).toBeNull();
});

test('a request that is answered after its deadline is done, but not on time', () => {
  const measured = (atMs: number) => {
    const { whole } = readAfter([request(0)[0]!, [atMs, (work) => work.deliver('0')]], 2000);
    return measureWork([whole], { from: 0, to: 2 * SECOND });
  };
  expect(measured(1000)).toMatchObject({ done: 1, late: 0, reliability: 1, onTime: 1 });
  expect(measured(1001)).toMatchObject({ done: 1, late: 1, reliability: 1, onTime: 0 });
});

test('the trailing window holds the last second, and the whole run holds everything', () => {
  const steps = Array.from({ length: 30 }, (_, at) => request(100 * at + 50, at === 3 ? 'fail' : 'deliver')).flat();
  expect(readAfter(steps, 3000)).toMatchObject({
    whole: { offered: 30, done: 29, failed: 1 },
    recent: { offered: 10, done: 10, failed: 0 },
  });
});

describe('the recent reliability counts each request once', () => {
  /** A request every 10 ms, read at 9 s. */
  const recentOf = (endOf: (number: number) => readonly [endMs: number, how: 'deliver' | 'timeOut']) => {
    const steps = Array.from({ length: 1000 }, (_, number): Step[] => {
      const [endMs, how] = endOf(number);
      return [
        [10 * number + 1, (work) => work.request(String(number))],
        [endMs + 1, (work) => work[how](String(number))],
      ];
    });
    const past = steps.flat().filter(([atMs]) => atMs <= 9000);
    const { recent } = readAfter(
      past.sort((a, b) => a[0] - b[0]),
      9000,
    );
    return measureWork([recent], { from: 8 * SECOND, to: 9 * SECOND });
  };

  test('if every other one is overdue and then times out', () => {
    const recent = recentOf((number) => (number % 2 ? [10 * number + 2000, 'timeOut'] : [10 * number + 5, 'deliver']));
    expect(recent).toMatchObject({ done: 50, failed: 50, reliability: expect.closeTo(0.5, 1) });
  });

  test('if a server does only half of what arrives', () => {
    const recent = recentOf((number) => [20 * number + 5, 'deliver']);
    expect(recent).toMatchObject({ done: 50, late: 50, reliability: expect.closeTo(0.5, 1) });
  });
});

test('a window that begins and ends with a request counts only one of the two', () => {
  const offeredAt = (atMs: number): number => {
    const steps = Array.from({ length: atMs / 200 + 1 }, (_, at) => request(200 * at)).flat();
    return readAfter(steps.slice(0, -1), atMs).recent.offered;
  };
  expect([0, 800, 1000, 2200].map(offeredAt)).toEqual([1, 5, 5, 5]);
});

test('a request that its client cancels counts for nothing, unless it was overdue by then', () => {
  const cancelled = (atMs: number) => readAfter([request(0)[0]!, [atMs, (work) => work.withdraw('0')]], 2000).whole;
  expect([cancelled(1000), cancelled(1001)]).toMatchObject([{ offered: 0 }, { offered: 1, failed: 1 }]);
});

test('a timeout and an overdue request count in the delay, and a quick refusal does not', () => {
  const delayOf = (...ending: Step[]) =>
    measureWork([readAfter([request(0)[0]!, ...ending], 2000).whole], { from: 0, to: 2 * SECOND }).delayMeanMs;
  const ended = (how: 'timeOut' | 'fail') => delayOf([40, (work) => work[how]('0')]);
  expect([ended('timeOut'), delayOf(), ended('fail')]).toEqual([40, 2000, null]);
});

test('each request stands once in the window in which it was offered', () => {
  const steps = [...request(998), ...request(1500, 'fail'), request(2100)[0]!, request(3100)[0]!];
  expect(countByWindow([readAfter(steps, 3500)], SECOND, 3.5 * SECOND)).toMatchObject([
    { offered: 1, done: 1 },
    { offered: 1, failed: 1 },
    { offered: 1, overdue: 1 },
    { offered: 1, pending: 1 },
  ]);
});

test('the p99 of the last second is not above the slowest request of that second', () => {
  const slow = (atMs: number, tookMs: number): Step[] => [
    request(atMs)[0]!,
    [atMs + tookMs, (work) => work.deliver(String(atMs))],
  ];
  const { recent } = readAfter([...slow(0, 900), ...slow(2200, 324)], 3000);
  expect(measureWork([recent], { from: 2 * SECOND, to: 3 * SECOND }).delayP99Ms).toBe(324);
});

test('a second fault begins an outage of its own, once the first is over', () => {
  const ten = (fromMs: number, ending: 'deliver' | 'fail') =>
    Array.from({ length: 10 }, (_, at) => request(fromMs + 10 * at, ending)).flat();
  const input = { kind: 'intervention', applied: true, intervention: { id: 'second', do: { kind: 'crash' } } };
  const fault: Step = [199, (work) => work.noteIntervention({ input } as TapeEvent)];
  const startsMs = (...faults: Step[]) =>
    readAfter([...ten(0, 'fail'), ...ten(100, 'deliver'), ...faults, ...ten(200, 'fail')], 300).outages.map(
      ({ from }) => from / MILLISECOND,
    );
  expect(startsMs(fault)).toEqual([5, 205]);
  expect(startsMs()).toEqual([5]);
});

test('a request after a long silence does not reopen an outage whose backlog was worked off', () => {
  const late: Step[] = [request(0)[0]!, [3000, (work) => work.deliver('0')]];
  expect(readAfter([...late, ...request(9000)], 9010).outages).toMatchObject([{ to: 3 * SECOND }]);
});

test('a client that backs off and fails again is in the same outage', () => {
  const failures = Array.from({ length: 10 }, (_, at) => request(10 * at, 'fail')).flat();
  expect(readAfter([...failures, ...request(9000, 'fail')], 9010).outages).toMatchObject([{ to: null }]);
});

test('while some requests hang, the recent p99 is at least the longest wait, and only their increase counts', () => {
  const hang = (atMs: number): Step => [atMs, (work) => work.request(`hung ${atMs}`)];
  const steps = Array.from({ length: 60 }, (_, at) => [hang(100 * at + 10), ...request(100 * at + 50)]).flat();
  const { recent } = readAfter(steps, 6000);
  const measured = measureWork([recent], { from: 5 * SECOND, to: 6 * SECOND });
  expect(measured).toMatchObject({ done: 10, overdue: 10, delayP99Ms: 5990 });
});

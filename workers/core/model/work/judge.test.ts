// The rule for state and outages, a sentence at a time. Times are in milliseconds.
import { describe, expect, test } from 'vitest';
import { MILLISECOND, SECOND } from '../time.ts';
import { AccountDraft, copyAccount, emptyAccount, type AccountRules } from './account.ts';
import type { Terms } from './judge.ts';
import { causeOf, mergeOutages } from './outages.ts';
import { readAccount } from './reading.ts';
import { stateAt, type Period } from './state.ts';

type Unit = { readonly at: number; readonly takes: number; readonly how?: 'fail' | 'timeOut' | 'lose' };

const FAILS = { how: 'fail' } as const;
const HANGS = { takes: Infinity };

/** A unit every 10 ms, which takes 5 ms unless `change` says otherwise. */
function steady(count: number, change: (number: number) => Partial<Unit> | false = () => false): Unit[] {
  return Array.from({ length: count }, (_, number) => ({ at: 10 * number, takes: 5, ...change(number) }));
}

/** Changes `count` units, from the one at 1 s on. */
const burst = (count: number, change: Partial<Unit>) => (number: number) =>
  number >= 100 && number < 100 + count && change;

function judged(units: readonly Unit[], untilMs: number, terms: Partial<Terms> = {}, crashes: number[] = []) {
  const usual = {
    unloaded: 5 * MILLISECOND,
    unloadedMean: 5 * MILLISECOND,
    overdueAfter: null,
    startup: 0,
    isAsync: false,
  };
  const rules: AccountRules = { window: SECOND, terms: () => ({ ...usual, ...terms }) };
  const steps = units.flatMap(({ at, takes, how = 'deliver' as const }, key) => [
    { at, act: (work: AccountDraft) => work.request(String(key)) },
    { at: at + takes, act: (work: AccountDraft) => work[how](String(key)) },
  ]);
  const faults = crashes.map((ms) => ({ id: `${ms}`, time: ms * MILLISECOND, isRepair: false, isBreak: true }));
  const account = copyAccount({ ...emptyAccount, faults });
  for (const { at, act } of steps.filter((step) => step.at <= untilMs).sort((a, b) => a.at - b.at)) {
    act(new AccountDraft(account, rules, at * MILLISECOND, 'client'));
  }
  const { periods, otherwise, outages, whole, tally } = readAccount(account, rules, untilMs * MILLISECOND).groups[0]!;
  const at = (ms: number) => stateAt(periods, { time: ms * MILLISECOND, state: otherwise }).state;
  const spans = outages.map(({ from, to }) => [from / MILLISECOND, to && to / MILLISECOND]);
  return { state: at(untilMs), at, spans, outages, overdue: whole.waits.length, remembered: tally.history.line.size };
}

describe('a unit is bad', () => {
  test.each<[string, Partial<Terms>, number]>([
    ['1 s, however quick it should be', {}, 1000],
    ['20 times its mean unloaded time', { unloadedMean: 100 * MILLISECOND }, 2000],
    ['5 times the 99th percentile of that time', { unloaded: 300 * MILLISECOND }, 1500],
    ['the deadline that the scenario states', { unloaded: SECOND, overdueAfter: 50 * MILLISECOND }, 50],
  ])('after %s', (_deadline, terms, deadline) => {
    const outages = (takes: number) => judged(steady(600, burst(5, { takes })), 6000, terms).spans.length;
    expect([outages(deadline), outages(deadline + 1)]).toEqual([0, 1]);
  });

  test('only from the end of the start-up on, which the first answer brings forward', () => {
    const terms = { startup: 5 * SECOND };
    const first = (takes: number) => judged([{ at: 0, takes }], 9000, terms).spans.length;
    expect([first(6000), first(6001)]).toEqual([0, 1]);
    expect(judged(steady(300, burst(5, { takes: 1500 })), 3000, terms).spans).toHaveLength(1);
  });

  test('if it fails, unless nobody waits for it', () => {
    const outages = (isAsync: boolean) => judged(steady(300, burst(50, FAILS)), 3000, { isAsync }).spans.length;
    expect([outages(false), outages(true)]).toEqual([1, 0]);
  });
});

describe('a backlog at the end', () => {
  const terms = { unloaded: 200 * MILLISECOND, unloadedMean: 200 * MILLISECOND };
  const backlog = (size: number, until: number, stated: Partial<Terms> = {}) =>
    judged(
      steady(400, (number) => number >= 400 - size && HANGS),
      until,
      { ...terms, ...stated },
    );

  test('is overdue before its deadline if it is over twice the square root of the offers', () => {
    expect([backlog(40, 5000).overdue, backlog(41, 5000).overdue]).toEqual([0, 41]);
  });

  test('must have waited for 1 s, and yields to a stated deadline', () => {
    expect([backlog(41, 4590).state, backlog(41, 4591).state]).toEqual(['healthy', 'stalled']);
    expect(backlog(41, 5000, { overdueAfter: 4 * SECOND }).state).toBe('healthy');
  });

  test('dates its outage from the first of the slow units before it', () => {
    const growing = steady(600, (number) => ({ takes: number < 200 ? 5 : 1001 + number }));
    expect(judged(growing, 6000, terms)).toMatchObject({ state: 'falling-behind', spans: [[2200, null]] });
  });
});

describe('the score', () => {
  test('is full after five bad units in a row, and not after four', () => {
    expect([4, 5].map((count) => judged(steady(300, burst(count, FAILS)), 3000).spans.length)).toEqual([0, 1]);
  });

  test('rises if one unit in 25 fails, and not if one in 26 does', () => {
    const every = (gap: number) => steady(3000, (number) => number % gap === 0 && FAILS);
    expect([25, 26].map((gap) => judged(every(gap), 30_000).spans.length)).toEqual([1, 0]);
  });

  test('is filled by one unit that hangs while nothing is done, and not while others are', () => {
    const alone = [...steady(100), { at: 1000, ...HANGS }];
    expect(judged(alone, 3000)).toMatchObject({ state: 'stalled', spans: [[1005, null]] });
    expect(judged(steady(300, burst(1, HANGS)), 3000)).toMatchObject({ state: 'healthy', overdue: 1, spans: [] });
  });

  test('takes units in the order of their offering, not of their ending', () => {
    const spread = steady(600, (number) => number % 50 === 0 && { how: 'timeOut', takes: 5900 - 10 * number });
    expect(judged(spread, 6000, { overdueAfter: 10 * SECOND }).spans).toEqual([]);
  });

  test('remembers no more than one deadline of units', () => {
    expect(
      judged(
        steady(3000, (number) => number % 50 === 0 && HANGS),
        29_990,
      ).remembered,
    ).toBeLessThanOrEqual(101);
  });
});

describe('an outage', () => {
  test('runs from when its first bad unit should have ended to the end of the first good one', () => {
    const { spans, outages } = judged(steady(500, burst(100, { how: 'timeOut', takes: 1500 })), 5000);
    expect([spans, outages]).toMatchObject([[[1005, 2005]], [{ failed: 100, late: 0, overdue: 0 }]]);
  });

  test('begins at the deadline at the latest, if that is stated shorter than the unloaded time', () => {
    const terms = { unloaded: SECOND, overdueAfter: 50 * MILLISECOND };
    expect(judged([{ at: 0, ...HANGS }], 100, terms)).toMatchObject({ state: 'stalled', spans: [[50, null]] });
  });

  test('begins with the loss, if its first unit was destroyed in time', () => {
    const destroyed = steady(105, (number) => number >= 100 && { how: 'lose', takes: 1500 - 10 * number });
    expect(judged(destroyed, 1500).spans).toEqual([[1500, null]]);
  });

  test('does not end before its last bad unit should have', () => {
    const units = steady(600, burst(10, { takes: 3000 }));
    expect(judged(units, 6000, { unloaded: 100 * MILLISECOND }).spans).toEqual([[1100, 1190]]);
  });

  test('tells the units that were done late from those that still wait', () => {
    const units = steady(500, (number) => burst(10, number % 5 === 0 ? HANGS : { takes: 2000 })(number));
    expect(judged(units, 5000).outages).toMatchObject([{ failed: 0, late: 8, overdue: 2 }]);
  });

  test('lasts until the good units are too many for chance: five after a total failure, more after a partial one', () => {
    const after = (gap: number, good: number) => {
      const units = steady(101 + good, (number) => number <= 100 && number % gap === 0 && FAILS);
      return judged(units, units.at(-1)!.at + 5).spans[0]![1];
    };
    expect([after(1, 4), after(1, 5), after(10, 45), after(10, 46)]).toEqual([null, 1015, null, 1015]);
  });

  test('is not ended by units that have overtaken an undecided one', () => {
    const units = steady(150, (number) => (number === 110 ? HANGS : burst(10, FAILS)(number)));
    expect(judged(units, 1500).spans).toEqual([[1005, null]]);
  });

  test('is not ended by a lucky series if later units hang as before', () => {
    const isLucky = (number: number) => number >= 188 && number < 200;
    const units = steady(300, (number) => number % 2 === 0 && !isLucky(number) && HANGS);
    expect(judged(units, 3000, { overdueAfter: SECOND }).spans).toEqual([[5, null]]);
  });

  test('stays ended when units hang after a further fault', () => {
    const units = steady(300, (number) => burst(10, FAILS)(number) || (number >= 130 && number % 2 === 0 && HANGS));
    expect(judged(units, 1500, {}, [1000, 1300]).spans).toEqual([[1005, 1105]]);
  });

  test('stays ended while a single slow unit is under way', () => {
    const units = steady(150, (number) => burst(10, FAILS)(number) || (number === 118 && HANGS));
    expect(judged(units, 1500).spans).toEqual([[1005, 1105]]);
  });

  describe('after a few failures of an earlier fault', () => {
    /** A unit every 200 ms. */
    const sparse = (isFailing: (number: number) => boolean) =>
      steady(100, (number) => ({ at: 200 * number, ...(isFailing(number) && FAILS) }));

    test('begins with the later fault', () => {
      const units = sparse((number) => number === 10 || number === 11 || number >= 25);
      const { outages } = judged(units, 19_900, {}, [2000, 5000]);
      expect(outages).toMatchObject([{ from: 5005 * MILLISECOND, failed: 75 }]);
    });

    test('begins with the first one, if each fault is too short for an outage', () => {
      const crashes = [0, 3000, 6000, 9000, 12_000, 15_000, 18_000];
      const { outages } = judged(
        sparse((number) => number % 15 < 4),
        19_900,
        {},
        crashes,
      );
      expect(outages).toMatchObject([{ from: 5 * MILLISECOND, to: null, failed: 28 }]);
    });
  });

  test('is one with the next until 125 good units lie between', () => {
    const twice = (good: number) =>
      steady(500, (number) => burst(5, FAILS)(number) || burst(5, FAILS)(number - 5 - good));
    expect([124, 125].map((good) => judged(twice(good), 5000).spans.length)).toEqual([1, 2]);
  });

  test('ends with the last unit of a group that has offered nothing for 1 s and for ten of its gaps', () => {
    const spaced = (gap: number) => steady(10, (number) => ({ at: gap * number, ...FAILS }));
    const ends = (gap: number, ...times: number[]) => times.map((until) => judged(spaced(gap), until).spans[0]![1]);
    expect(ends(10, 1095, 1096)).toEqual([null, 95]);
    expect(ends(1000, 18_005, 18_006)).toEqual([null, 9005]);
  });

  test('that overlaps another is one with it, and counts no unit twice', () => {
    const part = (from: number, to: number, layer: string) => {
      return { from, to, layer, failed: 10, late: 0, overdue: 0, cause: null, groups: [String(from)] };
    };
    expect(mergeOutages([part(7, 8, 'a'), part(1, 5, 'a'), part(2, 3, 'a'), part(4, 6, 'b')])).toMatchObject([
      { from: 1, to: 6, failed: 20, groups: ['1', '2', '4'] },
      { from: 7, to: 8, failed: 10 },
    ]);
  });

  test('comes after the last intervention within one deadline, and after a fault rather than a repair', () => {
    const faults = [2, 3, 4, 20].map((time) => ({ id: `at ${time}`, time, isRepair: time === 4, isBreak: time !== 4 }));
    expect([5, 9, 10].map((from) => causeOf(faults, from - 5, from)?.id)).toEqual(['at 3', 'at 4', undefined]);
  });
});

describe('the state', () => {
  test('is stalled in a silence of over half the outage', () => {
    const silentFrom = (first: number) =>
      steady(300, (number) => number >= 100 && (number >= first || number % 2 === 0) && FAILS);
    expect([190, 210].map((first) => judged(silentFrom(first), 3000).state)).toEqual(['stalled', 'failing']);
  });

  test('is not yet stalled just after the last answer of an outage', () => {
    const { at } = judged(
      steady(900, (number) => number >= 100 && (number >= 200 || number % 2 === 0) && FAILS),
      9000,
    );
    expect([2100, 3100].map(at)).toEqual(['failing', 'stalled']);
  });

  test('is stalled from the start of a stall that is known only later, and until its end', () => {
    const { at } = judged(steady(500, burst(50, HANGS)), 5000);
    expect([1000, 1010, 1500, 1510].map(at)).toEqual(['healthy', 'stalled', 'stalled', 'healthy']);
  });

  test('is otherwise failing or falling behind, by most of the bad units', () => {
    const mixed = (failing: number) =>
      steady(500, (number) => number % 2 === 0 && (number % 10 < 2 * failing ? FAILS : { takes: 1100 }));
    expect([2, 3].map((failing) => judged(mixed(failing), 5000).state)).toEqual(['falling-behind', 'failing']);
  });

  test('is idle before the first answer and after the last, but not while a client waits', () => {
    expect([2, 500, 3000].map((until) => judged(steady(100), until).state)).toEqual(['idle', 'healthy', 'idle']);
    expect(
      judged(
        steady(100, (number) => number === 50 && HANGS),
        9000,
      ).state,
    ).toBe('healthy');
  });

  test('is that of the worst group, but a stall is only failing while others are served', () => {
    const periods: Period[] = [
      { from: 0, to: null, state: 'falling-behind' },
      { from: 10, to: null, state: 'stalled' },
    ];
    const states = [15, 16].map((lastDoneAt) => stateAt(periods, { time: 20, state: 'healthy', lastDoneAt }).state);
    expect(states).toEqual(['stalled', 'failing']);
  });
});

test('an outage begins at the crash that catches queued units, and a second crash does not move it', () => {
  const start = (...crashes: number[]) => judged(steady(300, burst(200, HANGS)), 3000, {}, crashes).spans[0]![0];
  expect([start(), start(1060), start(1060, 1200), start(990, 1200)]).toEqual([1005, 1060, 1060, 1005]);
});

test('where the work stops, an outage lasts until its backlog is done, although the last unit was quick', () => {
  const units = steady(200, (number) => number >= 100 && number % 2 === 0 && { takes: 9000 - 10 * number });
  expect(judged(units, 12_000).spans).toEqual([[1005, 9000]]);
});

test('where every third unit fails, two good ones at the end are no recovery', () => {
  const { spans, at } = judged(
    steady(60, (number) => number % 3 === 0 && FAILS),
    3000,
  );
  expect([spans, at(595)]).toEqual([[[5, 595]], 'failing']);
});

test('an outage begins at the crash that stops all work, and not at an earlier one that has only slowed it', () => {
  const units = steady(500, (number) => (number > 250 ? HANGS : number >= 100 && { takes: 1500 }));
  expect(judged(units, 20_000, { unloadedMean: 400 * MILLISECOND }, [1000, 4000]).spans).toEqual([[4000, null]]);
});

test('an outage lasts while half of the work still waits for a repair, also within its deadline', () => {
  // From 1 s on, every other unit waits until 4 s.
  const units = steady(
    800,
    (number) => number >= 100 && number < 400 && number % 2 === 0 && { takes: 4000 - 10 * number },
  );
  const [[, end] = []] = judged(units, 8000).spans;
  expect(end).toBeGreaterThan(3950);
  expect(end).toBeLessThanOrEqual(4000);
});

test('a slow unit after the last failure does not move the end of an outage', () => {
  const units = steady(600, (number) => burst(50, FAILS)(number) || (number === 152 && { takes: 900 }));
  expect(judged(units, 6000).spans).toEqual(judged(steady(600, burst(50, FAILS)), 6000).spans);
});

test('an outage that lasts while the last units hang is not cut short once they time out', () => {
  const units = steady(114, burst(10, { takes: 10_000, how: 'timeOut' }));
  expect(judged(units, 9000).spans).toEqual([[1005, null]]);
  expect(judged(units, 15_000).spans).toEqual([[1005, 11_090]]);
});

// The account alone, fed by a model of a queue that shares no code with the simulator.
import { describe, expect, test } from 'vitest';
import { MILLISECOND, SECOND } from '../time.ts';
import { AccountDraft, emptyAccount, type AccountRules } from './account.ts';
import { countByWindow, mergeOutages, overallState, readAccount, summariseWork, sumOutcomes } from './reading.ts';
import { causeOfTrouble } from './trouble.ts';

/** A request: when it is offered, and how and when it ends; never without `end`. */
type Request = {
  readonly at: number;
  readonly end?: number;
  readonly how?: 'fail' | 'timeOut' | 'withdraw';
  readonly group?: string;
};

function uniform(seed: number): () => number {
  let state = seed * 7919 + 13;
  return () => (state = (state * 48_271) % 2_147_483_647) / 2_147_483_647;
}

/** Poisson arrivals at servers that share one line. */
function queue(
  load: number,
  servers: number,
  work: number,
  count: number,
  seed: number,
  isConstant = false,
): Request[] {
  const random = uniform(seed);
  const free = Array.from({ length: servers }, () => 0);
  let at = 0;
  return Array.from({ length: count }, () => {
    at += Math.round((-Math.log(random()) * work) / servers / load);
    const server = free.indexOf(Math.min(...free));
    free[server] = Math.max(at, free[server]!) + Math.round(isConstant ? work : -Math.log(random()) * work);
    return { at, end: free[server] };
  });
}

/** One request every 10 ms for 10 s, each answered after 5 ms unless `change` says otherwise. */
function steady(change: (at: number, number: number) => Partial<Request> | null = () => null): Request[] {
  return Array.from({ length: 1000 }, (_, number) => {
    const at = number * 10 * MILLISECOND;
    return { at, end: at + 5 * MILLISECOND, ...change(at, number) };
  });
}
const NEVER = { end: Infinity };
const isIn = (at: number, from: number, to: number): boolean => at >= from * SECOND && at < to * SECOND;

function read(
  requests: readonly Request[],
  until: number,
  { needs = 5 * MILLISECOND, stated = null as number | null } = {},
) {
  const rules: AccountRules = {
    window: Math.max(SECOND, 100 * needs),
    allowance: () => ({ needs, startup: 0, stated }),
  };
  const steps = requests.flatMap(({ at, end = Infinity, how = 'deliver' as const, group = '' }, key) => [
    { time: at, act: (work: AccountDraft) => work.request(String(key), group) },
    { time: end, act: (work: AccountDraft) => work[how](String(key)) },
  ]);
  let account = emptyAccount;
  for (const { time, act } of steps.filter((step) => step.time <= until).sort((a, b) => a.time - b.time)) {
    const work = new AccountDraft(account, rules, time, 'client');
    act(work);
    account = work.finish();
  }
  const reading = readAccount(account, rules, until);
  const { state, since } = overallState(reading);
  const summary = summariseWork(sumOutcomes(reading.groups.map(({ whole }) => whole)), until, state);
  return {
    ...summary,
    since,
    outages: mergeOutages(reading),
    windows: countByWindow(reading.groups, rules.window, until),
  };
}

describe('no false alarm', () => {
  test('a request that its client cancels counts for nothing, unless it was overdue by then', () => {
    const cancelled = (wait: number) => steady((at) => (isIn(at, 2, 3) ? { how: 'withdraw', end: at + wait } : null));
    expect(read(cancelled(MILLISECOND), 10 * SECOND)).toMatchObject({ offered: 900, done: 900, outages: [] });
    expect(read(cancelled(SECOND), 10 * SECOND)).toMatchObject({ offered: 1000, failed: 100 });
  });

  test('a group whose last requests have failed is stalled only while more keep coming', () => {
    const requests = steady((at) => (at >= 9 * SECOND ? { how: 'fail' } : null));
    expect([10, 12].map((seconds) => read(requests, seconds * SECOND).state)).toEqual(['stalled', 'failing']);
  });

  const cases = [0.1, 0.5, 0.85].flatMap((load) => [1, 4, 100].map((servers) => ({ load, servers })));
  test.each(cases)(
    '$servers servers at a load of $load have no outage, with work from 1 ms to 10 s',
    ({ load, servers }) => {
      for (const [seed, needs] of [MILLISECOND, 100 * MILLISECOND, 10 * SECOND].entries()) {
        const requests = queue(load, servers, needs, 3000, seed + servers, seed === 1);
        expect(read(requests, requests.at(-1)!.at, { needs })).toMatchObject({
          state: 'healthy',
          outages: [],
          reliability: 1,
        });
      }
    },
  );

  test('two hundred separate queues that fill up at 85% load have no outage', () => {
    const requests = Array.from({ length: 200 }, (_, seed) => queue(0.85, 1, SECOND, 80, 1000 * (seed + 1))).flat();
    expect(read(requests, 60 * SECOND, { needs: SECOND })).toMatchObject({ state: 'healthy', outages: [] });
  });

  test('one failure in a thousand is counted, and is no outage', () => {
    const result = read(
      steady((_at, number) => (number === 500 ? { how: 'fail' } : null)),
      10 * SECOND,
    );
    expect(result).toMatchObject({ state: 'healthy', outages: [], failed: 1, reliability: 0.999 });
  });

  test('nothing is called healthy before anything is done, or long after the last request', () => {
    expect(read(steady(), 2 * MILLISECOND).state).toBe('idle');
    expect(read(steady(), 20 * SECOND).state).toBe('idle');
  });
});

describe('a stall', () => {
  test('is known within the limit, and begins with the first request that hangs', () => {
    const result = read(
      steady((at) => (at >= 2 * SECOND ? NEVER : null)),
      2.1 * SECOND,
    );
    expect(result).toMatchObject({ state: 'stalled', since: 2 * SECOND, done: 200, overdue: 5, pending: 6 });
    expect(result.reliability).toBe(200 / 205);
    expect(result.outages).toMatchObject([{ from: 2 * SECOND, to: null, failed: 0, late: 0, overdue: 5 }]);
  });

  test('counts in the delay with the time that its requests have waited', () => {
    const result = read(
      steady((at) => (at >= SECOND ? NEVER : null)),
      10 * SECOND,
    );
    expect(result.delayP50Ms! / 4000).toBeCloseTo(1, 1);
  });

  test('ends with the first request in time, and what is done late becomes done', () => {
    const result = read(
      steady((at) => (isIn(at, 2, 4) ? { end: 4 * SECOND } : null)),
      10 * SECOND,
    );
    expect(result).toMatchObject({ state: 'healthy', reliability: 1, outages: [{ from: 2 * SECOND, failed: 0 }] });
    expect(result.outages[0]!.to! / SECOND).toBeCloseTo(4, 1);
  });

  test('ends although its requests never do', () => {
    const result = read(
      steady((at) => (isIn(at, 2, 4) ? NEVER : null)),
      10 * SECOND,
    );
    expect(result).toMatchObject({
      state: 'healthy',
      overdue: 200,
      outages: [{ to: 4005 * MILLISECOND, late: 0, overdue: 200 }],
    });
  });

  test('lasts if the last requests of a run have all failed', () => {
    expect(
      read(
        steady((at) => (at >= 9 * SECOND ? { how: 'fail' } : null)),
        60 * SECOND,
      ).outages,
    ).toMatchObject([{ to: null, failed: 100 }]);
  });

  test('is judged by the limit that a scenario states', () => {
    const slow = steady((at) => (isIn(at, 2, 4) ? { end: at + SECOND } : null));
    expect(read(slow, 10 * SECOND).outages).toHaveLength(1);
    expect(read(slow, 10 * SECOND, { stated: 2 * SECOND }).outages).toEqual([]);
  });
});

describe('a partial failure is one outage, and never healthy meanwhile', () => {
  // A refusal begins the outage when it comes, and a wait when it began.
  test.each<[string, string, number, (at: number) => Partial<Request>]>([
    ['refused', 'failing', 2005 * MILLISECOND, () => ({ how: 'fail' })],
    ['timed out', 'failing', 2 * SECOND, (at) => ({ how: 'timeOut', end: at + 40 * MILLISECOND })],
    ['lost', 'falling-behind', 2 * SECOND, () => NEVER],
  ])('where every tenth request is %s', (_how, state, from, change) => {
    const requests = steady((at, number) => (isIn(at, 2, 6) && number % 10 === 0 ? change(at) : null));
    for (let until = 3; until < 6; until += 0.37) expect(read(requests, Math.round(until * SECOND)).state).toBe(state);
    expect(read(requests, 10 * SECOND)).toMatchObject({ state: 'healthy', outages: [{ from }] });
  });

  test('also where a failure is known only long after later requests have succeeded', () => {
    const requests = steady((at, number) => (number % 2 === 0 ? { how: 'timeOut', end: at + SECOND } : null));
    for (let until = 1.1; until < 5; until += 0.097) {
      expect(read(requests, Math.round(until * SECOND), { needs: SECOND }).state).toBe('failing');
    }
  });

  test('or where a small group always fails', () => {
    const requests = steady((_at, number) =>
      number % 200 === 0 ? { how: 'fail', group: 'buy' } : { group: 'browse' },
    );
    expect(read(requests, 10 * SECOND)).toMatchObject({ state: 'failing', outages: [{ groups: ['buy'], to: null }] });
  });
});

test.each([1.3, 3])('a queue at a load of %d falls behind, and its limit does not follow the delay', (load) => {
  for (const servers of [1, 8]) {
    const requests = queue(load, servers, 100 * MILLISECOND, 3000, servers);
    const result = read(requests, requests.at(-1)!.at, { needs: 100 * MILLISECOND });
    expect(result).toMatchObject({ state: 'falling-behind', outages: [{ to: null }] });
    expect(result.reliability).toBeLessThan(0.9);
  }
});

test.each([1, 2, 3])('twenty servers at a load of 1.25 fall behind within 120 service times (seed %i)', (seed) => {
  expect(read(queue(1.25, 20, SECOND, 4000, 977 * seed), 120 * SECOND, { needs: SECOND }).state).toBe('falling-behind');
});

test('a request that times out counts in the outage in which it hung, not in a later one', () => {
  const hangs = (at: number): boolean => isIn(at, 1, 1.03) || isIn(at, 2, 2.03);
  const { outages } = read(
    steady((at) => (hangs(at) ? { how: 'timeOut', end: at + 1.04 * SECOND } : null)),
    10 * SECOND,
  );
  expect(outages).toMatchObject([
    { failed: 3, late: 0 },
    { failed: 3, late: 0 },
  ]);
});

test('a timeout counts in the delay, and a quick refusal does not', () => {
  const ending = (how: 'fail' | 'timeOut', after: number) =>
    read(
      steady((at, number) => (number % 4 > 0 ? { how, end: at + after } : null)),
      11 * SECOND,
    ).delayP50Ms!;
  expect(ending('timeOut', 40 * MILLISECOND)).toBeCloseTo(40, 0);
  expect(ending('fail', MILLISECOND)).toBeCloseTo(5, 0);
});

test('each request stands once in the window in which it was offered', () => {
  const requests = steady((at) =>
    isIn(at, 1, 2) ? { how: 'timeOut', end: at + SECOND } : at >= 3 * SECOND ? NEVER : null,
  );
  expect(read(requests, 3.5 * SECOND).windows).toEqual([
    { offered: 100, done: 100, failed: 0, overdue: 0, pending: 0 },
    { offered: 100, done: 0, failed: 100, overdue: 0, pending: 0 },
    { offered: 100, done: 100, failed: 0, overdue: 0, pending: 0 },
    { offered: 51, done: 0, failed: 0, overdue: 48, pending: 3 },
  ]);
});

test('an outage lasts while its late requests drain, although new ones are in time', () => {
  // The hundred requests from 2 s to 3 s are answered one by one from 3 s to 7 s.
  const requests = steady((at) => (isIn(at, 2, 3) ? { end: 3 * SECOND + 4 * (at - 2 * SECOND) } : null));
  expect(read(requests, 5 * SECOND)).toMatchObject({ state: 'falling-behind', outages: [{ to: null }] });
  expect(read(requests, 8 * SECOND)).toMatchObject({
    state: 'healthy',
    outages: [{ late: 100, to: 6960 * MILLISECOND }],
  });
});

test('an outage lasts until its late requests are answered, even if new ones are in time before the first of them', () => {
  // Ten requests become overdue from 3 s on, and are answered from 3.3 s to 3.39 s.
  const requests = steady((at) => (isIn(at, 2, 2.1) ? { end: at + 1300 * MILLISECOND } : null));
  expect(read(requests, 8 * SECOND, { stated: SECOND }).outages).toMatchObject([{ late: 10, to: 3390 * MILLISECOND }]);
});

test('an outage of one instant lasts until the next answer, even to an older request', () => {
  const requests: Request[] = [
    { at: 0, end: 8 * MILLISECOND },
    { at: MILLISECOND, end: 5 * MILLISECOND, how: 'fail' },
  ];
  expect(read(requests, 5 * SECOND).outages).toMatchObject([{ from: 5 * MILLISECOND, to: 8 * MILLISECOND }]);
});

test('of a cut and a repair at one instant, the cut is the cause of an outage', () => {
  const cut = { id: 'cut', time: SECOND, isRepair: false };
  const repair = { id: 'repair', time: SECOND, isRepair: true };
  expect(causeOfTrouble([cut, repair], 2 * SECOND, 3 * SECOND)).toBe(cut);
  expect(causeOfTrouble([{ ...cut, time: 0 }, repair], 2 * SECOND, 3 * SECOND)).toBe(repair);
});

test('a failure long after a recovery does not reopen the outage, however few requests lie between', () => {
  const requests = Array.from({ length: 20 }, (_, number): Request => {
    const at = 2 * number * SECOND;
    return { at, end: at + 5 * MILLISECOND, ...((isIn(at, 4, 10) || isIn(at, 30, 31)) && { how: 'fail' }) };
  });
  expect(read(requests, 39 * SECOND).outages[0]).toMatchObject({ failed: 3, to: 10_005 * MILLISECOND });
});

// What a balancer does like each program. `workers/dev/conformance/balancing/` compares nginx and HAProxy with the real ones.
import { describe, expect, test } from 'vitest';
import type { Intervention } from '../../core/model/intervention.ts';
import { MILLISECOND, SECOND } from '../../core/model/time.ts';
import type { JsonObject } from '../../core/util/json.ts';
import { runOf, systemOf, type Options } from './testing/system.ts';

const keys = ['reply', 'pick', 'retry', 'suspend', 'resume', 'down', 'up', 'budget'].map((key) => `balance.${key}`);

/** Ten requests a second to three servers, for 20 s. */
function run(lb: JsonObject, options: Options, users: JsonObject = {}) {
  const system = systemOf(
    {
      users: { is: 'clients', rate: 10, arrivals: 'constant', requests: 200, timeout: 0, calls: ['lb'], ...users },
      lb: { is: 'balancer', calls: ['api'], ...lb },
      api: { is: 'service', count: 3, workers: 100, work: 10 * MILLISECOND, distribution: 'constant' },
    },
    { seconds: 40, ...options },
  );
  const { notes, violations } = runOf(system, keys, 'all');
  expect(violations).toEqual([]);
  const failed = notes('balance.reply').filter(({ status }) => status !== 200);
  return { notes, failed, statuses: [...new Set(failed.map(({ status }) => status))] };
}

const crash = (node: string): Intervention => ({ kind: 'crash', node });
const erring: Intervention = { kind: 'configure', node: 'api-1', process: 'service', set: { errors: 1 } };

describe.each(['messages', 'tcp'] as const)('over %s', (transport) => {
  test('nginx loses no request with a server, and tries that one again after fail_timeout', () => {
    const { failed, notes } = run({ like: 'nginx' }, { transport, events: [[2.05, crash('api-1')]] });
    expect(failed).toEqual([]);
    expect(notes('balance.retry').map(({ second }) => Math.floor(second))).toEqual([2, 13]);
  });

  test('HAProxy serves all from the last server once its checks have failed', () => {
    const events = [
      [3.05, crash('api-1')],
      [3.05, crash('api-2')],
    ] as const;
    const { failed, statuses, notes } = run({ like: 'haproxy' }, { transport, events });
    expect(statuses).toEqual([503]);
    expect(failed.at(-1)!.second).toBeLessThan(notes('balance.down')[1]!.second + 3.1);
    expect(notes('balance.reply')).toHaveLength(200);
  });

  test('a cut costs the connect timeout, and no request with redispatch', () => {
    const lb = { like: 'haproxy', retryAt: 'other', connectTimeout: SECOND };
    const { failed, notes } = run(lb, { transport, events: [[3.05, { kind: 'cut', link: 'lb-api-1' }]] });
    expect(failed).toEqual([]);
    expect(new Set(notes('balance.retry').map(({ form }) => form))).toEqual(new Set(['connect-timeout']));
  });

  test('nginx passes over a server that is stopping', () => {
    const events = [[2.005, { kind: 'stop', node: 'api-3' }]] as const;
    expect(run({ like: 'nginx' }, { transport, events }, { rate: 1000, requests: 2100 }).failed).toEqual([]);
  });
});

test('nginx passes a 500 on, and retries it on request unless the request writes', () => {
  const options = { events: [[0.01, erring]] } as const;
  const retrying = { like: 'nginx', retryOn: ['500'], maxFails: [0] };
  expect(run({ like: 'nginx' }, options).notes('balance.retry')).toEqual([]);
  expect(run(retrying, options).failed).toEqual([]);
  expect(run(retrying, options, { writes: 1 }).statuses).toEqual([500]);
});

test('a paused server passes a check that only connects', () => {
  const options = { events: [[3.05, { kind: 'pause', node: 'api-1' }]] } as const;
  const lb = { like: 'haproxy', timeout: SECOND };
  expect(run(lb, options).notes('balance.down')).toEqual([]);
  expect(run({ ...lb, healthCheck: 'http' }, options).notes('balance.down')).toHaveLength(1);
});

test('a server that was cut off with requests under way is used soon after the repair', () => {
  const events = [
    [1.005, { kind: 'cut', link: 'lb-api-1' }],
    [15, { kind: 'restore', link: 'lb-api-1' }],
  ] as const;
  const lb = { like: 'nginx', maxFails: [0], timeout: SECOND, connectTimeout: SECOND, policy: 'first' };
  const late = run(lb, { events })
    .notes('balance.retry')
    .filter(({ second }) => second > 16.1);
  expect(late).toEqual([]);
});

describe('Envoy, by its documents', () => {
  const events = [
    [2.05, crash('api-1')],
    [2.05, crash('api-2')],
  ] as const;

  test('panics with less than half of the servers healthy, and answers 503 for a refused connection', () => {
    const { failed, statuses } = run({ like: 'envoy', healthInterval: SECOND }, { events });
    expect(statuses).toEqual([503]);
    expect(failed.at(-1)!.second).toBeGreaterThan(19);
    expect(
      run({ like: 'envoy', healthInterval: SECOND, panicThreshold: 0 }, { events }).failed.at(-1)!.second,
    ).toBeLessThan(6);
  });

  test('has at most three retries under way', () => {
    const { notes } = run({ like: 'envoy', retries: 5 }, { events }, { rate: 1000, requests: 2500 });
    expect(new Set(notes('balance.budget').map(({ allowed }) => allowed))).toEqual(new Set([3]));
  });
});

test('backups get requests only when no other server is up', () => {
  const events = [
    [5.05, crash('api-1')],
    [5.05, crash('api-2')],
  ] as const;
  const { notes, failed } = run({ like: 'nginx', backups: ['api-3'] }, { events });
  expect(failed).toEqual([]);
  expect(notes('balance.pick').find(({ target }) => target === 'api-3')!.second).toBeCloseTo(5.1, 1);
});

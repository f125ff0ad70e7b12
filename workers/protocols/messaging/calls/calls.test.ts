// Deadlines and cancellations down a chain of calls: grpc.io's guides "Deadlines" and "Cancellation", and what grpc-js
// 1.14 was seen to do.
import { describe, expect, test, vi } from 'vitest';
import { applySettings } from '../../../io/scenarios/settings.ts';
import type { Json } from '../../../core/util/json.ts';
import { MILLISECOND } from '../../../core/model/time.ts';
import { registry } from '../../registry.ts';
import { at, metric, notes, run, violations, type Run } from '../../../dev/testing/run.ts';
import { cancellation, deadline } from '../scenarios/web/calls.ts';
import { sizeOf } from './bytes.ts';
import { callsCharts } from './charts.ts';

function called(
  scenario: typeof deadline,
  set: { readonly [parameter: string]: Json } = {},
  bugs: readonly string[] = [],
): Run {
  return run(applySettings(scenario, { set, bugs }, registry), scenario.horizon);
}

describe('a deadline', () => {
  test('is passed on without the time that has elapsed: 100, 80, 50 ms', () => {
    const done = called(deadline);
    expect(
      notes(done, 'calls.begin')
        .slice(0, 3)
        .map(({ args }) => args['timeout']),
    ).toEqual([100, 80, 50]);
    expect(violations(done)).toEqual([]);
  });

  test('ends the call at the client after just that time', () => {
    const [end] = notes(called(deadline), 'calls.end');
    expect(end?.args).toMatchObject({ status: 'DEADLINE_EXCEEDED', took: 100, form: 'failed' });
  });

  test('that comes as the status of a reply is an answer: the client has cancelled nothing', () => {
    const scenario = applySettings(deadline, { set: { deadline: 400 * MILLISECOND } }, registry);
    const { time, effects } = run(scenario, scenario.horizon).events.find(
      ({ node, effects: done }) => node === 'cart' && done.some((one) => one.kind === 'send' && one.to === 'phone'),
    )!;
    const changes = effects.flatMap((one) =>
      one.kind === 'send'
        ? [
            at(time + 1, {
              kind: 'change',
              packet: one.packet,
              message: { kind: 'Reply', call: 1, status: 'DEADLINE_EXCEEDED' },
            }),
          ]
        : [],
    );
    const [end] = notes(run(scenario, scenario.horizon, changes), 'calls.end');
    expect(end?.args).toMatchObject({ status: 'DEADLINE_EXCEEDED', form: 'error' });
  });

  test('stops handlers that look, and no others: those finish for nobody', () => {
    expect(metric(called(deadline), 'handlersInVain')).toBe(0);
    expect(metric(called(deadline, { heeds: false }), 'handlersInVain')).toBeGreaterThan(0);
  });

  test('that has passed is sent as 0, and the next handler begins all the same', () => {
    const done = called(deadline, { heeds: false, handling: [120 * MILLISECOND, MILLISECOND, MILLISECOND] });
    expect(notes(done, 'calls.begin')[1]?.args['timeout']).toBe(0);
  });

  test('that is long enough leaves nothing but answers', () => {
    const done = called(deadline, { deadline: 400 * MILLISECOND });
    expect([metric(done, 'callsFailed'), metric(done, 'handlersInVain')]).toEqual([0, 0]);
    expect(metric(done, 'callsOk')).toBeGreaterThan(0);
  });
});

describe('a cancellation', () => {
  test('goes down the chain after the call, and stops whoever works for it', () => {
    const done = called(cancellation);
    expect(
      notes(done, 'calls.stop')
        .slice(0, 3)
        .map(({ node }) => node),
    ).toEqual(['cart', 'orders', 'stock']);
    expect(notes(done, 'calls.end')[0]?.args['status']).toBe('CANCELLED');
  });

  test('changes nothing where handlers do not look', () => {
    const done = called(cancellation, { heeds: false });
    expect(notes(done, 'calls.stop')).toEqual([]);
    expect(metric(done, 'handlersInVain')).toBeGreaterThan(0);
  });
});

describe('a connection that breaks', () => {
  const broken = (node: string): Run => {
    const processes = [
      { protocol: 'tcp', nodes: 'all', config: { carries: ['calls'] } } as const,
      ...deadline.processes,
    ];
    return run({ ...deadline, processes }, 240 * MILLISECOND, [at(50 * MILLISECOND, { kind: 'crash', node })]);
  };

  test('ends its calls as UNAVAILABLE, all the way up (grpc.io, guide "Status Codes")', () => {
    const done = broken('orders');
    expect(notes(done, 'calls.answer').map(({ node, args }) => [node, args['status']])).toEqual([
      ['cart', 'UNAVAILABLE'],
    ]);
    expect(notes(done, 'calls.end')[0]?.args['status']).toBe('UNAVAILABLE');
  });

  test('cancels the work for whoever has called', () => {
    expect(notes(broken('phone'), 'calls.stop').map(({ node }) => node)).toEqual(['cart', 'orders']);
  });
});

test.each([
  ['elapsed-not-deducted', 'calls.deadline-shrinks', {}],
  ['late-reply-taken', 'calls.one-status', { propagates: false, deadline: 132 * MILLISECOND }],
] as const)('without the rule %s a check fails', (bug, invariant, set) => {
  expect(violations(called(deadline, set))).toEqual([]);
  expect(violations(called(deadline, set, [bug])).join()).toContain(invariant);
});

test('a cancellation takes 13 bytes, as it was recorded', () => {
  expect(sizeOf({ kind: 'Cancel', call: 1 })).toBe(13);
  expect(sizeOf({ kind: 'Call', call: 1, timeout: 150 * MILLISECOND })).toBeGreaterThan(
    sizeOf({ kind: 'Call', call: 1, timeout: null }),
  );
});

test('a cancellation counts as ignored at once, while its handler is still busy', () => {
  const scenario = applySettings(cancellation, { set: { heeds: false } }, registry);
  expect(metric(run(scenario, 100 * MILLISECOND), 'handlersInVain')).toBe(1);
});

test('the bar of a service ends when it crashes', () => {
  const { events, kernel } = run(deadline, 50 * MILLISECOND, [at(10 * MILLISECOND, { kind: 'crash', node: 'cart' })]);
  const chart = callsCharts[0]!;
  const value = events.reduce((before, event) => chart.step(before, event, kernel.worldView, vi.fn()), chart.initial);
  const [, cart] = chart.read(value, 50 * MILLISECOND, kernel.worldView, vi.fn(), vi.fn()).activity!;
  expect(cart!.spans).toMatchObject([{ kind: 'works', until: 10 * MILLISECOND }]);
});

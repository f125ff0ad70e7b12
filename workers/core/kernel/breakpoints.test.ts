// "Hold a message that matches, look at it, change it, let it go": as the breakpoints of a proxy.
import { describe, expect, test } from 'vitest';
import type { TapeEvent } from '../model/event.ts';
import type { Intervention } from '../model/intervention.ts';
import { MILLISECOND, SECOND } from '../model/time.ts';
import { arrivals, drops, errand, runCouriers } from '../../dev/testing/courier.ts';
import { actions, lineOf, type Action } from '../../dev/testing/small.ts';

const line = lineOf(['a', 'b'], { latency: 100 * MILLISECOND, bandwidth: 0 });
const send = (time: number, bytes: number) => errand(time, 'a', { do: 'send', to: 'b', bytes });
const run = (hands: readonly Action[]) =>
  runCouriers(
    line,
    [send(SECOND, 10), send(2 * SECOND, 500), send(3 * SECOND, 10), send(4 * SECOND, 500)],
    actions(...hands),
  );
const long: Intervention = { kind: 'set-breakpoint', filter: 'ip.dst == 10.0.0.2 && courier.bytes > 100' };
const packetsOf = (events: readonly TapeEvent[]) => arrivals(events).map(({ packet }) => packet);

describe('a breakpoint', () => {
  test('holds every message that matches, when it is sent, and lets all others pass', () => {
    const { events } = run([[0, long]]);
    expect(packetsOf(events)).toEqual(['a.1', 'a.3']);
    expect(
      events.flatMap(({ effects, time }) =>
        effects.flatMap((effect) => (effect.kind === 'flight' ? [[effect.packet, time, effect.flight.held]] : [])),
      ),
    ).toEqual([
      ['a.2', 2 * SECOND, { at: 2 * SECOND, for: null }],
      ['a.4', 4 * SECOND, { at: 4 * SECOND, for: null }],
    ]);
  });

  test('holds nothing more once it is cleared; what it holds waits for a hand', () => {
    const { events } = run([
      [0, long],
      [3 * SECOND, { kind: 'clear-breakpoint', filter: long.filter }],
      [5 * SECOND, { kind: 'release', packet: 'a.2' }],
    ]);
    expect(packetsOf(events)).toEqual(['a.1', 'a.3', 'a.4', 'a.2']);
  });

  test('is set once, and cleared once', () => {
    const clear: Intervention = { kind: 'clear-breakpoint', filter: long.filter };
    const { events } = run([
      [0, clear],
      [1, long],
      [2, long],
      [3, clear],
      [4, clear],
    ]);
    expect(events.flatMap(({ input }) => (input.kind === 'intervention' ? [input.applied] : []))).toEqual([
      false,
      true,
      false,
      true,
      false,
    ]);
  });
});

describe('a message that is changed on its way', () => {
  const change = (message: object): Action => [
    1050 * MILLISECOND,
    { kind: 'change', packet: 'a.1', message: message as never },
  ];
  const sent = run([]).events.flatMap(({ effects }) =>
    effects.flatMap((effect) => (effect.kind === 'send' ? [effect.message as object] : [])),
  )[0]!;

  test('is read as it is now', () => {
    const { events } = run([change({ ...sent, bytes: 77 })]);
    expect(
      events.flatMap(({ input }) => (input.kind === 'receive' && input.packet === 'a.1' ? [input.message] : [])),
    ).toEqual([{ ...sent, bytes: 77 }]);
  });

  test('a field that the change leaves out keeps its value', () => {
    const { events } = run([change({ kind: (sent as { kind?: string }).kind, bytes: 77 })]);
    expect(events.map(({ input }) => input)).toContainEqual(
      expect.objectContaining({ kind: 'receive', packet: 'a.1', message: { ...sent, bytes: 77 } }),
    );
  });

  test.each([
    [
      { ...sent, bytes: 'many' },
      { path: 'bytes', found: '"many"', expected: '0, 1, 2, …' },
    ],
    [
      { ...sent, bytes: -1 },
      { path: 'bytes', found: '-1' },
    ],
    [
      { ...sent, more: 1 },
      { path: 'more', found: '1' },
    ],
    [{}, { found: '–' }],
  ])('%j is no message of the protocol: the run stops, and says why', (message, args) => {
    expect(run([change(message)]).kernel.halt).toMatchObject({
      key: 'kernel.misfit',
      args: { packet: 'a.1', ...args },
    });
  });
});

test('a damaged packet is thrown away by whoever gets it, since its checksum does not fit', () => {
  const { events } = run([[1050 * MILLISECOND, { kind: 'damage', packet: 'a.1', offset: 40, bytes: 'ff' }]]);
  expect(drops(events)).toMatchObject([{ packet: 'a.1', reason: 'checksum' }]);
  expect(events.find(({ input }) => input.kind === 'drop')).toMatchObject({ time: 1100 * MILLISECOND, by: 'i1' });
});

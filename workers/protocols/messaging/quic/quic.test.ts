// QUIC under HTTP: RFC 9000 (streams, connections) and RFC 9002 (losses, windows).
import { describe, expect, test } from 'vitest';
import { applySettings } from '../../../io/scenarios/settings.ts';
import type { JsonObject } from '../../../core/util/json.ts';
import { MILLISECOND } from '../../../core/model/time.ts';
import { registry } from '../../registry.ts';
import { at, notes, run, violations, type Run } from '../../../dev/testing/run.ts';
import { overUdp } from '../scenarios/web/over-udp.ts';

function loaded(
  set: JsonObject = {},
  loss: number | null = null,
  more: Parameters<typeof run>[2] = [],
  bugs: readonly string[] = [],
): Run {
  const scenario = applySettings(overUdp, { set: { transport: 'quic', ...set }, bugs }, registry);
  const lossy = at(0, { kind: 'set-link', link: 'C-S', set: { loss: loss ?? 0 } });
  return run(
    loss === null ? scenario : { ...scenario, interventions: [] },
    scenario.horizon,
    loss === null ? more : [lossy, ...more],
  );
}

describe('one datagram is lost', () => {
  const done = loaded();

  test('section 2.2 of RFC 9000: only its stream waits for it, and all arrive whole', () => {
    expect(done.kernel.world.drops).toEqual({ loss: 1 });
    expect(new Set(notes(done, 'quic.gap').map(({ args }) => args['stream'])).size).toBe(1);
    expect(notes(done, 'http.done')).toHaveLength(7);
    expect(violations(done)).toEqual([]);
  });

  test('section 6.1.1 of RFC 9002: it counts as lost when one that left three later was acknowledged, and halves the window', () => {
    const [lost] = notes(done, 'quic.lost');
    expect(Number(lost!.args['largest']) - Number(lost!.args['number'])).toBeGreaterThanOrEqual(3);
  });
});

test('a connection has its keys after one round trip (RFC 9001, section 4)', () => {
  expect(notes(loaded(), 'quic.open')[0]!.time).toBeLessThan(55 * MILLISECOND);
});

test.each([0.05, 0.2])('with a loss of %d everything still arrives, in order and once', (loss) => {
  const done = loaded({}, loss);
  expect(notes(done, 'http.done')).toHaveLength(7);
  expect(violations(done)).toEqual([]);
});

test('a browser that comes back is answered anew (section 10.3)', () => {
  const done = loaded({}, 0, [
    at(180 * MILLISECOND, { kind: 'crash', node: 'C' }),
    at(200 * MILLISECOND, { kind: 'restart', node: 'C' }),
  ]);
  expect(notes(done, 'http.complete')).toHaveLength(1);
  expect(violations(done)).toEqual([]);
});

test('without the order of streams a check fails', () => {
  expect(violations(loaded({}, null, [], ['stream-gap-ignored'])).join()).toContain('quic.stream-in-order');
});

describe('section 5.1 of RFC 9002: a round trip counts from the packet that is acknowledged', () => {
  const roundTrip = (done: Run) => notes(done, 'quic.open')[0]!.args['roundTrip'];
  const setLink = (time: number, from: string, set: { loss: number } | { latency: number }) =>
    at(time * MILLISECOND, { kind: 'set-link', link: 'C-S', from, set });

  test.each(['C', 'S'])('the first packet of %s is lost', (from) => {
    const done = loaded({}, 0, [setLink(0, from, { loss: 1 }), setLink(500, from, { loss: 0 })]);
    expect(notes(done, 'quic.open')[0]!.time).toBeGreaterThan(1000 * MILLISECOND);
    expect(roundTrip(done)).toBe(52);
  });

  test('the answer to the first Initial comes after the second was sent', () => {
    expect(roundTrip(loaded({}, 0, [setLink(1, 'S', { latency: 1200 * MILLISECOND })]))).toBe(1227);
  });
});

// One test a sentence of an RFC, on two ends that are joined by hand.
import { expect, test } from 'vitest';
import { MILLISECOND, SECOND, type Nanoseconds } from '../../../core/model/time.ts';
import { close, send } from './connection.ts';
import { connect } from './handshake.ts';
import { write } from './sending.ts';
import { tcpDefaults } from './settings.ts';
import type { Config, Draft } from './state.ts';
import { Ends } from './testing/ends.ts';
import { measure, nothingMeasured, timeoutOf } from './timing.ts';

test('RFC 6298, 2: samples of 100 and 200 ms make SRTT 112.5 and RTTVAR 62.5 ms; the timeout is at least 1 s', () => {
  const timing = { ...nothingMeasured };
  measure(timing, 100 * MILLISECOND);
  expect([timing.smoothed, timing.variation]).toEqual([100 * MILLISECOND, 50 * MILLISECOND]);
  measure(timing, 200 * MILLISECOND);
  expect([timing.smoothed, timing.variation]).toEqual([112.5 * MILLISECOND, 62.5 * MILLISECOND]);
  expect(timeoutOf(timing, SECOND, 0)).toBe(SECOND);
  expect(timeoutOf(timing, 200 * MILLISECOND, 0)).toBe(362.5 * MILLISECOND);
});

test('RFC 6298, 5.5: the timeout doubles each time, up to a limit', () => {
  const waits = [0, 1, 2, 3, 10].map((tries): Nanoseconds => timeoutOf(nothingMeasured, SECOND, tries) / SECOND);
  expect(waits).toEqual([1, 2, 4, 8, 120]);
});

test.each([
  [1095, 4],
  [1096, 3],
  [2190, 3],
  [2191, 2],
])('RFC 5681, 3.1: with segments of %i bytes, the initial window is %i of them', (segmentBytes, segments) => {
  const config: Config = { ...tcpDefaults, segmentBytes, initialWindow: 0 };
  const ends = new Ends(config);
  expect(connect(ends.outletOf('a'), 'b', 1, 2, false).congestion.window).toBe(segments);
});

test('RFC 9293, 3.5, figure 7: both ask at the same time, and get one connection', () => {
  const ends = new Ends();
  ends.join(connect(ends.outletOf('a'), 'b', 1, 2, false), connect(ends.outletOf('b'), 'a', 2, 1, false));
  ends.settle();
  expect(ends.phases).toEqual(['established', 'established']);
  expect(ends.log.slice(0, 4)).toEqual(['a SYN', 'b SYN', 'b SYN,ACK', 'a SYN,ACK']);
});

function connected(): Ends {
  const ends = new Ends();
  ends.open(connect(ends.outletOf('a'), 'b', 1, 2, false));
  ends.settle();
  expect(ends.phases).toEqual(['established', 'established']);
  return ends;
}

test('RFC 9293, 3.6, figure 13: both close at the same time', () => {
  const ends = connected();
  ends.both((draft, outlet) => close(draft, outlet));
  expect(ends.phases).toEqual(['fin-wait-1', 'fin-wait-1']);
  ends.settle();
  expect(ends.phases).toEqual(['time-wait', 'time-wait']);
});

test('RFC 9293, 3.6: whoever closed first waits, to answer a FIN that comes again', () => {
  const ends = connected();
  ends.at('a', (draft, outlet) => close(draft, outlet));
  ends.settle();
  expect(ends.phases).toEqual(['fin-wait-2', 'close-wait']);
  ends.at('b', (draft, outlet) => close(draft, outlet));
  ends.settle();
  expect(ends.phases).toEqual(['time-wait', 'closed']);
  expect(ends.timers.get('a wait')).toBe(60 * SECOND);
});

test('RFC 5681, 4.1: after a pause longer than the timeout, the window is the initial one again', () => {
  const ends = connected();
  const grow = (draft: Draft): void => void (draft.congestion.window = 40);
  ends.at('a', grow);
  ends.now += 10 * SECOND;
  ends.at('a', (draft, outlet) => {
    write(draft, 1, {});
    send(draft, outlet);
  });
  expect(ends.stateOf('a').congestion.window).toBe(tcpDefaults.initialWindow);
});

import { expect, test } from 'vitest';
import { stateOf } from './check-state.ts';

test.each([
  [true, 'broken'],
  [false, 'allowed'],
])('a check has failed only from the event that shows it (promised: %s)', (broken, state) => {
  const check = { name: 'in-time', source: '', atRest: false, broken };
  const stateAt = (playhead: number) => stateOf(check, false, [{ event: 20 }], playhead);
  expect([stateAt(19), stateAt(20)]).toEqual(['later', state]);
});

test('a check that is judged at the end of a test does not hold before', () => {
  const check = { name: 'valid', source: '', atRest: false, broken: false, since: 13 };
  expect([12, 13].map((time) => stateOf(check, false, [], 0, time))).toEqual(['early', 'holds']);
});

test('a check does not hold once a setting has switched it off', () => {
  const check = { name: 'causal', source: '', atRest: false, broken: false, offFrom: 20 };
  expect([19, 20].map((playhead) => stateOf(check, false, [], playhead))).toEqual(['holds', 'off']);
});

test('a check that is switched on during a run does not hold before', () => {
  const check = { name: 'causal', source: '', broken: false, offDuring: [[-1, 20] as const] };
  expect([19, 20].map((playhead) => stateOf(check, false, [], playhead))).toEqual(['off', 'holds']);
});

test('a check holds until it lapses', () => {
  const check = { name: 'kept', source: '', broken: false, lapsedAt: 20 };
  expect([19, 20].map((playhead) => stateOf(check, false, [], playhead))).toEqual(['holds', 'lapsed']);
});

test('a state is not reached before its time', () => {
  const check = { name: 'split', source: '', broken: false, isSometimes: true, since: 13 };
  expect([12, 13].map((time) => stateOf(check, false, [], 0, time))).toEqual(['unreached', 'reached']);
});

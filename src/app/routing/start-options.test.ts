import { expect, test } from 'vitest';
import { parseStartOptions } from './start-options.ts';

test('a run plays unless its address says otherwise', () => {
  expect(parseStartOptions('?embed', '#/raft-election?r=eJw')).toEqual({ paused: false });
  expect(parseStartOptions('?paused', '#/raft-election')).toEqual({ paused: true });
  expect(parseStartOptions('', '#/raft-election?lesson=elections&paused')).toEqual({ paused: true });
  expect(parseStartOptions('?paused', '#/raft-election?paused=false')).toEqual({ paused: false });
});

test('a time or a step pauses the run there, and the one after the # wins', () => {
  expect(parseStartOptions('?at=4.5s', '#/raft-election')).toEqual({ paused: true, at: { time: 4_500_000_000 } });
  expect(parseStartOptions('?at=4.5s', '#/raft-election?at=611')).toEqual({ paused: true, at: { event: 611 } });
});

test.each([
  ['at=soon', 'app.bad-at', 'soon'],
  ['at=-1s', 'app.bad-at', '-1s'],
  ['at', 'app.bad-at', ''],
  [`at=${'x'.repeat(500)}`, 'app.bad-at', `${'x'.repeat(40)}…`],
  ['paused=4s', 'app.bad-paused', '4s'],
])('a bad value is named, and the run waits: %#', (option, key, value) => {
  expect(parseStartOptions('', `#/raft-election?${option}`)).toEqual({
    paused: true,
    problem: { key, args: { value } },
  });
});

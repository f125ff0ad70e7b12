// Flow control and the end of a connection of HTTP/2: RFC 9113.
import { describe, expect, test } from 'vitest';
import { applySettings } from '../../../io/scenarios/settings.ts';
import type { JsonObject } from '../../../core/util/json.ts';
import { MILLISECOND } from '../../../core/model/time.ts';
import { at, notes, run, violations, type Run } from '../../../dev/testing/run.ts';
import { registry } from '../../registry.ts';
import { flowControl } from '../scenarios/web/flow-control.ts';
import { goAway } from '../scenarios/web/go-away.ts';
import { pageLoad } from '../scenarios/web/page-load.ts';
import { headOf } from './bytes.ts';
import type { Message } from './state.ts';

function loaded(
  scenario: typeof goAway,
  set: JsonObject = {},
  bugs: readonly string[] = [],
  config: JsonObject = {},
): Run {
  const processes = scenario.processes.map((process) =>
    process.protocol === 'http' ? { ...process, config: { ...process.config, ...config } } : process,
  );
  return run(applySettings({ ...scenario, processes }, { set, bugs }, registry), scenario.horizon);
}

const sent = (done: Run, kind: Message['kind']): readonly Message[] =>
  done.events.flatMap(({ process, effects }) =>
    process === 'http'
      ? effects.flatMap((effect) =>
          effect.kind === 'send' && (effect.message as Message).kind === kind ? [effect.message as Message] : [],
        )
      : [],
  );
const doneAt = (done: Run, path: string): number =>
  notes(done, 'http.done').find(({ args }) => args['path'] === path)!.time;

describe('flow control', () => {
  const one = loaded(flowControl);
  const two = loaded(flowControl, { connectionWindow: 1_000_000 });

  test('section 6.9.1: a sender stops when either window is used up, and goes on after a WINDOW_UPDATE', () => {
    expect(notes(two, 'http.stop')[0]!.args).toMatchObject({ path: '/file-1', left: 150_000 - 65_535, stream: 0 });
    expect(notes(one, 'http.stop')[0]!.args).toMatchObject({ path: '/file-1', connection: 0, form: 'connection' });
    expect([...violations(one), ...violations(two)]).toEqual([]);
    expect(notes(one, 'http.done')).toHaveLength(4);
  });

  test('section 5.2.1: a stream that nobody reads holds up the others only through the window of the connection', () => {
    expect(doneAt(one, '/file-2')).toBeGreaterThan(700 * MILLISECOND);
    expect(doneAt(two, '/file-2')).toBeLessThan(400 * MILLISECOND);
  });

  test('section 6.9.2: SETTINGS_INITIAL_WINDOW_SIZE changes the windows of streams, not that of the connection', () => {
    const small = loaded(flowControl, { streamWindow: 30_000 });
    expect(notes(small, 'http.stop')[0]!.args).toMatchObject({ stream: 0, connection: 65_535 - 1000 - 30_000 });
    expect(doneAt(small, '/file-2')).toBeLessThan(400 * MILLISECOND);
  });

  test('section 6.9.2: where no windows are simulated, the largest are announced, for streams and connection', () => {
    const [first] = sent(loaded(pageLoad, { version: '2' }), 'GET');
    expect(headOf(first!).slice(1, 3)).toMatchObject([
      { type: 4, settings: { initial_window_size: 2 ** 31 - 1 } },
      { type: 8, streamid: 0, window_size_increment: 2 ** 31 - 1 - 65_535 },
    ]);
  });

  test('a server that sends on is found out', () => {
    expect(violations(loaded(flowControl, {}, ['flow-control-ignored'])).join()).toContain('http.window-respected');
  });

  // 13 bytes and then 70,000, sent to a server of Node.js 20 in frames of 16,384 bytes.
  test('windows are given back when more than half is used: 32,781 and 37,232 bytes, as it was recorded', () => {
    const done = loaded(flowControl, {}, [], {
      pageBytes: 13,
      fileBytes: [70_000],
      pieceBytes: 16_384,
      readAfter: [0],
      making: [0],
    });
    const updates = sent(done, 'WINDOW_UPDATE').map((message) =>
      message.kind === 'WINDOW_UPDATE' ? [message.stream, message.increment] : [],
    );
    expect(updates).toEqual([
      [0, 32_781],
      [3, 32_768],
      [0, 37_232],
    ]);
  });

  test('section 3.4: settings are the first frame that a server sends, and only those', () => {
    const answers = [...sent(one, 'SETTINGS').slice(0, 1), ...sent(one, 'Data').slice(0, 1)].flatMap((message) =>
      headOf(message),
    );
    expect(answers.map(({ type, flags }) => [type, flags])).toEqual([
      [4, {}],
      [4, { settings: true }],
      [1, { eh: true, end_stream: false }],
    ]);
  });

  test('section 6.5.3: whoever is given settings acknowledges them', () => {
    expect(sent(one, 'SETTINGS').map((message) => message.kind === 'SETTINGS' && message.by)).toEqual([
      'server',
      'browser',
    ]);
  });
});

describe('GOAWAY', () => {
  const abrupt = loaded(goAway);
  const announced = loaded(goAway, { goAwayNotice: 60 * MILLISECOND });
  const asked = (done: Run, server: string): readonly unknown[] =>
    notes(done, 'http.get').flatMap(({ args }) => (args['server'] === server ? [args['path']] : []));

  test('section 6.8: requests up to the last stream are still answered, those above it can be sent again elsewhere', () => {
    expect(notes(abrupt, 'http.go-away')[0]!.args['last']).toBe(7);
    expect(notes(abrupt, 'http.answer').flatMap(({ node, args }) => (node === 'S' ? [args['path']] : []))).toEqual([
      '/',
      '/file-1',
      '/file-2',
      '/file-3',
    ]);
    expect(asked(abrupt, 'T')).toEqual(['/file-4', '/file-5', '/file-6']);
    expect(notes(abrupt, 'http.done')).toHaveLength(7);
    expect(violations(abrupt)).toEqual([]);
  });

  test('section 6.8: after a first GOAWAY with stream 2^31 − 1 and a round trip, no request is lost', () => {
    expect(notes(announced, 'http.go-away').map(({ args }) => args['last'])).toEqual([2 ** 31 - 1, 5]);
    expect(notes(announced, 'http.ignore')).toEqual([]);
    expect(asked(announced, 'S').length + asked(announced, 'T').length).toBe(7);
    expect(violations(announced)).toEqual([]);
  });

  const times = [1, 40, 76, 100, 130, 165, 400].flatMap((time) => [0, 60, 500].map((notice) => [time, notice]));

  test.each(times)('section 6.8: a server shuts down at %i ms, with %i ms of notice', (time, notice) => {
    const done = loaded(goAway, { goAwayAt: time * MILLISECOND, goAwayNotice: notice * MILLISECOND });
    expect(notes(done, 'http.go-away').at(-1)!.args['last']).toBeLessThan(2 ** 31 - 1);
    const late = notes(done, 'http.answer').filter((note) => note.node === 'S' && note.time > time * MILLISECOND);
    expect(late).toEqual([]);
    expect(notes(done, 'http.complete')).toMatchObject([{ args: { files: 7 } }]);
    expect(violations(done)).toEqual([]);
  });

  test('section 6.8: a shutdown goes on when the browser comes back on a new connection', () => {
    const done = run(goAway, goAway.horizon, [
      at(170 * MILLISECOND, { kind: 'crash', node: 'C' }),
      at(300 * MILLISECOND, { kind: 'restart', node: 'C' }),
    ]);
    expect(notes(done, 'http.go-away').map(({ args }) => args['last'])).toEqual([7, 0]);
    expect(notes(done, 'http.complete')).toHaveLength(1);
  });

  test('section 6.8: without another server, no stream is opened after a GOAWAY, and each file left fails', () => {
    const done = loaded(goAway, {}, [], { spare: '' });
    const told = notes(done, 'http.told-away')[0]!.time;
    expect(notes(done, 'http.get').filter(({ time }) => time >= told)).toEqual([]);
    expect(notes(done, 'http.broken').map(({ args }) => args['path'])).toEqual(['/file-4', '/file-5', '/file-6']);
  });

  test('the time of a shutdown can be changed during a run', () => {
    const set = { goAwayAt: 140 * MILLISECOND };
    const done = run(goAway, goAway.horizon, [at(100 * MILLISECOND, { kind: 'configure', process: 'http', set })]);
    expect(notes(done, 'http.go-away').map(({ time }) => time)).toEqual([set.goAwayAt]);
  });

  test('section 3.4: settings come before a GOAWAY, and only once', () => {
    const done = loaded(goAway, { goAwayAt: 80 * MILLISECOND, making: [40 * MILLISECOND] });
    expect(sent(done, 'SETTINGS')[0]).toMatchObject({ by: 'server' });
    expect(headOf(sent(done, 'Data')[0]!)).toMatchObject([{ type: 1 }]);
  });

  test('whoever sends all open requests again has some of them processed twice', () => {
    expect(violations(loaded(goAway, {}, ['all-asked-again'])).join()).toContain('http.answered-once');
  });
});

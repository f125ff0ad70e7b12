// Pipelining and chunks of HTTP/1.1: RFC 9112.
import { describe, expect, test } from 'vitest';
import { applySettings } from '../../../io/scenarios/settings.ts';
import type { JsonObject } from '../../../core/util/json.ts';
import { MILLISECOND } from '../../../core/model/time.ts';
import { encode } from '../../../wire/codec.ts';
import { http1 } from '../../../wire/codecs/web/http1.ts';
import { notes, run, violations, type Run } from '../../../dev/testing/run.ts';
import { registry } from '../../registry.ts';
import { happens } from '../../shared/scenarios/builder.ts';
import { chunks } from '../scenarios/web/chunks.ts';
import { pipelining } from '../scenarios/web/pipelining.ts';
import { httpBytes } from './bytes.ts';
import { sizeOf } from './size.ts';
import type { Message } from './state.ts';

const loaded = (scenario: typeof chunks, set: JsonObject = {}, bugs: readonly string[] = []): Run =>
  run(applySettings(scenario, { set, bugs }, registry), scenario.horizon);
const pathsOf = (done: Run, key: string): readonly unknown[] => notes(done, key).map(({ args }) => args['path']);
const timeOf = (done: Run, key: string, path: string): number =>
  notes(done, key).find(({ args }) => args['path'] === path)!.time;

describe('pipelining', () => {
  const done = loaded(pipelining);

  test('section 9.3.2: a client may send its requests without waiting for each response', () => {
    const [, first, ...others] = notes(done, 'http.get').map(({ time }) => time);
    expect(others).toEqual([first, first, first]);
  });

  test('section 9.3.2: the server sends the responses in the same order that the requests were received', () => {
    expect(pathsOf(done, 'http.done')).toEqual(['/', '/file-1', '/file-2', '/file-3', '/file-4']);
    expect(timeOf(done, 'http.done', '/file-2') - timeOf(done, 'http.answer', '/file-2')).toBeGreaterThan(
      200 * MILLISECOND,
    );
    expect(violations(done)).toEqual([]);
  });

  test('section 9.3.2: it may process them in parallel', () => {
    const both = loaded(pipelining, { making: [0, 200 * MILLISECOND, 150 * MILLISECOND] });
    const [first, second] = notes(both, 'http.made').map(({ args }) => args);
    expect(first).toMatchObject({ path: '/file-2', took: 150, before: '/file-1' });
    expect(second).toMatchObject({ path: '/file-3', before: '/file-1' });
    expect(notes(both, 'http.complete')[0]!.time).toBeLessThan(500 * MILLISECOND);
  });

  test('RFC 9113, section 5: streams of HTTP/2 do not wait for each other', () => {
    expect(pathsOf(loaded(pipelining, { version: '2' }), 'http.done').at(-1)).toBe('/file-1');
  });

  test('a lost piece of the first response holds up all that come after it', () => {
    const loss = (id: string, time: number, part: number) =>
      happens(id, time, { kind: 'set-link', link: 'C-S', from: 'S', set: { loss: part } });
    const lossy = loaded({
      ...pipelining,
      interventions: [loss('lose', 327 * MILLISECOND, 1), loss('mend', 328 * MILLISECOND, 0)],
    });
    expect(lossy.kernel.world.drops).toEqual({ loss: 1 });
    for (const path of ['/file-1', '/file-2']) {
      expect(timeOf(lossy, 'http.done', path) - timeOf(done, 'http.done', path)).toBeGreaterThan(40 * MILLISECOND);
    }
    expect(pathsOf(lossy, 'http.done')).toEqual(pathsOf(done, 'http.done'));
  });

  test('answers in another order would be taken for those to other requests', () => {
    expect(violations(loaded(pipelining, {}, ['answers-as-ready'])).join()).toContain('http.answers-in-turn');
  });
});

describe('chunked transfer coding', () => {
  const done = loaded(chunks);

  test('section 7.1: content can be sent while its length is not known', () => {
    const buffered = loaded(chunks, { body: 'buffered' });
    expect(notes(done, 'http.read')[0]!.time).toBeLessThan(notes(buffered, 'http.done')[0]!.time / 3);
    expect(notes(buffered, 'http.done')[0]!.args['of']).toBe(10_600);
    expect(notes(done, 'http.done')[0]!.args['of']).toBe(10_600);
  });

  test('section 8: without the chunk of length 0 a message is incomplete, however short the chunk before it was', () => {
    expect(violations(done)).toEqual([]);
    expect(violations(loaded(chunks, {}, ['short-chunk-ends'])).join()).toContain('http.whole');
  });

  test('section 7.1.2: what is known only at the end stands in the trailer', () => {
    const [last] = notes(done, 'http.last-chunk');
    expect(last!.args['worked']).toBe(400);
  });

  test('section 7.1: each chunk begins with its length in hexadecimal digits, and counts with all that stands around it', () => {
    const chunk = {
      kind: 'Data',
      version: '1.1',
      path: '/',
      connection: 0,
      stream: 1,
      from: 1100,
      to: 1113,
      of: 0,
      chunk: 'more',
    } as const;
    const last = { ...chunk, from: 1113, to: 1113, chunk: 'last', worked: 400 } as const;
    const textOf = (message: Message): string => {
      const fields = httpBytes.fields(message, null!);
      return (Array.isArray(fields) ? fields : [fields])
        .map((each: JsonObject) => new TextDecoder().decode(encode(http1, each, 'server').bytes))
        .join('');
    };
    // As Node's server was recorded with a chunk of 13 bytes.
    expect(textOf(chunk)).toBe(`d\r\n${'\0'.repeat(13)}\r\n`);
    expect(textOf(last)).toBe('0\r\nServer-Timing: make;dur=400\r\n\r\n');
    expect([chunk, last].map(sizeOf)).toEqual([textOf(chunk).length, textOf(last).length]);
  });
});

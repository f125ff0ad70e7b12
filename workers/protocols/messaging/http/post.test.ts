// A POST with JSON: RFC 9110, sections 9.3.3 and 15; its bytes as Node.js and python-requests were recorded.
import { describe, expect, test } from 'vitest';
import { applySettings } from '../../../io/scenarios/settings.ts';
import type { JsonObject } from '../../../core/util/json.ts';
import { MILLISECOND, SECOND } from '../../../core/model/time.ts';
import { encode } from '../../../wire/codec.ts';
import { http1 } from '../../../wire/codecs/web/http1.ts';
import { registry } from '../../registry.ts';
import { at, notes, run, violations, type Run } from '../../../dev/testing/run.ts';
import { post } from '../scenarios/web/post.ts';
import { httpBytes } from './bytes.ts';
import type { Message } from './state.ts';

const posted = (set: JsonObject = {}, bugs: readonly string[] = [], crash?: number): Run => {
  const actions =
    crash === undefined
      ? []
      : [
          at(crash * MILLISECOND, { kind: 'crash', node: 'S' }),
          at((crash + 50) * MILLISECOND, { kind: 'restart', node: 'S' }),
        ];
  return run(applySettings(post, { set, bugs }, registry), 4 * SECOND, actions);
};
const answerOf = (done: Run): unknown =>
  notes(done, 'http.done').at(-1)!.args['status'] ?? notes(done, 'http.done').at(-1)!.args['location'];

test.each([
  ['a good order is created, and has an address (15.3.2)', {}, '/orders/1'],
  ['over HTTP/2, too', { version: '2' }, '/orders/1'],
  ['what is no JSON is a bad request (15.5.1)', { posts: '{"sku":"tea,"qty":2}' }, 400],
  ['JSON that is no order cannot be processed (15.5.21)', { posts: '{"sku":"tea","qty":0}' }, 422],
  [
    'as curl sends it without a header, it is of an unsupported type (15.5.16)',
    { postedAs: 'application/x-www-form-urlencoded' },
    415,
  ],
])('%s', (_what, set, answer) => {
  const done = posted(set);
  expect(answerOf(done)).toBe(answer);
  expect(violations(done)).toEqual([]);
});

test('stands in the packet as it is, with its type and the length of its body', () => {
  const textOf = (wanted: string, sender: 'client' | 'server'): string => {
    const message = posted()
      .events.flatMap(({ process, effects }) =>
        process === 'http'
          ? effects.flatMap((effect) => (effect.kind === 'send' ? [effect.message as Message] : []))
          : [],
      )
      .findLast(({ kind }) => kind === wanted)!;
    return [httpBytes.fields(message, null!)]
      .flat()
      .map((fields: JsonObject) => new TextDecoder().decode(encode(http1, fields, sender).bytes))
      .join('');
  };
  expect(textOf('POST', 'client')).toBe(
    'POST /orders HTTP/1.1\r\nHost: shop.test\r\nContent-Type: application/json\r\nContent-Length: 21\r\n\r\n{"sku":"tea","qty":2}',
  );
  expect(textOf('Data', 'server')).toBe(
    'HTTP/1.1 201 Created\r\nLocation: /orders/1\r\nContent-Type: application/json\r\nContent-Length: 8\r\n\r\n{"id":1}',
  );
});

describe('the server crashes when it has stored the order, before it has answered (9.2.2)', () => {
  const stored = notes(posted(), 'http.answer').at(-1)!.time / MILLISECOND + 5;

  test('the browser does not repeat it, because it cannot know', () => {
    const done = posted({}, [], stored);
    expect(notes(done, 'http.broken').map(({ args }) => args['form'])).toEqual(['unknown']);
    expect(violations(done)).toEqual([]);
  });

  test('one that does orders twice', () => {
    expect(violations(posted({}, ['post-repeated'], stored)).join()).toContain('http.ordered-once');
  });
});

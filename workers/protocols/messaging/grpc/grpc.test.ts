// Calls with streams of messages: grpc.io ("Core concepts", "gRPC over HTTP2", guides "Deadlines" and "Cancellation"),
// and RFC 9113.
import { describe, expect, test } from 'vitest';
import { applySettings } from '../../../io/scenarios/settings.ts';
import type { JsonObject } from '../../../core/util/json.ts';
import { MILLISECOND } from '../../../core/model/time.ts';
import { encode } from '../../../wire/codec.ts';
import { grpc as grpcWire } from '../../../wire/codecs/web/grpc.ts';
import { registry } from '../../registry.ts';
import { at, metric, notes, run, violations, type Run } from '../../../dev/testing/run.ts';
import { stream } from '../scenarios/stream.ts';
import { grpcStreamBytes, sizeOf } from './bytes.ts';
import type { Data } from './state.ts';

const streamed = (set: JsonObject = {}, bugs: readonly string[] = [], more: Parameters<typeof run>[2] = []): Run =>
  run(applySettings(stream, { set: { deadline: 0, ...set }, bugs }, registry), stream.horizon, more);
const ends = (done: Run): readonly unknown[] =>
  notes(done, 'grpc.end').map(({ args }) => [args['status'], args['got']]);
const handled = (done: Run, node: string): readonly unknown[] =>
  notes(done, 'grpc.handled').flatMap((note) => (note.node === node ? [note.args['number']] : []));
const upTo = (count: number): readonly number[] => Array.from({ length: count }, (_, number) => number + 1);

describe('a call', () => {
  test.each([
    ['server', 40, 1],
    ['client', 1, 40],
    ['both', 40, 40],
  ] as const)(
    'with a stream of the %s gives every message in order, and then its status',
    (streams, atClient, atServer) => {
      const done = streamed({ streams });
      expect(handled(done, 'C')).toEqual(upTo(atClient));
      expect(handled(done, 'S')).toEqual(upTo(atServer));
      expect(ends(done)).toEqual([['OK', atClient]]);
      expect(violations(done)).toEqual([]);
    },
  );

  test('goes on with a window smaller than one message, which then comes in parts', () => {
    const done = streamed({ window: 300, messages: 5 });
    expect(notes(done, 'grpc.got').filter(({ args }) => args['form'] === 'part').length).toBeGreaterThan(5);
    expect(ends(done)).toEqual([['OK', 5]]);
    expect(violations(done)).toEqual([]);
  });
});

test('a slow reader stops its sender where the window is small, and not where it is large', () => {
  expect(notes(streamed(), 'grpc.blocked').length).toBeGreaterThan(1);
  expect(notes(streamed({ window: 65_535 }), 'grpc.blocked')).toEqual([]);
});

describe('in the middle of a stream', () => {
  test('a deadline ends the call on both sides, and what came before remains', () => {
    const done = streamed({ deadline: 300 * MILLISECOND });
    expect(notes(done, 'grpc.end')[0]!.args).toMatchObject({ status: 'DEADLINE_EXCEEDED', took: 300 });
    expect(notes(done, 'grpc.stop').map(({ node }) => node)).toEqual(['S']);
    expect(handled(done, 'C').length).toBeGreaterThan(5);
    expect(violations(done)).toEqual([]);
  });

  test('the client cancels: the server stops half a round trip later', () => {
    const done = streamed({ cancelAfter: 10 });
    expect(notes(done, 'grpc.end')[0]!.args['status']).toBe('CANCELLED');
    expect(notes(done, 'grpc.stop')[0]!.time - notes(done, 'grpc.end')[0]!.time).toBeLessThan(12 * MILLISECOND);
    expect(violations(done)).toEqual([]);
  });

  test('the server crashes: UNAVAILABLE', () => {
    expect(ends(streamed({}, [], [at(200 * MILLISECOND, { kind: 'crash', node: 'S' })]))[0]).toEqual([
      'UNAVAILABLE',
      expect.any(Number),
    ]);
  });
});

test.each([
  ['stream-window-ignored', 'grpc.window-respected', {}],
  ['status-before-messages', 'grpc.status-last', {}],
  ['cancellation-ignored', 'grpc.cancelled-is-over', { cancelAfter: 5, window: 65_535 }],
])('without the rule %s a check fails', (bug, invariant, set) => {
  expect(violations(streamed(set, [bug])).join()).toContain(invariant);
});

test('a message stands in its DATA frame as it was recorded: 5 bytes before it, and its number', () => {
  const data: Data = { kind: 'DATA', by: 'client', number: 2, content: 0, from: 0, to: 7, of: 7, last: true };
  const [frame] = [grpcStreamBytes.fields(data, null!)].flat() as readonly JsonObject[];
  const { bytes } = encode(grpcWire, frame!, 'client');
  expect(Buffer.from(bytes).toString('hex')).toBe('00000700010000000100000000020802');
  expect(sizeOf(data)).toBe(bytes.length);
});

test('the delay of a message includes its wait for the window, so a small window does not hide a slow reader', () => {
  const [small, large] = [8200, 65_535].map((window) => {
    const { kernel } = streamed({ window });
    return kernel.folds.headline(kernel.world)!;
  });
  expect(small!.delayMeanMs).toBeCloseTo(large!.delayMeanMs!, 0);
});

test.each([
  ['server', 40],
  ['client', 40],
  ['both', 80],
])(
  'metrics and headline count the messages of the stream of the %s, and no single request or answer',
  (streams, count) => {
    const done = streamed({ streams });
    expect([metric(done, 'streamedMessages'), metric(done, 'handledMessages')]).toEqual([count, count]);
    expect(done.kernel.folds.headline(done.kernel.world)).toMatchObject({ offered: count, done: count });
  },
);

test('a call that fails before its stream has begun is a failure', () => {
  const { kernel } = streamed({}, [], [at(25 * MILLISECOND, { kind: 'crash', node: 'S' })]);
  expect(kernel.folds.headline(kernel.world)).toMatchObject({ offered: 1, failed: 1 });
});

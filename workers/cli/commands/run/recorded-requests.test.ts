import { expect, test } from 'vitest';
import { pcapOf, segments, text, u16, u32, type Write } from '../../../io/captures/testing/packets.ts';
import { say, temporaryFile } from '../../testing/terminal.ts';

/** Two requests, of which the second has this response. Each takes 1 s, mostly after its last packet. */
function archive(response: object): string {
  const entries = [{ status: 200 }, response].map((each, at) => ({
    startedDateTime: new Date(5000 * at).toISOString(),
    request: { method: 'GET', url: 'http://shop.example/' },
    response: each,
    timings: { dns: 80, wait: 20, receive: 900 },
  }));
  return temporaryFile('shop.har', JSON.stringify({ log: { entries } }));
}

const capture = (...writes: Write[]): string => temporaryFile('shop.pcap', pcapOf(segments(80, writes)));
const get: Write = ['>', text('GET /a HTTP/1.1\r\nHost: shop\r\n\r\n')];
const answer = (status: number): Write => ['<', text(`HTTP/1.1 ${status} X\r\nContent-Length: 0\r\n\r\n`)];

function headers(stream: number, fields: { readonly [name: string]: string }): number[] {
  const literal = (word: string) => [word.length, ...text(word)];
  const block = Object.entries(fields).flatMap(([name, value]) => [0, ...literal(name), ...literal(value)]);
  return [0, ...u16(block.length), 1, 4, ...u32(stream), ...block];
}

const preface: Write = ['>', text('PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n')];
const call = (stream: number, status: string): Write[] => [
  ['>', headers(stream, { ':method': 'POST', ':path': '/Shop/Buy', 'content-type': 'application/grpc' })],
  ['<', headers(stream, { ':status': '200' })],
  ['<', headers(stream, { 'grpc-status': status })],
];

test.each([
  ['an archive with a 404', 0, () => archive({ status: 404 })],
  ['an archive with a 500', 1, () => archive({ status: 500 })],
  ['an archive without a response', 1, () => archive({ status: 0 })],
  [
    'an archive with an error of gRPC',
    1,
    () => archive({ status: 200, headers: [{ name: 'Grpc-Status', value: '14' }] }),
  ],
  ['a capture of HTTP', 0, () => capture(get, answer(200), get, answer(200))],
  ['a capture with a 503', 1, () => capture(get, answer(200), get, answer(503))],
  ['a capture without a response', 1, () => capture(get, answer(200), get)],
  ['a capture with an error of gRPC', 1, () => capture(preface, ...call(1, '0'), ...call(3, '14'))],
])('%s has %i failed of two requests, in every command', async (_title, failed, write) => {
  const file = write();
  const { out } = await say(['run', file, '--json']);
  expect(JSON.parse(out).headline).toMatchObject({ offered: 2, done: 2 - failed, failed });
  for (const command of [['run'], ['sweep'], ['compare', file], ['hunt', '--seeds=1', '--faults=none']]) {
    const { status } = await say([...command, file, '--expect', 'reliability>=99%']);
    expect({ command, status }).toEqual({ command, status: failed });
  }
});

test('the delay of a request covers all its phases', async () => {
  const { out } = await say(['run', archive({ status: 200 }), '--json']);
  expect(JSON.parse(out).headline).toMatchObject({ delayMeanMs: 1000, throughputPerS: expect.closeTo(2 / 6) });
});

test.each(['reliability>=1%', 'failed==0', 'outages==0'])('a capture without requests misses %s', async (expected) => {
  const { status, out, error } = await say(['run', capture(['>', [1, 2, 3]]), '--expect', expected, '--json']);
  expect(JSON.parse(out).headline.done).toBe(1);
  expect(status).toBe(1);
  expect(error).toContain('No expectation can be judged');
});

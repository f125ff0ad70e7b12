import { expect, test } from 'vitest';
import { pcapOf, segments, text, u16, u32, type Bytes, type Write } from '../../../io/captures/testing/packets.ts';
import { say, temporaryFile } from '../../testing/terminal.ts';

/** Two requests, of which the second has this response. Each takes 1 s, mostly after its last packet. */
function archive(response: object, time = 1000): string {
  const entries = [{ status: 200 }, response].map((each, at) => ({
    startedDateTime: new Date(5000 * at).toISOString(),
    request: { method: 'GET', url: 'http://shop.example/' },
    response: each,
    time: at === 0 ? 1000 : time,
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
  return [0, ...u16(block.length), 1, 'grpc-status' in fields ? 5 : 4, ...u32(stream), ...block];
}

const preface: Write = ['>', text('PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n')];
const call = (stream: number, status: string): Write[] => [
  ['>', headers(stream, { ':method': 'POST', ':path': '/Shop/Buy', 'content-type': 'application/grpc' })],
  ['<', headers(stream, { ':status': '200' })],
  ['<', headers(stream, { 'grpc-status': status })],
];

const SYN = 0x02;
const FIN = 0x11;
const half: Write = ['<', text('HTTP/1.1 200 OK\r\nContent-Length: 9\r\n\r\nok')];
const reset: Write = ['<', [0, 0, 4, 3, 0, ...u32(3), ...u32(2)]];
const unended = [preface, ...call(1, '0'), ...call(3, '0').slice(0, 2)];
const endOfData: Write = ['<', [0, 0, 0, 0, 1, ...u32(3)]];
const untilClose: Write = ['<', text('HTTP/1.1 200 OK\r\n\r\nok')];
const RST = 0x14;
const handshake = [...segments(80, [['>', []]], SYN), ...segments(80, [['<', []]], SYN | 0x10)];
/** The server's last segment has these flags. */
const endedBy = (flags: number, ...writes: readonly Write[]): Bytes[] => [
  ...segments(80, writes),
  segments(80, [...writes, ['<', []]], flags).at(-1)!,
];
const afterAnswer = (packets: readonly Bytes[]): string =>
  temporaryFile('shop.pcap', pcapOf([...segments(80, [get, answer(200)]), ...packets]));

/** Two traces, of which the second has these fields. */
function traces(fields: object): string {
  const usual = { spanId: '1', kind: 2, startTimeUnixNano: 1e9, endTimeUnixNano: 1.02e9 };
  const spans = [
    { ...usual, traceId: 'a' },
    { ...usual, traceId: 'b', ...fields },
  ];
  return temporaryFile('shop.json', JSON.stringify({ resourceSpans: [{ scopeSpans: [{ spans }] }] }));
}

const zipkinSpan = { traceId: 'a', id: '1', kind: 'SERVER', timestamp: 1e6, localEndpoint: { serviceName: 'api' } };

const line = (status: number, seconds: string): string =>
  `10.0.0.1 - - [01/Jan/2024:00:00:40 +0000] "GET / HTTP/1.1" ${status} 5 "-" "curl" ${seconds}\n`;
const log = (status: number, seconds = '0.020'): string =>
  temporaryFile('access.log', line(200, '0.020') + line(status, seconds));

test.each([
  ['an archive with a 404', 0, () => archive({ status: 404 })],
  ['an archive with a 500', 1, () => archive({ status: 500 })],
  ['an archive without a response', 1, () => archive({ status: 0 })],
  [
    'an archive with an error of gRPC',
    1,
    () => archive({ status: 200, headers: [{ name: 'Grpc-Status', value: '14' }] }),
  ],
  ['an archive with half a response', 1, () => archive({ status: 200, _error: 'net::ERR_CONNECTION_RESET' })],
  ['an archive with a 503 of no bytes', 1, () => archive({ status: 503, _transferSize: 0 })],
  ['a log with a 499', 1, () => log(499)],
  ['a trace of a client', 0, () => traces({ kind: 3 })],
  ['a trace of a failed client', 1, () => traces({ kind: 3, status: { code: 2 } })],
  ['a trace without an end', 1, () => traces({ endTimeUnixNano: '0' })],
  ['a trace with an error of gRPC', 1, () => traces({ attributes: [{ key: 'rpc.grpc.status_code', value: 14 }] })],
  ['a capture with an unanswered SYN', 1, () => afterAnswer(segments(80, [['>', []]], SYN))],
  ['a capture with half a response', 1, () => afterAnswer(segments(80, [get, answer(200), get, half], FIN).slice(2))],
  ['a capture with a reset stream', 1, () => capture(...unended, reset)],
  ['a capture of gRPC without a status', 1, () => capture(...unended, endOfData)],
  ['a body that ends at the close', 0, () => afterAnswer(endedBy(FIN, get, answer(200), get, untilClose).slice(2))],
  ['a body that ends at a reset', 1, () => afterAnswer(endedBy(RST, get, answer(200), get, untilClose).slice(2))],
  ['a reset after the handshake', 1, () => afterAnswer([...handshake, ...endedBy(RST)])],
  // The SYN takes the place of one byte.
  ['a 503 after the handshake', 1, () => afterAnswer([...handshake, segments(80, [['<', [0]], answer(503)])[1]!])],
  [
    'a trace with a named error',
    1,
    () => traces({ attributes: [{ key: 'rpc.response.status_code', value: 'ABORTED' }] }),
  ],
  ['a capture of HTTP', 0, () => capture(get, answer(200), get, answer(200))],
  ['a capture with a 503', 1, () => capture(get, answer(200), get, answer(503))],
  ['a capture without a response', 1, () => capture(get, answer(200), get)],
  ['a capture with an error of gRPC', 1, () => capture(preface, ...call(1, '0'), ...call(3, '14'))],
])('%s has %i failed of two requests, in every command', async (_title, failed, write) => {
  const file = write();
  const { out } = await say(['run', file, '--json']);
  expect(JSON.parse(out).headline).toMatchObject({ offered: 2, done: 2 - failed, failed });
  const isIncomplete = out.includes('began before');
  for (const command of [['run'], ['sweep'], ['compare', file], ['hunt', '--seeds=1', '--faults=none']]) {
    const { status } = await say([...command, file, '--expect', 'reliability>=99%']);
    expect({ command, status }).toEqual({ command, status: isIncomplete ? 1 : failed });
  }
});

test.each([
  ['a slow failure', 'delayP99Ms<2000', () => archive({ status: 504 }, 3000)],
  ['a failure within its deadline', 'delayP99Ms<300', () => log(504, '0.500')],
  ['a time beyond its timings', 'delayP99Ms<2000', () => archive({ status: 200 }, 30_000)],
  ['a late close', 'delayP99Ms<15', () => temporaryFile('shop.pcap', pcapOf(endedBy(FIN, get, untilClose)))],
  ['one slow answer', 'onTime>=99%', () => archive({ status: 200 }, 30_000)],
])('a recording with %s misses %s', async (_title, expected, write) => {
  expect((await say(['run', write(), '--expect', expected])).status).toBe(1);
});

test.each([
  ['a whole archive', [], () => archive({ status: 200 })],
  ['a whole log', [], () => log(200)],
  ['gRPC without its handshake', ['began before'], () => capture(preface, ...call(1, '0'))],
  ['a response without an end', ['began before', 'without an end'], () => capture(...unended)],
  ['a body without its close', ['began before', 'without an end'], () => capture(get, untilClose)],
  ['an idle connection', ['began before'], () => afterAnswer([...handshake, ...endedBy(FIN)])],
  ['a span that ends before it starts', ['no valid end'], () => traces({ endTimeUnixNano: 1 })],
  ['a span without a duration', ['no valid end'], () => temporaryFile('zipkin.json', JSON.stringify([zipkinSpan]))],
  ['a span without a time', ['left out'], () => traces({ startTimeUnixNano: '0' })],
  [
    'TLS beside HTTP',
    ['messages: TLS', 'began before'],
    () => afterAnswer(segments(443, [['>', [23, 3, 3, 0, 32, ...text('x'.repeat(32))]]])),
  ],
  [
    'an unanswered SYN to another port',
    ['began before', 'not accepted'],
    () => afterAnswer(segments(81, [['>', []]], SYN)),
  ],
])('an expectation is met only without the gaps of %s', async (_title, gaps, write) => {
  const { status, error } = await say(['run', write(), '--expect', 'reliability>=99%']);
  expect(status).toBe(gaps.length > 0 ? 1 : 0);
  expect(error.match(/Not met: .*/g) ?? []).toEqual(gaps.map((gap) => expect.stringContaining(gap)));
});

test('delays are not judged without the requests that got no response', async () => {
  const { error } = await say(['run', capture(get, answer(200), get), '--expect', 'delayP99Ms<300']);
  expect(error).toContain('without a duration (1)');
});

test('lateness is not judged by a deadline that the recording sets', async () => {
  const { error } = await say(['run', log(200), '--expect', 'onTime>=99%']);
  expect(error).toMatch(/Not met: .*Bound the delay/);
});

const jsonLog = (entry: (status: number) => object): string =>
  temporaryFile(
    'access.jsonl',
    [200, 500].map((status, at) => JSON.stringify({ time: `2024-01-03T12:00:0${at}.5Z`, ...entry(status) })).join('\n'),
  );

test.each<[string, (status: number) => object]>([
  ['http_status', (status) => ({ http_status: status, duration_ms: 20 })],
  ['Elastic', (status) => ({ http: { response: { status_code: status } }, event: { duration: 20e6 } })],
  ['Elastic, flat', (status) => ({ 'http.response.status_code': status, 'event.duration': 20e6 })],
  ['Google', (status) => ({ httpRequest: { status, latency: '0.020s' } })],
  ['pino', (status) => ({ res: { statusCode: status }, responseTime: 20 })],
  ['a level', (status) => ({ status: 'info', http: { status_code: `${status}` }, elapsed_us: 20_000 })],
  ['an upstream', (status) => ({ upstream_status: 200, upstream_response_time: 1, status, request_time: '0.020' })],
  ['steps of the request', (status) => ({ auth_status: 200, db: { duration_ms: 3 }, status, duration_ms: 20 })],
  ['Traefik', (status) => ({ OriginStatus: 200, DownstreamStatus: status, OriginDuration: 1, Duration: 20e6 })],
])('the status and the duration are found in a log with the fields of %s', async (_title, entry) => {
  const { headline } = JSON.parse((await say(['run', jsonLog(entry), '--json'])).out);
  expect(headline).toMatchObject({ reliability: 0.5, delayMeanMs: 20 });
});

test('a log without statuses has delays, but no reliability', async () => {
  const file = jsonLog(() => ({ duration_ms: 20 }));
  expect(JSON.parse((await say(['run', file, '--json'])).out).headline).toMatchObject({
    reliability: null,
    onTime: null,
  });
  const statusOf = async (command: string, wish: string) => (await say([command, file, '--expect', wish])).status;
  expect(await statusOf('run', 'delayP99Ms<30')).toBe(0);
  expect(await statusOf('run', 'failed==0')).toBe(1);
  expect(await statusOf('sweep', 'reliability>=99%')).toBe(1);
});

test('a delay whose unit is guessed meets no expectation', async () => {
  const { status, error } = await say([
    'run',
    jsonLog(() => ({ status: 200, latency: 0.8 })),
    '--expect',
    'delayP99Ms<300',
  ]);
  expect([status, error]).toEqual([1, expect.stringContaining('read as milliseconds')]);
});

test('--decode-as is named as having no effect on a port without packets', async () => {
  const { error } = await say(['run', capture(get, answer(200)), '--decode-as', '80=http', '--decode-as', '99=kafka']);
  expect(error).toMatch(/--decode-as has no effect.*: 99\./);
});

test('--seed is named as having no effect', async () => {
  expect((await say(['run', log(200), '--seed', '4'])).error).toContain('--seed has no effect');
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

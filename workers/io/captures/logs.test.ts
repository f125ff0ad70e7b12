// Requests as browsers save them (HTTP Archive 1.2), and logs with vector clocks as ShiViz reads them.
import { describe, expect, test } from 'vitest';
import { openFile } from '../file.ts';
import { Kernel } from '../../core/kernel/kernel.ts';
import { MILLISECOND } from '../../core/model/time.ts';
import { registry } from '../../protocols/registry.ts';
import type { Config } from '../../protocols/messaging/capture/state.ts';
import type { Scenario } from '../../core/model/scenario.ts';
import { warningsOf } from '../scenarios/warnings.ts';
import { fixture } from '../testing/read.ts';

function opened(name: string, text: string): Scenario {
  const found = openFile(name, new TextEncoder().encode(text), registry);
  if (found.kind !== 'capture') throw new Error(found.kind);
  return found.scenario;
}
const told = (scenario: Scenario): Config['packets'] => scenario.processes[0]!.config['packets'] as Config['packets'];

const recorded = (name: string): Scenario => opened(name, new TextDecoder().decode(fixture(`recorded/${name}`)));
const reportOf = (scenario: Scenario) =>
  Object.fromEntries(warningsOf(scenario, registry).map(({ key, args }) => [key, args]));
const said = (scenario: Scenario) => told(scenario).map(({ from, to, name }) => `${from} ${to[0]} ${name}`);

const entry = (url: string, started: string, timings: object, status = 200): object => ({
  startedDateTime: started,
  time: Object.values(timings).reduce((sum: number, phase) => sum + Math.max(0, Number(phase)), 0),
  request: {
    method: 'GET',
    url,
    httpVersion: 'HTTP/1.1',
    headers: [{ name: 'Host', value: 'shop.test' }],
    queryString: [],
    headersSize: 50,
    bodySize: 0,
  },
  response: {
    status,
    statusText: 'OK',
    httpVersion: 'HTTP/1.1',
    headers: [],
    content: { size: 5, mimeType: 'text/plain', text: 'hello' },
    headersSize: 20,
    bodySize: 5,
  },
  timings,
});

test.each([
  [0, { done: 3, failed: 2 }],
  [200, { done: 5, failed: 0 }],
])('at the last event of an archive, its last requests with the status %i have ended', (status, counts) => {
  const entries = [0, 1, 2, 3, 4].map((second) =>
    entry(
      'http://shop.test/',
      `2026-12-17T10:00:0${second}.000Z`,
      { wait: 20, receive: second < 3 ? 0 : 1200 },
      second < 3 ? 200 : status,
    ),
  );
  const scenario = opened('a.har', JSON.stringify({ log: { entries } }));
  const kernel = new Kernel({ scenario, seed: 1, registry, interventions: [] });
  while (kernel.step());
  expect(kernel.folds.report(kernel.world, kernel.world.time)!.headline).toMatchObject(counts);
});

describe('an HTTP archive', () => {
  const first = entry('http://shop.test/orders?id=7', '2026-12-17T10:00:00.000Z', {
    blocked: 1,
    dns: 2,
    connect: 40,
    send: 0,
    wait: 60,
    receive: 5,
    ssl: -1,
  });
  const second = entry('http://img.test/a.png', '2026-12-17T10:00:00.100Z', {
    blocked: -1,
    dns: -1,
    connect: -1,
    send: 1,
    wait: 30,
    receive: 5,
  });
  const archive = { log: { version: '1.2', creator: { name: 'Firefox', version: '1' }, entries: [first, second] } };
  const scenario = opened('shop.har', JSON.stringify(archive));

  test('has a node for the browser and each host, and the delay that opening a connection shows', () => {
    expect(scenario.topology.nodes.map(({ label }) => label)).toEqual(['Firefox', 'shop.test', 'img.test']);
    expect(scenario.topology.links[0]?.directions[0].latency).toBe(20 * MILLISECOND);
  });

  test('tells requests and answers at their times', () => {
    expect(told(scenario).map(({ name, about, time }) => [name, about, time / MILLISECOND])).toEqual([
      ['GET', '/orders?id=***', 43],
      // It came after 60 ms, 20 of which it was on its way.
      ['200', 'OK', 83],
      ['GET', '/a.png', 101],
      ['200', 'OK', 131],
    ]);
  });

  test('has a waterfall with the phases of each request', () => {
    const kernel = new Kernel({ scenario, seed: 1, registry, interventions: [] });
    kernel.step();
    const rows = kernel.folds.chartReading(kernel.world, kernel.worldView).activity ?? [];
    expect(
      rows.map(({ name, spans }) => [
        name,
        ...spans.map(({ kind, text, until }) => `${text || kind} ${until! / MILLISECOND}`),
      ]),
    ).toEqual([
      ['orders', 'pauses 1', 'DNS 3', 'TCP 43', 'pauses 103', 'works 108'],
      ['a.png', 'pauses 131', 'works 136'],
    ]);
  });

  test('may have its numbers as texts, and entries that needed no network', () => {
    const entries = [first, second, entry('data:text/plain,hi', '2026-12-17T10:00:00.050Z', {})];
    const written = JSON.stringify({ log: { ...archive.log, entries } }, (_key, value: unknown) =>
      typeof value === 'number' ? String(value) : value,
    );
    expect(told(opened('shop.har', written))).toEqual(told(scenario));
  });

  test('may have the time of TLS beside that of connecting', () => {
    const { topology, processes } = recorded('tls-beside-connect.har');
    const [request] = processes[0]!.config['requests'] as Config['requests'];
    expect(request!.phases.map((phase) => phase / MILLISECOND)).toEqual([0, 0, 40, 80, 50, 10]);
    expect(topology.links[0]!.directions[0].latency).toBe(20 * MILLISECOND);
  });

  test('has no packets for what came from a cache, and says so', () => {
    const cached = recorded('from-cache.har');
    expect(said(cached)).toEqual(['client shop-example GET', 'shop-example client 200']);
    expect(reportOf(cached)['warning.har-no-traffic']).toEqual({ count: 1 });
  });

  test('has the size that was transferred', () => {
    expect(told(recorded('transfer-size.har'))[1]!.length).toBe(250_000);
  });

  test('has the messages of a WebSocket', () => {
    expect(
      told(recorded('websocket.har'))
        .slice(2)
        .map(({ from, about }) => `${from} ${about}`),
    ).toEqual(['client ******', 'chat-example ******', 'client ******', 'chat-example ******']);
  });

  test('may gather months, whose pauses are shortened', () => {
    const entries = [first, { ...first, startedDateTime: '2027-12-17T10:00:00.000Z' }];
    const long = opened('x.har', JSON.stringify({ log: { entries } }));
    expect(reportOf(long)['warning.pauses']).toEqual({ count: 1 });
    expect(Math.round(long.horizon / MILLISECOND / 1000)).toBe(60);
  });

  test('that is too long is called an archive', () => {
    const entries = [{ ...first, _webSocketMessages: Array.from({ length: 50_000 }, () => ({})) }];
    expect(() => opened('x.har', JSON.stringify({ log: { entries } }))).toThrow('The HTTP archive has 50001 requests');
  });

  test('is refused with the number of the entry that says no time', () => {
    expect(() => opened('x.har', JSON.stringify({ log: { entries: [{ request: {} }] } }))).toThrow('Entry 1');
  });
});

describe('a log with vector clocks', () => {
  const log = [
    'client {"client":1}',
    'sends request',
    'server {"server":1}',
    'starts',
    'server {"client":1, "server":2}',
    'gets request',
    'server {"client":1, "server":3}',
    'sends answer',
    'client {"client":2, "server":3}',
    'gets answer',
  ];

  test.each([
    ['the event in the next line', log.join('\n')],
    ['the event in the line before', log.flatMap((line, at) => (at % 2 === 0 ? [log[at + 1]!, line] : [])).join('\n')],
    [
      'the event beside the clock, lines as Windows ends them',
      log.flatMap((line, at) => (at % 2 === 0 ? [`${line} ${log[at + 1]}`] : [])).join('\r\n'),
    ],
  ])('says who told whom: %s', (_name, text) => {
    const scenario = opened('run.log', text);
    expect(told(scenario).map(({ from, to, name, about }) => [from, to[0], name, about])).toEqual([
      ['client', 'server', 'sends request', 'gets request'],
      ['server', 'client', 'sends answer', 'gets answer'],
    ]);
  });

  test.each([
    ['bracket-first.log', ['ann bob [12:00:00.001] INFO send ping']],
    ['clock-with-zeros.log', ['ann bob send ping']],
    ['two-executions.log', ['ann bob send ping', 'bob ann send pong']],
  ])('%s', (name, messages) => {
    expect(said(recorded(name))).toEqual(messages);
  });

  test('may have text before the host, and other lines, which are counted', () => {
    const scenario = opened(
      'x',
      '[INFO] [app://user/a] {"a" : 1} ping\nwarming up\n[INFO] [app://user/b] {"a" : 1, "b" : 1} got {"n":1}',
    );
    expect(said(scenario)).toEqual(['a b ping']);
    expect(reportOf(scenario)['warning.log-lines']).toEqual({ count: 1 });
  });

  test('has a message from each host of which an event learns', () => {
    expect(said(opened('x', 'a {"a":1} x\nb {"b":1} y\nc {"a":1,"b":1,"c":1} z'))).toEqual(['a c x', 'b c y']);
  });

  test('is refused where a host does not count its own events', () => {
    expect(() => opened('run.log', 'a {"a":1}\nx\nb {"a":1}\ny')).toThrow('Line 3');
  });
});

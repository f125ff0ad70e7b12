// One trace in three formats: a shop is asked, and asks a stock service, which queries a database.
import { expect, test } from 'vitest';
import { measure } from '../../analysis/sweep/measure.ts';
import { Kernel } from '../../core/kernel/kernel.ts';
import { setupOf } from '../../dev/testing/small.ts';
import { MILLISECOND } from '../../core/model/time.ts';
import type { Config } from '../../protocols/messaging/capture/state.ts';
import { registry } from '../../protocols/registry.ts';
import { simulated } from '../simulate/simulate.ts';
import { asScenario } from '../file.ts';
import { warningsOf } from '../scenarios/warnings.ts';
import { loaded } from '../testing/load.ts';

const START = 1_706_702_400_000;
const spans = [
  { id: 'a', parent: '', service: 'shop', kind: 'server', name: 'GET /', at: 0, took: 50, tags: {} },
  { id: 'b', parent: 'a', service: 'shop', kind: 'client', name: 'count', at: 10, took: 34, tags: {} },
  { id: 'c', parent: 'b', service: 'stock', kind: 'server', name: 'count', at: 12, took: 30, tags: {} },
  {
    id: 'd',
    parent: 'c',
    service: 'stock',
    kind: 'client',
    name: 'SELECT',
    at: 15,
    took: 20,
    tags: { 'db.system': 'mysql' },
  },
];

const otlp = spans.map(({ id, parent, service, kind, name, at, took, tags }) => {
  const attributes = (values: object) =>
    Object.entries(values).map(([key, value]) => ({ key, value: { stringValue: String(value) } }));
  const times = { startTimeUnixNano: `${START + at}000000`, endTimeUnixNano: `${START + at + took}000000` };
  const span = {
    traceId: '1',
    spanId: id,
    parentSpanId: parent,
    name,
    kind: kind === 'server' ? 2 : 3,
    ...times,
    attributes: attributes(tags),
  };
  return JSON.stringify({
    resourceSpans: [
      { resource: { attributes: attributes({ 'service.name': service }) }, scopeSpans: [{ spans: [span] }] },
    ],
  });
});

const jaeger = {
  traceID: '1',
  processes: { shop: { serviceName: 'shop' }, stock: { serviceName: 'stock' } },
  spans: spans.map(({ id, parent, service, kind, name, at, took, tags }) => ({
    traceID: '1',
    spanID: id,
    operationName: name,
    processID: service,
    startTime: (START + at) * 1000,
    duration: took * 1000,
    references: parent ? [{ refType: 'CHILD_OF', spanID: parent }] : [],
    tags: Object.entries({ ...tags, 'span.kind': kind }).map(([key, value]) => ({ key, value })),
  })),
};

/** Client and server share one id. @param skew of the clock of the stock service (ms) */
function zipkin(skew: number): string {
  const shared: { readonly [id: string]: object } = {
    c: { id: 'b', parentId: 'a', shared: true },
    d: { parentId: 'b' },
  };
  return JSON.stringify(
    spans.map(({ id, parent, service, kind, name, at, took, tags }) => ({
      traceId: '1',
      id,
      parentId: parent,
      name,
      kind: kind.toUpperCase(),
      localEndpoint: { serviceName: service },
      timestamp: (START + at + (service === 'stock' ? skew : 0)) * 1000,
      duration: took * 1000,
      tags,
      ...shared[id],
    })),
  );
}

const opened = async (text: string) => asScenario(await loaded('trace.json', text));

test.each([
  ['OTLP, a request a line', otlp.join('\n')],
  ['Jaeger', JSON.stringify({ data: [jaeger] })],
  ['Zipkin', zipkin(0)],
  ['Zipkin, with a clock that is behind', zipkin(-500)],
])('%s: each call is a request and its answer', async (_format, text) => {
  const packets = (await opened(text)).processes[0]!.config['packets'] as Config['packets'];
  expect(
    packets.map(({ time, from, to, name }) => `${Math.round(time / MILLISECOND)} ${from} ${to[0]} ${name}`),
  ).toEqual([
    '0 clients shop GET /',
    '10 shop stock count',
    '15 stock mysql SELECT',
    '35 mysql stock OK',
    '42 stock shop OK',
    '50 shop clients OK',
  ]);
});

test('a span that was moved is reported', async () => {
  expect(warningsOf(await opened(zipkin(-500)), registry)).toContainEqual({
    key: 'warning.spans-skewed',
    args: { count: 1 },
  });
});

test('a span that sticks out by the rounding of its clock keeps its place, and raises no alarm', async () => {
  const scenario = await opened(zipkin(2.5));
  const packets = scenario.processes[0]!.config['packets'] as Config['packets'];
  expect(packets.find(({ name }) => name === 'SELECT')!.time / MILLISECOND).toBeCloseTo(17);
  expect(warningsOf(scenario, registry).map(({ key }) => key)).not.toContain('warning.spans-skewed');
});

test('the services become parts, each with its own time of work', async () => {
  const { parts } = simulated(await opened(zipkin(0)), registry).source!.document as Record<
    string,
    Record<string, { endpoints: object }>
  >;
  expect(['shop', 'stock', 'mysql'].map((name) => Object.values(parts![name]!.endpoints)[0])).toMatchObject([
    [{ work: { max: '16ms' } }, { call: expect.stringMatching(/^stock\//) }],
    [{ work: { max: '10ms' } }, { call: expect.stringMatching(/^mysql\//) }],
    [{ work: { max: '20ms' } }],
  ]);
});

test('a file without spans is refused by the name of its format', async () => {
  await expect(opened('{"resourceSpans": []}')).rejects.toThrow('This OpenTelemetry file has no span');
});

test('a query has waited for the connection that its caller asked for just before it', async () => {
  const calls = ['pg-pool.connect', 'SELECT', 'UPDATE'].map((name, at) => ({
    id: name,
    parentId: 'a',
    name,
    kind: 'CLIENT',
    timestamp: 1e9 + 5000 * at,
    duration: 4000,
    tags: { 'db.system': 'postgresql' },
  }));
  const trace = [{ id: 'a', name: 'GET /', kind: 'SERVER', timestamp: 1e9, duration: 20_000 }, ...calls].map(
    (span) => ({ ...span, traceId: '1', localEndpoint: { serviceName: 'shop' } }),
  );
  const { requests } = asScenario(await loaded('trace.json', JSON.stringify(trace))).processes[0]!.config as Config;
  expect(requests.flatMap(({ call }) => (call ? [call.span?.waited] : []))).toEqual([
    undefined,
    5 * MILLISECOND,
    undefined,
  ]);
});

/** Ten requests of 100 ms, 200 ms, …; the third fails. Each calls the stock service. */
const tenRequests = Array.from({ length: 10 }, (_, at) => {
  const span = { traceId: `c0ffee${at}`, name: 'GET /', kind: 'SERVER', timestamp: 1e15 + 1e6 * at };
  const tags = at === 2 ? { error: '' } : {};
  return [
    { ...span, id: 'a', duration: 1e5 * (at + 1), localEndpoint: { serviceName: 'shop' }, tags },
    { ...span, id: 'b', parentId: 'a', duration: 5e4, localEndpoint: { serviceName: 'stock' } },
  ];
});

test('the services stand in the order in which requests reach them', async () => {
  const { nodes } = (await opened(zipkin(0))).topology;
  expect(nodes.map(({ id, column }) => `${column} ${id}`)).toEqual(['0 clients', '1 shop', '2 stock', '3 mysql']);
});

test('a replay of traces is measured by its requests, and has the waterfalls of the slowest and of a failed one', async () => {
  const scenario = await opened(JSON.stringify(tenRequests));
  expect(scenario.text.en.watch).toBe('10 requests in 10 s, of which 1 failed. Delay: p50 500 ms, p99 1000 ms.');
  const { metrics } = measure(scenario, registry, { until: null, warmUp: { share: 0 } });
  expect(metrics['reliability']).toBeCloseTo(0.9);
  expect(metrics['delayP99Ms']).toBeCloseTo(1000, -2);
  const kernel = new Kernel(setupOf(scenario, registry, []));
  const { waterfalls = [] } = kernel.folds.chartReading(kernel.world, kernel.worldView);
  expect(waterfalls.map(({ which, name }) => `${which} ${name}`)).toEqual([
    'recent c0ffee0',
    'slowest c0ffee9',
    'failed c0ffee2',
  ]);
  expect(waterfalls[2]!.spans.map(({ depth, name, failed }) => [depth, name, failed])).toEqual([
    [0, 'shop GET /', true],
    [1, 'stock GET /', false],
  ]);
});

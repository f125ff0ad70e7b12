// Calls as messages beside the same calls over simulated TCP, on generated systems.
import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import type { Intervention } from '../../core/model/intervention.ts';
import { objectIn } from '../../core/util/json.ts';
import { UNLIMITED } from '../../core/model/setting.ts';
import { MILLISECOND, SECOND } from '../../core/model/time.ts';
import { serviceWarnings } from './service/warnings.ts';
import { runOf, systemOf as plainSystemOf, type Options, type Written } from './testing/system.ts';

/** With a pool, users keep their connection as services do. Only such a connection is the same in both transports. */
function systemOf(parts: Written, options?: Options) {
  const system = plainSystemOf(parts, options);
  const processes = system.processes.map((spec) => {
    const { clients, calls } = spec.config;
    const pooled = [calls].flat().map((call) => ({ ...objectIn(call), pool: UNLIMITED }));
    return clients ? { ...spec, config: { ...spec.config, calls: pooled } } : spec;
  });
  return { ...system, processes };
}

const anySystem = fc
  .record({
    rate: fc.integer({ min: 50, max: 120 }),
    count: fc.integer({ min: 2, max: 3 }),
    work: fc.integer({ min: 2, max: 20 }),
    retries: fc.integer({ min: 0, max: 1 }),
    latency: fc.constantFrom(0.2, 1, 5),
    from: fc.integer({ min: 1500, max: 2500 }),
    lasts: fc.integer({ min: 300, max: 2600 }),
    pick: fc.nat(99),
  })
  .map(({ rate, count, work, retries, latency, from, lasts, pick }) => ({
    // Work is constant, because the two runs would draw it differently once their events differ in order.
    parts: {
      users: { is: 'clients', rate, timeout: 2 * SECOND, calls: ['lb'] },
      lb: { is: 'balancer', retries, calls: ['api'] },
      api: { is: 'service', count, workers: 8, work: work * MILLISECOND, distribution: 'constant', calls: ['db'] },
      db: { is: 'database', connections: 40, work: 5 * MILLISECOND, distribution: 'constant' },
    } satisfies Written,
    links: { latency: latency * MILLISECOND },
    times: [from / 1000, (from + lasts) / 1000] as const,
    pick,
  }));

const faults: { readonly [name: string]: (node: string, link: string) => readonly Intervention[] } = {
  'no fault': () => [],
  'a crash': (node) => [
    { kind: 'crash', node },
    { kind: 'restart', node },
  ],
  'a power failure': (node) => [
    { kind: 'crash', node, disk: 'synced' },
    { kind: 'restart', node },
  ],
  'a graceful stop': (node) => [
    { kind: 'stop', node },
    { kind: 'restart', node },
  ],
  'a cut': (_node, link) => [
    { kind: 'cut', link },
    { kind: 'restore', link },
  ],
};

test.each(Object.entries(faults))('with %s, eight systems agree within 3 per cent on average', (_name, fault) => {
  const figures = ['delayMeanMs', 'delayP50Ms', 'delayP99Ms', 'throughputPerS', 'reliability'] as const;
  const ratios = fc.sample(fc.noBias(anySystem), { seed: 1, numRuns: 8 }).map(({ parts, links, times, pick }) => {
    const { topology } = systemOf(parts);
    const done = fault(
      topology.nodes[1 + (pick % (topology.nodes.length - 1))]!.id,
      topology.links[pick % topology.links.length]!.id,
    );
    const options: Options = { seconds: 12, links, events: done.map((what, at) => [times[at]!, what]) };
    const [messages, tcp] = (['messages', 'tcp'] as const).map((transport) =>
      runOf(systemOf(parts, { ...options, transport })),
    );
    expect(messages!.violations).toEqual([]);
    return figures.map((figure) => messages!.headline[figure]! / tcp!.headline[figure]!);
  });
  const means = figures.map(
    (figure, at) => [figure, ratios.reduce((sum, ratio) => sum + ratio[at]!, 0) / ratios.length] as const,
  );
  expect(means.filter(([, mean]) => !(Math.abs(mean - 1) <= 0.03))).toEqual([]);
});

const direct = (api: object = {}): Written => ({
  users: { is: 'clients', rate: 200, requests: 600, timeout: 0, calls: ['api'] },
  api: { is: 'service', workers: 1000, work: MILLISECOND, distribution: 'constant', ...api },
});

describe('a connection', () => {
  test.each([
    ['loses', { loss: 0.1 }],
    ['duplicates and reorders', { duplication: 0.2, reordering: 0.3, latency: 20 * MILLISECOND }],
    ['is too slow, and has a short queue', { bandwidth: 200_000, queue: 2000 }],
  ])('delivers each call once and in order over a link that %s', (_name, links) => {
    const { notes, headline } = runOf(systemOf(direct(), { seconds: 120, links }), ['service.work']);
    expect(notes('service.work').map(({ trace }) => trace)).toEqual(
      Array.from({ length: 600 }, (_, at) => `users/${at + 1}`),
    );
    expect(headline.done).toBe(600);
  });

  const beside = (api: object, options: Options) =>
    (['messages', 'tcp'] as const).map((transport) =>
      runOf(systemOf(direct(api), { ...options, transport }), ['service.work']),
    );

  test('sends the answers that wait for a full link before a stopping instance exits', () => {
    const [messages, tcp] = beside(
      { responseBytes: 4000 },
      { links: { bandwidth: 1_000_000, queue: 20_000 }, events: [[0.5, { kind: 'stop', node: 'api' }]] },
    );
    expect(messages!.headline.done / tcp!.headline.done).toBeCloseTo(1, 1);
  });

  test('stalls when only the way back is cut, because nothing is acknowledged', () => {
    const link = systemOf(direct()).topology.links[0]!.id;
    for (const { notes } of beside({}, { seconds: 3, events: [[1, { kind: 'cut', link, from: 'api' }]] })) {
      expect(notes('service.work').filter(({ second }) => second > 1).length).toBeLessThan(20);
    }
  });

  test('is given up after a quarter of an hour of silence, which fails its calls', () => {
    const link = systemOf(direct()).topology.links[0]!.id;
    const { notes } = runOf(systemOf(direct(), { seconds: 1200, events: [[1, { kind: 'cut', link }]] }), [
      'service.fail',
    ]);
    expect(notes('service.fail')[0]).toMatchObject({ form: 'connection', second: expect.closeTo(930, -2) });
  });
});

test('a run says where messages cannot agree with TCP, and only there', () => {
  const codes = (api: object, options: Options) =>
    serviceWarnings(systemOf(direct(api), options)).map(({ key }) => key);
  const far = { links: { latency: 40 * MILLISECOND } };
  expect(codes({}, far)).toEqual([]);
  expect(codes({ responseBytes: 1_000_000 }, far)).toEqual(['warning.messages-too-large']);
  expect(codes({}, { links: { loss: 0.01 } })).toEqual(['warning.messages-with-loss']);
  expect(codes({}, { links: { loss: 0.01 }, transport: 'tcp' })).toEqual([]);
});

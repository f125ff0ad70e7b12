import { describe, expect, test } from 'vitest';
import { MILLISECOND, SECOND } from '../../../core/model/time.ts';
import type { LinkDirection } from '../../../core/model/topology.ts';
import { routingScenarios } from '../scenarios.ts';
import { at, metric, notes, run } from '../../../dev/testing/run.ts';
import { network } from '../testing/network.ts';

/** A line a–b–c with Dijkstra's routes and a stream from a to c. */
function line(direction: Partial<LinkDirection> = {}, config: { readonly [name: string]: number } = {}) {
  const base = network([
    ['a', 'b', direction],
    ['b', 'c', direction],
  ]);
  return {
    ...base,
    processes: [
      { protocol: 'dijkstra', nodes: 'all', config: {} },
      {
        protocol: 'probe',
        nodes: 'all',
        config: { from: 'a', to: 'c', start: 0, interval: 10 * MILLISECOND, size: 954, count: 10, ...config },
      },
    ] as const,
  };
}

describe('the stream', () => {
  test('sends `count` packets, one an interval, and every one arrives', () => {
    const done = run(line(), SECOND);
    expect(notes(done, 'probe.sent').map(({ time }) => time / MILLISECOND)).toEqual([
      0, 10, 20, 30, 40, 50, 60, 70, 80, 90,
    ]);
    expect(
      ['probesSent', 'probesReceived', 'probesLost', 'probesDuplicated'].map((name) => metric(done, name)),
    ).toEqual([10, 10, 0, 0]);
  });

  test('two hops of store and forward: 2 · (1000 B / 1 Mb/s + 5 ms) = 26 ms', () => {
    const done = run(line({ bandwidth: 1_000_000, latency: 5 * MILLISECOND }, { interval: 50 * MILLISECOND }), SECOND);
    expect([metric(done, 'probeDelayMeanMs'), metric(done, 'probeDelayMaxMs')]).toEqual([26, 26]);
  });

  test('packets that leave faster than the line carries them wait, and the longest delay says so', () => {
    const done = run(line({ bandwidth: 1_000_000, latency: 5 * MILLISECOND }, { interval: 4 * MILLISECOND }), SECOND);
    // Each takes 8 ms to send, so the tenth waits 9 · 4 ms.
    expect(metric(done, 'probeDelayMaxMs')).toBe(26 + 36);
    expect(metric(done, 'probeThroughputKbps')).toBeCloseTo(1000, 6);
  });

  test('the mean throughput is halved once an outage has lasted for half of the stream', () => {
    const done = run(line({}, { count: 101 }), 2 * SECOND, [at(509 * MILLISECOND, { kind: 'crash', node: 'c' })]);
    expect(metric(done, 'probeThroughputKbps')! / 800).toBeCloseTo(0.5, 1);
  });

  const restarted = (node: string) =>
    run(line({}, { count: 0 }), 195 * MILLISECOND, [
      at(95 * MILLISECOND, { kind: 'crash', node }),
      at(150 * MILLISECOND, { kind: 'restart', node }),
    ]);

  test('the timeline counts on when a restarted sender numbers its probes from 1 again', () => {
    const done = restarted('a');
    const { folds, world, worldView } = done.kernel;
    const track = folds.chartReading(world, worldView).tracks!.find(({ id }) => id === 'probes')!;
    expect(track.sums[0]!.args).toMatchObject({ sent: metric(done, 'probesSent') });
  });

  test('the new probes of a restarted sender are no duplicates, although their numbers are', () => {
    const done = restarted('a');
    expect(notes(done, 'probe.duplicate').length).toBeGreaterThan(0);
    expect(metric(done, 'probesDuplicated')).toBe(0);
  });

  test('a restarted receiver does not report the probes of its earlier life as missing', () => {
    expect(notes(restarted('c'), 'probe.gap').map(({ args }) => args['form'])).toEqual(['first']);
  });

  test('what is lost, cut or taken by hand counts as lost, once', () => {
    const scenario = line();
    const packet = run(scenario, SECOND).events.flatMap(({ effects }) =>
      effects.flatMap((effect) => (effect.kind === 'send' ? [effect.packet] : [])),
    )[0]!;
    const done = run(scenario, SECOND, [
      at(500_000, { kind: 'drop', packet }),
      at(30 * MILLISECOND + 1, { kind: 'cut', link: 'b-c' }),
    ]);
    expect(metric(done, 'probesSent')).toBe(10);
    expect(metric(done, 'probesReceived')! + metric(done, 'probesLost')!).toBe(10);
    expect(metric(done, 'probesReceived')).toBe(2);
  });

  test('a gap, and the number of packets missing before it', () => {
    const done = run(line(), SECOND, [
      at(25 * MILLISECOND, { kind: 'cut', link: 'b-c' }),
      at(55 * MILLISECOND, { kind: 'restore', link: 'b-c' }),
    ]);
    expect(notes(done, 'probe.gap').map(({ args }) => [args['number'], args['skipped']])).toEqual([[7, 3]]);
  });

  test('a packet that comes twice is counted once', () => {
    const done = run(line({ duplication: 1 }, { count: 1 }), SECOND);
    expect(metric(done, 'probesReceived')).toBe(1);
    expect(metric(done, 'probesDuplicated')).toBeGreaterThan(0);
    expect(notes(done, 'probe.duplicate').length).toBe(metric(done, 'probesDuplicated'));
  });

  test('one that comes late by another way is counted too', () => {
    const base = line();
    const diamond = network([
      ['a', 'b'],
      ['b', 'c'],
      ['a', 'c', { latency: 100 * MILLISECOND }],
    ]);
    const done = run({ ...base, topology: diamond.topology }, SECOND, [
      at(25 * MILLISECOND, { kind: 'set-link', link: 'a-c', set: { cost: 5 } }),
    ]);
    expect(notes(done, 'probe.late').length).toBeGreaterThan(0);
    expect([metric(done, 'probesReceived'), metric(done, 'probesLost')]).toEqual([10, 0]);
  });

  test('it is background: a run with an endless stream comes to rest', () => {
    const done = run(line({}, { count: 0 }), 100 * MILLISECOND);
    expect(done.kernel.settled).toBe(true);
  });

  test('its ends can be changed while it runs', () => {
    const done = run(line({}, { count: 0 }), 200 * MILLISECOND, [
      at(95 * MILLISECOND, { kind: 'configure', process: 'probe', set: { from: 'b' } }),
    ]);
    expect([
      ...new Set(
        notes(done, 'probe.sent')
          .filter(({ time }) => time > 95 * MILLISECOND)
          .map(({ node }) => node),
      ),
    ]).toEqual(['b']);
  });
});

describe('how much each link carries', () => {
  const loads = (
    id: string,
    until: number,
    actions: Parameters<typeof run>[2] = [],
  ): { readonly [link: string]: number } => {
    const done = run(
      routingScenarios.find((scenario) => scenario.id === id)!,
      until,
      actions,
    );
    return Object.fromEntries(
      done.kernel.folds
        .chartReading(done.kernel.world, done.kernel.worldView)
        .loads!.map(({ link, part }) => [link, Math.round(100 * part)]),
    );
  };

  test('six equal streams: a sixth each, all together over three ways, and what was cut goes over the other two', () => {
    // Packets leave every 20 ms and take 12, so none is under way.
    const isAbout = (found: number | undefined, part: number): boolean => Math.abs((found ?? 0) - part) <= 2;
    const before = loads('routing-equal-paths', 12_015 * MILLISECOND);
    expect([before['S1-L'], before['R-D6']].every((part) => isAbout(part, 17))).toBe(true);
    expect(isAbout(before['L-M1']! + before['L-M2']! + before['L-M3']!, 100)).toBe(true);
    const after = loads('routing-equal-paths', 13_015 * MILLISECOND, [at(12 * SECOND, { kind: 'cut', link: 'L-M1' })]);
    expect(after['L-M1']).toBeUndefined();
    expect(isAbout(after['L-M2']! + after['L-M3']!, 100)).toBe(true);
  });

  test('a packet that loops counts each time', () => {
    expect(loads('routing-ring', 11.2 * SECOND)['R5-R1']).toBeGreaterThan(500);
  });
});

describe('the route in use', () => {
  const abilene = routingScenarios.find(({ id }) => id === 'routing-abilene')!;
  const cut = at(11 * SECOND, { kind: 'cut', link: 'DNVR-KSCY' });
  const routeAt = (time: number) => {
    const { kernel } = run(abilene, time, [cut]);
    return kernel.folds.chartReading(kernel.world, kernel.worldView).route!;
  };

  test('ends at a router that has given up its route', () => {
    const ring = routingScenarios.find(({ id }) => id === 'routing-ospf-and-rip')!;
    const processes = ring.processes.with(0, { protocol: 'distance-vector', nodes: 'all', config: {} });
    const { kernel } = run({ ...ring, processes }, 61 * SECOND);
    const { route } = kernel.folds.chartReading(kernel.world, kernel.worldView);
    expect(route).toMatchObject({ links: [], earlier: ['A-C', 'C-B'] });
  });

  test('ends at a restarted router that has no routes yet', () => {
    const restart = [
      at(11 * SECOND, { kind: 'crash', node: 'KSCY' }),
      at(11 * SECOND + MILLISECOND, { kind: 'restart', node: 'KSCY' }),
    ];
    const { kernel } = run(abilene, 11 * SECOND + 2 * MILLISECOND, restart);
    expect(kernel.folds.chartReading(kernel.world, kernel.worldView).route?.nodes).toEqual(['DNVR', 'KSCY']);
  });

  test('is the cheapest one, ends at a cut, and then goes around the cut', () => {
    expect(routeAt(10 * SECOND)).toMatchObject({ nodes: ['DNVR', 'KSCY', 'IPLS', 'CHIN', 'NYCM'], earlier: [] });
    const beyond = ['DNVR-KSCY', 'IPLS-KSCY', 'CHIN-IPLS', 'CHIN-NYCM'];
    expect(routeAt(11 * SECOND + MILLISECOND)).toMatchObject({ links: ['DNVR-STTL'], earlier: beyond });
    expect(routeAt(12 * SECOND)).toMatchObject({
      nodes: ['SNVA', 'LOSA', 'HSTN', 'ATLA', 'WASH', 'NYCM'],
      earlier: ['DNVR-STTL', ...beyond],
    });
  });
});

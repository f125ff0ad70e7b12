// Timers and congestion control in whole runs. Times of Linux were measured as in workers/dev/conformance/tcp.
import { describe, expect, test } from 'vitest';
import type { AddressedIntervention } from '../../../core/model/intervention.ts';
import type { Scenario } from '../../../core/model/scenario.ts';
import { MILLISECOND, SECOND } from '../../../core/model/time.ts';
import type { LinkDirection } from '../../../core/model/topology.ts';
import type { JsonObject } from '../../../core/util/json.ts';
import { lineOf } from '../../../dev/testing/small.ts';
import { at, notes, run, violations, type Run } from '../../../dev/testing/run.ts';
import { socketScenario } from '../scenarios/tcp/build.ts';
import { cubeRoot } from './congestion/cubic.ts';
import type { Segment } from './state.ts';
import { tcpWarnings } from './checks/warnings.ts';

const untitled = { title: '', watch: '', try: '' };

function scenarioWith(settings: JsonObject, direction: Partial<LinkDirection> = {}): Scenario {
  const text = { en: untitled, zh: untitled };
  return socketScenario({
    id: 'message-test',
    text,
    direction,
    config: { bytes: 150_000, ...settings },
    parameters: [],
  });
}

function transfer(
  config: JsonObject,
  direction: Partial<LinkDirection> = {},
  interventions: readonly AddressedIntervention[] = [],
): Run {
  return run(scenarioWith(config, direction), 3600 * SECOND, interventions);
}

function dataSent({ events }: Run): readonly { readonly seq: number; readonly ms: number }[] {
  return events.flatMap(({ time, effects }) =>
    effects
      .flatMap((effect) => (effect.kind === 'send' ? [effect.message as Segment] : []))
      .filter(({ length }) => length > 0)
      .map(({ seq }) => ({ seq, ms: Math.floor(time / MILLISECOND) })),
  );
}

const argsOf = (done: Run, key: string) => notes(done, key).map(({ args }) => args);
const closedMs = (done: Run): number => notes(done, 'tcp.closed')[0]!.time / MILLISECOND;
const windows = (done: Run): readonly number[] =>
  argsOf(done, 'tcp.window').flatMap(({ node, window }) => (node === 'C' ? [Number(window)] : []));

function bytesReceived(done: Run): number {
  const arrivals = [...argsOf(done, 'tcp.received'), ...argsOf(done, 'tcp.gap-closed')];
  return arrivals.reduce((sum, { readable, bytes }) => sum + Number(readable ?? bytes), 0);
}

describe('timers', () => {
  test('RFC 8985, 7.3: while a probe with new data is outstanding, no second probe is sent', () => {
    const writes = { bytes: 1330, writeBytes: 95, writeInterval: 47 * MILLISECOND, lose: [2, 3] };
    const done = transfer(writes, { latency: 37 * MILLISECOND, bandwidth: 1e9 });
    expect(notes(done, 'tcp.tail-probe')).toHaveLength(1);
  });

  test('as on Linux, an acknowledgement that comes in the millisecond of the timeout is in time', () => {
    const writes = { bytes: 8406, writeBytes: 467, writeInterval: 200 * MILLISECOND, nagle: false, lose: [2] };
    const done = transfer(writes, { latency: 48 * MILLISECOND, bandwidth: 1e9 });
    expect(notes(done, 'tcp.tail-probe')).toEqual([]);
  });

  test.each([600, 1500, 4000])('RFC 7323, 4: at a latency of %i ms without loss, no data is sent again', (ms) => {
    expect(dataSent(transfer({}, { latency: ms * MILLISECOND }))).toHaveLength(104);
  });

  test('RFC 6298, 5.1: further writes do not restart the retransmission timer', () => {
    const writes = { bytes: 4000, writeBytes: 100, writeInterval: 150 * MILLISECOND, nagle: false, sack: false };
    const sent = dataSent(transfer({ ...writes, lose: [4, 5, 6] }));
    expect(
      sent
        .filter(({ seq }) => seq === 301)
        .map(({ ms }) => ms)
        .slice(0, 2),
    ).toEqual([500, 751]);
  });

  const stalled = { receiveBuffer: 2896, readAfter: 3000 * SECOND };

  test('a closed window is probed for as long as the peer answers', () => {
    expect(bytesReceived(transfer(stalled))).toBe(150_000);
  });

  test('after 15 probes of a window without an answer, the connection is aborted', () => {
    const done = transfer(stalled, {}, [at(SECOND, { kind: 'cut', link: 'C-S' })]);
    expect(argsOf(done, 'tcp.give-up')).toMatchObject([{ node: 'C', tries: 15 }]);
  });
});

describe('congestion control', () => {
  test('as on Linux, partial acknowledgements of what was only late cause no further retransmission', () => {
    const writes = { bytes: 750, writeBytes: 25, writeInterval: 149 * MILLISECOND };
    const config = { ...writes, nagle: false, sack: false, delayedAck: 0 };
    const direction = { latency: 668 * MILLISECOND, bandwidth: 1e9 };
    const sends = transfer(config, direction).events.flatMap(({ effects }) =>
      effects.filter((effect) => effect.kind === 'send'),
    );
    const { packet, flight } = sends.filter(({ message }) => (message as Segment).length > 0)[11]!;
    const done = transfer(config, direction, [
      at(flight!.arrive - 1, { kind: 'delay', packet, by: 1185 * MILLISECOND }),
    ]);
    const sent = dataSent(done).map(({ seq }) => seq);
    expect(sent.length - new Set(sent).size).toBe(1);
  });

  test.each([true, false])('RFC 4015: a late segment costs one retransmission, and no window (SACK %s)', (sack) => {
    const config = { bytes: 1_000_000, sack };
    const direction = { latency: 200 * MILLISECOND };
    const done = transfer(config, direction, [
      at(810 * MILLISECOND, { kind: 'delay', packet: 'C.27', by: 20 * MILLISECOND }),
    ]);
    expect(dataSent(done)).toHaveLength(692);
    expect(notes(done, 'tcp.undo')).toHaveLength(1);
    expect(closedMs(done)).toBeLessThan(3700);
  });

  test.each([
    ['reno', 17],
    ['cubic', 23],
    ['tahoe', 1],
  ])('%s: a loss at a window of 34 segments leaves %i', (congestionControl, left) => {
    const all = windows(transfer({ congestionControl, lose: [25] }));
    expect(all[all.indexOf(34) + 1]).toBe(left);
  });

  test('after a loss, Tahoe’s window grows by one segment for each acknowledgement', () => {
    const all = windows(transfer({ congestionControl: 'tahoe', sack: false, lose: [25] }));
    expect(all.slice(all.indexOf(34) + 1).slice(0, 6)).toEqual([1, 2, 3, 4, 5, 6]);
  });

  test('slow start ends at the initial threshold, and the step that reaches it is still slow start', () => {
    const done = transfer({ initialThreshold: 16 });
    expect(argsOf(done, 'tcp.acknowledged')).toContainEqual(expect.objectContaining({ was: 15, form: 'threshold' }));
    expect(argsOf(done, 'tcp.acknowledged-steadily')[0]).toMatchObject({ was: 16 });
  });

  test.each([0, 0.001, 1, 27, 2.5e9])('the cube root of %d', (value) => {
    expect(cubeRoot(value)).toBeCloseTo(Math.cbrt(value), 9);
  });

  test.each(['reno', 'cubic', 'tahoe'])(
    '%s: each byte counts once on a link that loses and reorders',
    (congestionControl) => {
      for (const sack of [true, false]) {
        for (const writes of [{}, { writeBytes: 500, writeInterval: MILLISECOND, nagle: false }]) {
          const done = transfer(
            { congestionControl, sack, ...writes },
            { loss: 0.05, reordering: 0.2, duplication: 0.02 },
          );
          expect([bytesReceived(done), violations(done)]).toEqual([150_000, []]);
        }
      }
    },
  );
});

test.each([
  [{ lose: [25] }, []],
  [{ receiveBuffer: 32_000 }, []],
  [{ receiveBuffer: 32_000, lose: [25] }, ['warning.tcp-buffer-memory']],
  [{ segmentBytes: 8948 }, ['warning.tcp-large-segments']],
  [{ segmentBytes: 8225, bytes: 61_176 }, ['warning.tcp-large-segments']],
])('the settings %j give the warnings %j', (config, keys) => {
  expect(tcpWarnings(scenarioWith(config)).map(({ key }) => key)).toEqual(keys);
});

test('a copy of the SYN that comes after data beyond a gap raises no false alarm', () => {
  const done = transfer({ lose: [1] }, {}, [
    at(MILLISECOND, { kind: 'duplicate', packet: 'C.1' }),
    at(2 * MILLISECOND, { kind: 'delay', packet: 'C.1', by: 60 * MILLISECOND }),
  ]);
  expect([bytesReceived(done), violations(done)]).toEqual([150_000, []]);
});

test('a FIN beyond a gap is no byte', () => {
  expect(bytesReceived(transfer({ lose: [100] }))).toBe(150_000);
});

test('the machine of a crashed process refuses connections; after a power failure nothing answers', () => {
  const refusals = (disk: 'kept' | 'synced') =>
    notes(transfer({}, {}, [at(MILLISECOND, { kind: 'crash', node: 'S', disk })]), 'tcp.refused');
  expect(refusals('kept')).toHaveLength(1);
  expect(refusals('synced')).toEqual([]);
});

describe('across a router that runs OSPF', () => {
  const line = lineOf(['C', 'R', 'S']);
  const routed: Scenario = {
    ...scenarioWith({}),
    // Without carrier detection, R keeps its route to S until the dead interval has passed.
    topology: { ...line, links: line.links.map((link) => ({ ...link, detection: null })) },
    processes: [
      { protocol: 'link-state', nodes: 'all', config: {} },
      { protocol: 'tcp', nodes: ['C', 'S'], config: {} },
    ],
  };
  const write = { kind: 'write', to: 'S', bytes: 100 };
  const connectAfterCrash = (disk: 'kept' | 'synced'): Run =>
    run(routed, 200 * SECOND, [
      at(20 * SECOND, { kind: 'crash', node: 'S', disk }),
      at(21 * SECOND, { kind: 'request', node: 'C', process: 'tcp', request: write }),
    ]);

  test('the machine of a crashed process refuses the connection', () => {
    expect(notes(connectAfterCrash('kept'), 'tcp.refused')).toHaveLength(1);
  });

  test('two minutes of repeated SYNs do not count as OSPF’s unrest', () => {
    const done = connectAfterCrash('synced');
    expect([notes(done, 'tcp.give-up').length, violations(done)]).toEqual([1, []]);
  });
});

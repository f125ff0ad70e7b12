// Timers and congestion control in whole runs. Times of Linux were measured as in workers/dev/conformance/tcp.
import { describe, expect, test } from 'vitest';
import type { AddressedIntervention } from '../../../core/model/intervention.ts';
import type { Scenario } from '../../../core/model/scenario.ts';
import { MILLISECOND, SECOND } from '../../../core/model/time.ts';
import type { LinkDirection } from '../../../core/model/topology.ts';
import type { JsonObject } from '../../../core/util/json.ts';
import { at, notes, run, violations, type Run } from '../../routing/testing/run.ts';
import { socketScenario } from '../scenarios/tcp/build.ts';
import { cubeRoot } from './cubic.ts';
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
    ).toEqual([500, 750]);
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

// The numbers of each diagram against the formulas of textbooks.
import { encode as encodeCbor } from 'cborg';
import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import type { AddressedIntervention } from '../../core/model/intervention.ts';
import type { Diagram } from '../../core/model/presentation/diagram.ts';
import { MILLISECOND, SECOND } from '../../core/model/time.ts';
import type { JsonObject } from '../../core/util/json.ts';
import { at, notes, run } from '../../dev/testing/run.ts';
import { applySettings } from '../../io/scenarios/settings.ts';
import { builtinScenarios, registry } from '../registry.ts';

function read<Kind extends Diagram['kind']>(
  kind: Kind,
  id: string,
  until: number,
  set: JsonObject = {},
  interventions: readonly AddressedIntervention[] = [],
) {
  const scenario = applySettings(
    builtinScenarios.find((each) => each.id === id)!,
    { set },
    registry,
  );
  const done = run(scenario, until, interventions);
  const { diagrams = [] } = done.kernel.folds.chartReading(done.kernel.world, done.kernel.worldView, until);
  return {
    done,
    // The kernel lists the last cluster first.
    diagrams: diagrams.toReversed().filter((each): each is Extract<Diagram, { kind: Kind }> => each.kind === kind),
  };
}

describe('timing', () => {
  test('three links take (size + 2 × packet) ÷ bandwidth + 3 × propagation', () => {
    const sizes = fc.integer({ min: 500, max: 100_000 });
    fc.assert(
      fc.property(sizes, sizes, fc.integer({ min: 0, max: 40 }), (bytes, packet, latency) => {
        const set = { bytes, packetBytes: [0, packet], latency: latency * MILLISECOND, bandwidth: 8_000_000 };
        const { done, diagrams } = read('timing', 'message-store-and-forward', 2 * SECOND, set);
        const [whole, cut] = [3 * bytes, bytes + 2 * Math.min(bytes, packet)].map((sent) => ({
          to: 'B',
          transmission: 1000 * sent,
          propagation: 3 * latency * MILLISECOND,
          queueing: 0,
        }));
        expect([diagrams[0]!.earlier!.at(-1), diagrams[0]!.delays!.at(-1)]).toMatchObject([whole, cut]);
        const took = notes(done, 'store-and-forward.complete')[1]!.time - diagrams[0]!.from;
        expect(took).toBe(cut!.transmission + cut!.propagation);
      }),
      { numRuns: 20 },
    );
  });

  test.each([
    at(505 * MILLISECOND, { kind: 'drop', packet: 'A.3' }),
    at(520 * MILLISECOND, { kind: 'cut', link: 'R2-B' }),
    at(550 * MILLISECOND, { kind: 'crash', node: 'B' }),
  ])('a message that lacks a packet has no delay: $do.kind', (fault) => {
    const { diagrams } = read('timing', 'message-store-and-forward', SECOND, {}, [fault]);
    expect(diagrams[0]!.delays!.map(({ to }) => to)).not.toContain('B');
    expect(diagrams[0]!.crossings.some(({ isLost }) => isLost)).toBe(true);
  });

  test('5,000 packets overflow no queue, and a message that takes seconds is no outage', () => {
    const set = { bytes: 1_250_000, packetBytes: [250], bandwidth: 2_000_000, latency: 0 };
    const { kernel } = read('timing', 'message-store-and-forward', 6 * SECOND, set).done;
    expect(kernel.folds.metricValues(kernel.world)['lastDelayMs']).toBe(5002);
    expect([kernel.world.drops, kernel.folds.report(kernel.world)!.outages]).toEqual([{}, []]);
  });

  test('a message behind another one queues for the rest of that one’s transmission', () => {
    const set = { manner: 'asynchronous', bytes: 10_000, rate: 200 };
    const [diagram] = read('timing', 'message-end-to-end', 9 * MILLISECOND, set).diagrams;
    const [queueing, transmission, propagation] = [3, 8, 6].map((time) => time * MILLISECOND);
    expect(diagram!.delays).toMatchObject([{ queueing, transmission, propagation }]);
  });

  test('a resent segment keeps its number, and the program waits until it arrives', () => {
    const [diagram] = read('timing', 'message-layers', 300 * MILLISECOND).diagrams;
    const data = diagram!.crossings.filter(({ from, isAnswer }) => from === 'S' && !isAnswer);
    expect(data.map(({ text, isLost }) => (isLost ? `${text} lost` : text)).join()).toBe('1,2 lost,3,4,5,6,2');
    expect(diagram!.waits).toMatchObject([{ node: 'C', from: data[2]!.ends, until: data[6]!.ends }]);
  });
});

describe('delivery', () => {
  const reached = (...faults: AddressedIntervention[]) =>
    read('delivery', 'message-patterns', 190 * MILLISECOND, {}, faults).diagrams.map(({ nodes }) =>
      nodes.flatMap(({ node, has }) => (has ? node : [])).join(''),
    );

  test('a message reaches its partner, the subscribers of its topic, or all that are up and connected', () => {
    expect(reached()).toEqual(['A', 'EH', 'WXYZ']);
    expect(reached(at(1, { kind: 'crash', node: 'M' }), at(2, { kind: 'cut', link: 'T-X' }))).toEqual([
      'A',
      '',
      'WXYZ',
    ]);
  });

  test('flooding sends 2 × links − (nodes − 1) copies, and a tree one for each receiver', () => {
    const sumOf = (spread: string) =>
      read('delivery', 'message-broadcast', 145 * MILLISECOND, { spread }).diagrams[0]!.sum;
    expect(sumOf('flood')?.args).toEqual({ copies: 2 * 9 - 7, wasted: 2 * 9 - 2 * 7 });
    expect(sumOf('tree')?.args).toEqual({ copies: 7, wasted: 0 });
  });

  test('a synchronous sender waits for the round trip and its slowest receiver', () => {
    const { diagrams } = read('delivery', 'message-who-waits', 900 * MILLISECOND, { rate: 1 });
    expect(diagrams.map(({ wait }) => (wait!.until! - wait!.from) / MILLISECOND)).toEqual([
      40 + 10,
      80 + 300,
      40 + 300,
    ]);
  });

  test('what a slow receiver has got is handled, in work, queued or dropped', () => {
    const { done, diagrams } = read('delivery', 'message-who-waits', 1990 * MILLISECOND, { manner: 'asynchronous' });
    const { length, dropped } = diagrams[1]!.nodes.at(-1)!.queue!;
    const handled = notes(done, 'patterns.handled').filter(({ node }) => node === 'H').length;
    expect([length, handled + 1 + length + dropped]).toEqual([8, 20]);
  });
});

test('with n retries, 1 − loss^(n + 1) of the messages arrive, and the tiles are those that are counted', () => {
  const set = { loss: 0.5, retries: 2, rate: 20, bandwidth: 0 };
  const shares = read('throughput', 'message-throughput', 40 * SECOND, set).diagrams.map(
    ({ delivered, lost }) => delivered / (delivered + lost),
  );
  expect(shares).toEqual([expect.closeTo(0.5, 1), expect.closeTo(0.875, 1)]);
  for (const diagram of read('throughput', 'message-throughput', 5.01 * SECOND, set).diagrams) {
    const count = (wanted: string) => diagram.messages.filter(({ outcome }) => outcome === wanted).length;
    const [delivered, lost, pending] = ['delivered', 'lost', 'pending'].map(count);
    expect(diagram).toMatchObject({ delivered, lost, pending, bytes: 1000 * delivered!, time: 5.01 * SECOND });
  }
});

test.each([
  [7, 21.5],
  [1_000_000, -19.75],
  [300, 0.1],
])('the record %d, %d has the bytes that other encoders write', (id, temp) => {
  const [diagram] = read('bytes', 'message-record', SECOND, { sensorId: id, temperature: temp }).diagrams;
  const [json, cbor, , protobuf] = diagram!.formats;
  const valueOf = (format: typeof json, place: number) =>
    format!.bytes.flatMap(({ field, isValue, text }) => (field === place && isValue ? text : [])).join('');
  expect(json!.bytes.map(({ text }) => text).join('')).toBe(JSON.stringify({ id, temp }));
  expect([valueOf(json, 0), valueOf(json, 1)]).toEqual([String(id), String(temp)]);
  expect(valueOf(cbor, 1)).toBe(Buffer.from(encodeCbor(temp)).toString('hex'));
  expect(valueOf(protobuf, 1)).toBe(Buffer.from(Float32Array.of(temp).buffer).toString('hex'));
  expect(protobuf!.length).toBe(2 + Math.ceil(id.toString(2).length / 7) + 4);
});

test('ZeroMQ’s publisher drops only for the subscriber whose queue is at the high-water mark', () => {
  const { done, diagrams } = read('delivery', 'broker-slow-subscriber', 3.51 * SECOND);
  expect(diagrams[0]!.outgoing).toMatchObject([
    { to: 'recorder', queue: { length: 0, dropped: 0 } },
    { to: 'phone', queue: { length: 6, reserved: 4, room: 10, dropped: notes(done, 'broker.lose').length } },
  ]);
});

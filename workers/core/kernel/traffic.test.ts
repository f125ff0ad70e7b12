// What every run has: computed here a second time, from the tape.
import { describe, expect, test } from 'vitest';
import { builtinScenarios, registry } from '../../protocols/registry.ts';
import type { DelayParts, Delays, Track } from '../model/presentation/chart.ts';
import type { TapeEvent } from '../model/event.ts';
import { at } from '../../dev/testing/run.ts';
import { SECOND } from '../model/time.ts';
import { Kernel } from './kernel.ts';

const EVENTS = 6000;

/** Runs a scenario as it stands, and keeps its tape. */
function taped(id: string): { readonly kernel: Kernel; readonly events: readonly TapeEvent[] } {
  const scenario = builtinScenarios.find((each) => each.id === id)!;
  const kernel = new Kernel({ scenario, seed: scenario.seed, registry, interventions: scenario.interventions });
  const events: TapeEvent[] = [];
  while (events.length < EVENTS) {
    const event = kernel.step();
    if (!event) break;
    events.push(event);
  }
  return { kernel, events };
}

function chartsOf(kernel: Kernel): { readonly delays: Delays; readonly delivery: Track; readonly throughput: Track } {
  const { tracks = [], delays } = kernel.folds.chartReading(kernel.world, kernel.worldView);
  return {
    delays: delays!,
    delivery: tracks.find(({ id }) => id === 'delivery')!,
    throughput: tracks.find(({ id }) => id === 'throughput')!,
  };
}

const figure = (track: Track, name: string): number | undefined =>
  track.figures.find((each) => each.name.key === name)?.value;

describe.each(['routing-abilene', 'raft-chaos', 'message-raft-over-tcp', 'balance-retry-storm'])(
  'the traffic of %s',
  (id) => {
    const { kernel, events } = taped(id);
    const { delays, delivery, throughput } = chartsOf(kernel);
    const arrived = events.flatMap(({ time, input }) =>
      input.kind === 'receive' && input.link !== null ? [{ time, ...input }] : [],
    );
    const sum = (values: readonly number[]): number => values.reduce((all, value) => all + value, 0);

    test('delay is queueing + transmission + propagation of the packets that arrived', () => {
      expect(arrived.length).toBeGreaterThan(100);
      for (const part of ['queueing', 'transmission', 'propagation'] as const) {
        expect(delays.whole[part]).toBe(sum(arrived.map((each) => each[part])) / arrived.length);
      }
      const { queueing, transmission, propagation, delay } = delays.sum.args as { readonly [name: string]: number };
      expect(queueing! + transmission! + propagation!).toBeCloseTo(delay!, 9);
    });

    test('the finding on delays is that of the links below it', () => {
      const { form, part } = delays.finding.args as { form: keyof DelayParts; part: number };
      const whole = sum(
        delays.links.map((link) => link.packets * (link.queueing + link.transmission + link.propagation)),
      );
      expect(part).toBe(Math.round((100 * sum(delays.links.map((link) => link.packets * link[form]))) / whole));
    });

    test('throughput is the bytes that arrived, share delivered the packets that ended where they should', () => {
      const lost = events.filter(
        ({ input, effects }) =>
          (input.kind === 'drop' && input.reason !== 'connection') || effects.some(({ kind }) => kind === 'lost'),
      ).length;
      expect(figure(throughput, 'network.bytes')).toBe(sum(arrived.map(({ bytes }) => bytes)));
      expect(figure(throughput, 'network.rate')).toBe(
        (8e9 * sum(arrived.map(({ bytes }) => bytes))) / events.at(-1)!.time,
      );
      expect(figure(delivery, 'network.share')).toBe(arrived.length / (arrived.length + lost));
    });

    test('each link counts the packets that were lost on it', () => {
      const lostOn = events.flatMap(({ input }) =>
        input.kind === 'drop' && input.reason !== 'queue' ? [input.link] : [],
      );
      for (const { link, lost } of delays.links) expect(lost).toBe(lostOn.filter((each) => each === link).length);
    });

    test('each link has the delay of what was sent over it', () => {
      const { link, from, packets, queueing, transmission, propagation } = delays.links[0]!;
      const flights = events.flatMap(({ effects }) =>
        effects.flatMap((effect) =>
          effect.kind === 'send' && effect.flight?.link === link && effect.flight.from === from ? [effect.flight] : [],
        ),
      );
      expect(packets).toBe(flights.length);
      expect(queueing).toBe(sum(flights.map(({ queuedAt, transmitStart }) => transmitStart - queuedAt)) / packets);
      expect(transmission).toBe(
        sum(flights.map(({ transmitStart, transmitEnd }) => transmitEnd - transmitStart)) / packets,
      );
      expect(propagation).toBe(sum(flights.map(({ transmitEnd, arrive }) => arrive - transmitEnd)) / packets);
    });

    test('a mark is a packet at its time, from the first to the newest', () => {
      const marks = delivery.lanes.flatMap((lane) => (lane.kind === 'values' ? lane.marks : []));
      const packets = arrived.map((each) => [each.time, each.queueing + each.transmission + each.propagation]);
      const known = new Set(packets.map(String));
      expect(marks.filter((mark) => !known.has(String(mark)))).toEqual([]);
      expect([marks[0], marks.at(-1)]).toEqual([packets[0], packets.at(-1)]);
    });
  },
);

test('a wait at a paused node is no queueing on a link', () => {
  const scenario = builtinScenarios.find(({ id }) => id === 'balance-round-robin')!;
  const interventions = [at(SECOND / 10, { kind: 'pause', node: 'LB', for: SECOND })];
  const kernel = new Kernel({ scenario, seed: scenario.seed, registry, interventions });
  while (kernel.step(1.2 * SECOND));
  expect(chartsOf(kernel).delays.finding.args).toMatchObject({ form: 'propagation' });
});

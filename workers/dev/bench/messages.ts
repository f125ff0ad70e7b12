/**
 * TCP: segments simulated a second, and its throughput on a lossy link beside what a formula says. Then encodings, and
 * messages without TCP.
 */
import { applySettings } from '../../io/scenarios/settings.ts';
import { Kernel } from '../../core/kernel/kernel.ts';
import type { JsonObject } from '../../core/util/json.ts';
import { SECOND } from '../../core/model/time.ts';
import { registry } from '../../protocols/registry.ts';
import { socketScenario } from '../../protocols/messaging/scenarios/tcp/build.ts';
import { bareLoop } from './support/bare-loop.ts';
import { benchEncodings } from './encodings.ts';
import { benchMany } from './support/many.ts';
import { race } from './support/measure.ts';
import { goal, table, type Cell } from './support/table.ts';

const SEGMENTS = 20_000;
const ROUNDS = 7;
const LOSSES = [0, 0.001, 0.01];
/** Losses enough for their mean to be steady. */
const LOST = 1000;
/** Mathis, Semke, Mahdavi and Ott 1997: a window of √(3/2) / √loss segments each round trip. */
const MATHIS = Math.sqrt(3 / 2);
const ROUND_TRIP_S = 0.05;
const DEVIATION_MAX = 0.15;
const blank = { title: '', watch: '', try: '' };

/** A connection that sends without end, 25 ms each way; its acknowledgements are not lost. */
function stream(loss: number, config: JsonObject = {}, checked = false): Kernel {
  const scenario = socketScenario({
    id: 'message-bench',
    text: { en: blank, zh: blank },
    config: { bytes: 1_000_000_000_000, ...config },
    parameters: [],
    horizon: 1_000_000 * SECOND,
  });
  const [link] = scenario.topology.links;
  const lossy = { ...link!, directions: [{ ...link!.directions[0], loss }, link!.directions[1]] as const };
  const ready = applySettings({ ...scenario, topology: { ...scenario.topology, links: [lossy] } }, {}, registry);
  return new Kernel({ scenario: ready, seed: 1, registry, interventions: [], folds: checked ? 'all' : 'none' });
}

/** Runs until so many data segments have arrived. */
function deliver(kernel: Kernel, segments: number): void {
  for (let delivered = 0; delivered < segments;) {
    const event = kernel.step();
    if (!event) throw new Error('The connection stopped');
    if (event.node === 'S' && event.input.kind === 'receive') delivered++;
  }
}

function speed(): string {
  const rows = LOSSES.map((loss): Cell[] => {
    // A window of 200 segments, so that the event queue is equally deep.
    const kernel = stream(loss, { receiveBuffer: 200 * 1448 });
    const checked = stream(loss, { receiveBuffer: 200 * 1448 }, true);
    deliver(kernel, SEGMENTS);
    deliver(checked, SEGMENTS);
    const bare = bareLoop(kernel.world.eventQueue.size);
    const [bareTiming, timing, checkedTiming] = race(
      [
        { name: 'bare', units: SEGMENTS, run: () => bare(SEGMENTS) },
        { name: 'tcp', units: SEGMENTS, run: () => deliver(kernel, SEGMENTS) },
        { name: 'tcp with checks', units: SEGMENTS, run: () => deliver(checked, SEGMENTS) },
      ],
      ROUNDS,
    );
    return [`${loss * 100}%`, 1e9 / bareTiming!.unit, 1e9 / timing!.unit, 1 / timing!.ratio, 1e9 / checkedTiming!.unit];
  });
  return table(['loss', 'bare heap loop, events/s', 'data segments/s', 'ratio', 'with checks, data segments/s'], rows);
}

function throughput(): string {
  const rows = [0.0005, 0.001, 0.002, 0.005, 0.01].map((loss): Cell[] => {
    const kernel = stream(loss);
    const segments = LOST / loss;
    deliver(kernel, segments);
    const measured = (segments * ROUND_TRIP_S * SECOND) / kernel.world.time;
    const formula = MATHIS / Math.sqrt(loss);
    const deviation = measured / formula - 1;
    return [
      `${loss * 100}%`,
      measured,
      formula,
      `${deviation > 0 ? '+' : '−'}${Math.abs(Math.round(deviation * 100))}%`,
      goal(`within ${DEVIATION_MAX * 100}%`, Math.abs(deviation) <= DEVIATION_MAX),
    ];
  });
  return table(['loss', 'segments a round trip', 'by the formula of Mathis', 'deviation', 'goal'], rows);
}

export function benchMessages(): string {
  return [speed(), throughput(), benchEncodings(), benchMany()].join('\n\n');
}

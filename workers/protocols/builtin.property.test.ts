// What holds of every built-in scenario. Its beginning is run once as it is and once with faults, and the tests judge
// those two runs.
import { beforeAll, describe, expect, test } from 'vitest';
import { Kernel } from '../core/kernel/kernel.ts';
import type { TapeEvent } from '../core/model/event.ts';
import type { Scenario } from '../core/model/scenario.ts';
import { KeyframeStore } from '../core/tape/keyframes.ts';
import { Tape } from '../core/tape/tape.ts';
import type { Json } from '../core/util/json.ts';
import { frozen, notJson } from '../dev/testing/frozen.ts';
import { faultsDuring, testedScenarios } from '../dev/testing/scenarios.ts';
import { actions, eventsOf, eventsWithStates, finish, setupOf } from '../dev/testing/small.ts';
import { wrongPacketSizes } from '../io/packets/testing/sizes.ts';
import { BROKER_EVENTS, hasBroker, wrongMessageSizes } from './brokers/testing/sizes.ts';
import { registry } from './registry.ts';

const EVENTS = 1000;
/** Enough for each kind of packet to occur in most scenarios. */
const FRAMED_EVENTS = 500;
const frozenRegistry = frozen(registry);

/** The scenario's own first events, and the setup, events and kernel of its run with faults and frozen values. */
function runTwice(scenario: Scenario) {
  const plain = eventsWithStates(setupOf(scenario, registry), hasBroker(scenario) ? BROKER_EVENTS : EVENTS);
  const { nodes, links } = scenario.topology;
  const faults = faultsDuring(plain.slice(0, EVENTS), nodes[1]!.id, links[0]!.id);
  const setup = setupOf(scenario, registry, [...scenario.interventions, ...faults]);
  const kernel = new Kernel({ ...setup, registry: frozenRegistry });
  kernel.detail = { views: true, states: true };
  const disturbed = eventsOf(kernel, Infinity, EVENTS);
  return { plain, setup, disturbed, kernel, watched: figuresOf(kernel), firstFault: faults[0]!.at.time };
}

const textWithoutDetail = ({ view: _view, state: _state, ...event }: TapeEvent): string => JSON.stringify(event);

/** All that the page or a command reads from the folds, as text, so that no later step can change it. */
function figuresOf({ world, folds, worldView }: Kernel) {
  const report = folds.report(world)!;
  const figures = [report, folds.metricValues(world), folds.system(world, 'whole', report), world.violations];
  const charts = folds.chartReading(world, worldView);
  return { figures: JSON.stringify(figures), charts: JSON.stringify(charts) };
}

/** A step that changed a value of a fold in place would now throw. */
function freeze(value: Json | undefined): void {
  if (typeof value !== 'object' || value === null || Object.isFrozen(value)) return;
  for (const part of Object.values(Object.freeze(value))) freeze(part);
}

describe.each(testedScenarios.map((scenario) => [scenario.id, scenario] as const))('%s', (_id, scenario) => {
  let runs: ReturnType<typeof runTwice>;
  beforeAll(() => {
    runs = runTwice(scenario);
    // Vitest keeps this closure to the end of the file.
    return () => void (runs = undefined as never);
  });

  test('a packet, and a message of a broker, has as many bytes as the run says', () => {
    expect(wrongPacketSizes(scenario, runs.plain.slice(0, FRAMED_EVENTS))).toEqual([]);
    expect(wrongMessageSizes(scenario, runs.plain)).toEqual([]);
  });

  test('handlers change nothing that they were given', () => {
    expect(runs.kernel.halt).toBeNull();
  });

  test('every state and message is JSON', () => {
    const parts = runs.disturbed.flatMap(({ state, effects }) => [
      state ?? null,
      ...effects.flatMap((effect) => (effect.kind === 'send' ? [effect.message] : [])),
    ]);
    const seen = new Set<object>();
    expect(parts.map((part) => notJson(part, seen)).filter((found) => found !== null)).toEqual([]);
  });

  test('each view names a kind of node that its protocol declares, or none', () => {
    const unknown = runs.disturbed.flatMap(({ process, view }) =>
      view &&
      view.glyph !== 'plain' &&
      !registry.find(({ protocol }) => protocol.name === process)?.presenter.nodes?.[view.glyph]
        ? [`${process} ${view.glyph}`]
        : [],
    );
    expect(unknown).toEqual([]);
  });

  test('events and figures computed again from keyframes are the original ones', () => {
    const tape = Tape.start(runs.setup, new KeyframeStore(undefined, 256));
    for (let first = 0; first < runs.disturbed.length; first += 256) {
      const original = runs.disturbed.slice(first, first + 64);
      const kernel = finish(tape.replayFrom(first))!;
      freeze(kernel.world.folds.slice());
      expect(eventsOf(kernel, Infinity, original.length).map(textWithoutDetail)).toEqual(
        original.map(textWithoutDetail),
      );
    }
    const last = runs.disturbed.length;
    finish(tape.kernelAt(last + 1));
    expect(figuresOf(finish(tape.kernelAt(last))!)).toEqual(runs.watched);
  });

  test('a run that nobody watches has the same figures', () => {
    const kernel = new Kernel({ ...runs.setup, folds: 'metrics', isUnwatched: true });
    eventsOf(kernel, Infinity, EVENTS);
    expect(figuresOf(kernel).figures).toBe(runs.watched.figures);
  });

  test('a view that is not shown is not read, and takes nothing from the others', () => {
    const { world, folds, worldView } = runs.kernel;
    const all = folds.chartReading(world, worldView);
    const unread = { charts: [], chartLayers: [], tracks: [], activity: [], sums: [], messages: [], diagrams: [] };
    expect(folds.chartReading(world, worldView, world.time, undefined, [])).toEqual({ ...all, ...unread });
    for (const part of ['charts', 'tracks', 'activity', 'messages', 'diagrams'] as const) {
      expect(folds.chartReading(world, worldView, world.time, undefined, [part])[part]).toEqual(all[part]);
    }
  });

  test('charts and metrics can be read after all nodes were removed', () => {
    const time = runs.firstFault;
    const removals = scenario.topology.nodes.map(({ id }) => [time, { kind: 'remove-node', node: id }] as const);
    const kernel = new Kernel(setupOf(scenario, registry, actions(...removals)));
    eventsOf(kernel, time);
    expect(kernel.worldView.nodes).toEqual([]);
    expect(() => [
      kernel.folds.chartReading(kernel.world, kernel.worldView),
      kernel.folds.metricValues(kernel.world),
    ]).not.toThrow();
  });
});

/**
 * Each protocol on some nodes, and on ten times as many. Work that grows with the network shows as a higher cost of an
 * event, and the columns tell whether the handlers or the checks are the cause.
 */
import { Kernel } from '../../core/kernel/kernel.ts';
import type { Setup } from '../../core/kernel/world.ts';
import { run } from '../../cli/commands/shared/execution.ts';
import type { Scenario } from '../../core/model/scenario.ts';
import { registry } from '../../protocols/registry.ts';
import { sizedScenarios } from './support/sized-scenarios.ts';
import { goal, table, type Cell } from './support/table.ts';

const FACTOR = 10;
/** The usual size, where ten times as much is within the protocol's limit. */
const NODES_USUAL = 20;
/** A longer run is cut off, and a shorter one repeated. */
const EVENTS = 10_000;
const REPEATS_MAX = 10;

/** CPU time of an event (µs). */
function costOf(scenario: Scenario, folds: NonNullable<Setup['folds']>): number {
  let events = 0;
  let microseconds = 0;
  for (let repeat = 0; repeat < REPEATS_MAX && events < EVENTS; repeat++) {
    const kernel = new Kernel({ scenario, seed: scenario.seed, registry, interventions: [], folds });
    const start = process.cpuUsage();
    run(kernel, { until: scenario.horizon, events: EVENTS, atQuiescence: true }, { write() {}, fail() {} });
    const { user, system } = process.cpuUsage(start);
    microseconds += user + system;
    events += kernel.world.event;
  }
  return microseconds / events;
}

function row(name: string, small: Scenario, large: Scenario): Cell[] {
  // The first run compiles the protocol's code. The small size comes last, so that what is left of that hides no growth.
  costOf(small, 'all');
  const [largeWhole, largeAlone] = [costOf(large, 'all'), costOf(large, 'none')];
  const [smallWhole, smallAlone] = [costOf(small, 'all'), costOf(small, 'none')];
  const growth = largeWhole / smallWhole;
  return [
    name,
    `${small.topology.nodes.length}, ${large.topology.nodes.length}`,
    smallAlone,
    largeAlone,
    smallWhole,
    largeWhole,
    growth,
    goal(`at most ${FACTOR}`, growth <= FACTOR),
  ];
}

export function benchGrowth(): string {
  const rows = registry.map((entry): Cell[] => {
    const { name } = entry.protocol;
    const nodes = Math.min(NODES_USUAL, Math.ceil((entry.limit?.nodes ?? Infinity) / FACTOR));
    const [small] = sizedScenarios(entry, nodes);
    const [large] = sizedScenarios(entry, FACTOR * nodes);
    return small && large ? row(name, small, large) : [name, 'no scenario of any size'];
  });
  const costs = ['handlers, µs an event', 'at ten times', 'with checks and charts', 'at ten times'];
  return table(['protocol', 'nodes', ...costs, 'growth', 'goal'], rows);
}

/** Test helpers that build systems of parts and run them to the end. */
import { Kernel } from '../../../core/kernel/kernel.ts';
import type { NoteArgs } from '../../../core/model/event.ts';
import type { Intervention } from '../../../core/model/intervention.ts';
import type { Scenario } from '../../../core/model/scenario.ts';
import { MILLISECOND, SECOND } from '../../../core/model/time.ts';
import type { LinkDirection } from '../../../core/model/topology.ts';
import type { Json } from '../../../core/util/json.ts';
import { registry } from '../../registry.ts';
import { happens, scenarioOf } from '../../shared/scenarios/builder.ts';
import { link, nodesOf } from '../../shared/scenarios/topology.ts';
import { compose, type Transport } from '../parts/compose.ts';
import type { KindName } from '../parts/kinds.ts';
import type { Part } from '../parts/part.ts';

/** Parts as a short scenario has them, but with times in nanoseconds and arrows as lists. */
export type Written = { readonly [name: string]: { readonly is: KindName; readonly [key: string]: Json } };

export function partsOf(written: Written): readonly Part[] {
  return Object.entries(written).map(
    ([name, { is, calls = [], publishes = [], consumes = [], connects = [], ...settings }]) =>
      Object.assign({ name, is, settings }, { calls, publishes, consumes, connects } as object),
  );
}

export type Options = {
  readonly seconds?: number;
  readonly seed?: number;
  readonly links?: Partial<LinkDirection>;
  readonly events?: readonly (readonly [second: number, what: Intervention])[];
  readonly bugs?: readonly string[];
  /** Calls travel as datagrams over links without delay: a network of queues, and nothing else. */
  readonly ideal?: true;
  readonly transport?: Transport;
};

export function systemOf(
  written: Written,
  { seconds = 10, seed = 1, links, events = [], bugs = [], ideal, transport }: Options = {},
): Scenario {
  const system = compose(partsOf(written), ideal ? 'tcp' : transport);
  if ('problems' in system) throw new Error(JSON.stringify(system.problems));
  const direction = { latency: ideal ? 0 : MILLISECOND, ...(ideal && { bandwidth: 0 }), ...links };
  const text = { title: '', watch: '', try: '' };
  return scenarioOf({
    id: 'system-test',
    family: 'system',
    text: { en: text, zh: text },
    topology: {
      nodes: nodesOf(system.nodes.map(({ id }) => id)),
      links: system.pairs.map(([a, b]) => link(a, b, direction)),
    },
    processes: system.processes.filter(({ protocol }) => !ideal || protocol !== 'tcp'),
    workload: system.workload,
    interventions: events.map(([second, what], at) => happens(String(at), Math.round(second * SECOND), what)),
    horizon: seconds * SECOND,
    seed,
    bugs,
  });
}

export type Noted = NoteArgs & { readonly second: number };

/** @param keys the notes to keep */
export function runOf(scenario: Scenario, keys: readonly string[] = [], folds: 'all' | 'metrics' = 'metrics') {
  const kernel = new Kernel({ scenario, seed: scenario.seed, registry, interventions: scenario.interventions, folds });
  const kept = new Map(keys.map((key): [string, Noted[]] => [key, []]));
  const last = scenario.interventions.at(-1)?.at.time ?? 0;
  while (!kernel.settled || kernel.world.time <= last) {
    const event = kernel.step(scenario.horizon);
    if (!event) break;
    for (const effect of event.effects) {
      if (effect.kind === 'note') kept.get(effect.key)?.push({ ...effect.args, second: event.time / SECOND });
    }
  }
  if (kernel.halt) throw new Error(JSON.stringify(kernel.halt));
  const { world } = kernel;
  return {
    kernel,
    metrics: kernel.folds.metricValues(world),
    headline: kernel.folds.headline(world)!,
    parts: kernel.folds.system(world, 'whole', kernel.folds.report(world)!)!.parts,
    violations: [...new Set(world.violations.map(({ invariant }) => invariant))],
    notes: (key: string): readonly Noted[] => kept.get(key)!,
  };
}

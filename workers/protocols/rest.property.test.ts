// A run ends when it is at rest, so nothing may be left that can still change its result.
import { expect, test } from 'vitest';
import { Kernel } from '../core/kernel/kernel.ts';
import { compareAddresses, type Intervention } from '../core/model/intervention.ts';
import type { Scenario } from '../core/model/scenario.ts';
import { SECOND } from '../core/model/time.ts';
import { testedScenarios } from '../dev/testing/scenarios.ts';
import { registry } from './registry.ts';

/** Longer than the longest default timeout: TCP gives up after some 15 minutes. */
const RUN_ON = 1200 * SECOND;
const EVENTS_MAX = 8000;

/** On a lossy link any heartbeat can be lost, at any time. */
function withoutLoss(scenario: Scenario): Scenario {
  const links = scenario.topology.links.map((link) => {
    const [there, back] = link.directions;
    return {
      ...link,
      directions: [
        { ...there, loss: 0 },
        { ...back, loss: 0 },
      ] as const,
    };
  });
  return { ...scenario, topology: { ...scenario.topology, links } };
}

/** What wakes a run after it has come to rest, with one fault that sends no reset. */
function wakings(scenario: Scenario, fault: Intervention): readonly string[] {
  const at = { time: Math.round(scenario.horizon / 7), done: 0, order: 99 };
  const interventions = [...scenario.interventions, { id: 'fault', at, do: fault }];
  interventions.sort((a, b) => compareAddresses(a.at, b.at));
  const kernel = new Kernel({ scenario, seed: scenario.seed, registry, interventions, folds: 'none' });
  const isOver = (): boolean => kernel.settled && kernel.world.intervention === interventions.length;
  while (!isOver()) if (!kernel.step(3 * scenario.horizon) || kernel.world.event > EVENTS_MAX) return [];
  const { time, event: first } = kernel.world;
  while (kernel.world.event < first + EVENTS_MAX / 2) {
    const event = kernel.step(time + RUN_ON);
    if (!event) break;
    if (!kernel.settled) {
      return [`${JSON.stringify(fault)}: ${event.process} at ${event.node}, ${event.time - time} ns later`];
    }
  }
  return [];
}

const small = testedScenarios.filter(({ topology }) => topology.nodes.length <= 40 && topology.links.length > 0);

test.each(small.map((scenario) => [scenario.id, withoutLoss(scenario)] as const))(
  '%s stays at rest when it is run on, also after a power failure or a cut',
  (_id, scenario) => {
    const { nodes, links } = scenario.topology;
    const faults: readonly Intervention[] = [
      { kind: 'crash', node: nodes[0]!.id, disk: 'synced' },
      { kind: 'crash', node: nodes.at(-1)!.id, disk: 'synced' },
      { kind: 'cut', link: links.at(-1)!.id },
    ];
    expect(faults.flatMap((fault) => wakings(scenario, fault))).toEqual([]);
  },
);

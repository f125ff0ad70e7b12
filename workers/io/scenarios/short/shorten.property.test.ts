import { expect, test } from 'vitest';
import type { Scenario } from '../../../core/model/scenario.ts';
import { testedScenarios } from '../../../dev/testing/scenarios.ts';
import { registry } from '../../../protocols/registry.ts';
import { shortened } from './shorten.ts';
import { readShort, writeShort } from './yaml.ts';

/** What decides the events of a run, and its texts. */
function runOf({ text, seed, topology, processes, workload, interventions, bugs, ttl, horizon }: Scenario) {
  return { text, seed, topology, processes, workload, interventions, bugs, ttl, horizon };
}

test.each(testedScenarios.map((scenario) => [scenario.id, scenario] as const))(
  '%s in the short form is the same run',
  (_id, scenario) => {
    const text = writeShort(shortened(scenario, registry));
    expect(runOf(readShort(text, registry).scenario)).toEqual(runOf(scenario));
  },
);

import { compareAddresses } from '../../core/model/intervention.ts';
import type { JsonObject } from '../../core/util/json.ts';
import { registry } from '../../protocols/registry.ts';
import { runOf } from '../../protocols/systems/testing/system.ts';
import { applySettings } from '../scenarios/settings.ts';
import { readShort } from '../scenarios/short/yaml.ts';

/** Runs a system that is written in the short form. */
export function runYaml(text: string, keys: readonly string[] = [], set: JsonObject = {}) {
  const scenario = applySettings(readShort(text, registry).scenario, { set }, registry);
  const run = runOf(
    { ...scenario, interventions: scenario.interventions.toSorted((a, b) => compareAddresses(a.at, b.at)) },
    keys,
  );
  const { folds, world } = run.kernel;
  const report = folds.report(world)!;
  const { places, limit } = folds.system(world, 'whole', report)!;
  return {
    ...run,
    report,
    places,
    limit,
    conditions: folds.conditions(world),
    group: (name: string) => report.groups.find((group) => group.name === name)!,
    part: (name: string) => run.parts.find((part) => part.name === name)!,
  };
}

/** Runs a scenario file as a person writes it. */
import { parse } from 'yaml';
import { Kernel } from '../../core/kernel/kernel.ts';
import type { NoteArgs } from '../../core/model/event.ts';
import type { Scenario } from '../../core/model/scenario.ts';
import { MILLISECOND } from '../../core/model/time.ts';
import { expandShort } from '../../io/scenarios/short/expand.ts';
import { warningsOf } from '../../io/scenarios/warnings.ts';
import { writtenWarning } from '../../io/scenarios/written-warning.ts';
import { registry } from '../../protocols/registry.ts';

export const readYaml = (text: string): Scenario => expandShort(parse(text), registry).scenario;

export const warningsIn = (text: string) => warningsOf(readYaml(text), registry).map(writtenWarning);

/** `notes` lists the arguments of each note with a key, and its time as `ms`. */
export function runYaml(text: string) {
  const scenario = readYaml(text);
  const { seed, interventions, horizon } = scenario;
  const kernel = new Kernel({ scenario, seed, registry, interventions, folds: 'invariants' });
  const noted: (NoteArgs & { readonly note: string; readonly ms: number })[] = [];
  for (let event = kernel.step(horizon); event; event = kernel.step(horizon)) {
    for (const effect of event.effects) {
      if (effect.kind === 'note') noted.push({ ...effect.args, note: effect.key, ms: event.time / MILLISECOND });
    }
  }
  if (kernel.halt) throw new Error(JSON.stringify(kernel.halt));
  return {
    kernel,
    violations: kernel.world.violations,
    notes: (key: string) => noted.filter(({ note }) => note === key),
  };
}

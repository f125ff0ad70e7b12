import { simulated } from '../../io/captures/simulate/simulate.ts';
import { readScenario } from '../../io/scenarios/scenario.ts';
import { warningsOf } from '../../io/scenarios/warnings.ts';
import { findScenario } from '../system/input.ts';
import { jsonText } from '../system/terminal.ts';
import type { Terminal } from '../system/terminal.ts';
import { warn } from './warnings.ts';
import type { Catalog } from '../../protocols/catalog.ts';

/** A scenario is JSON in any case. */
export async function show(
  name: string,
  { simulate }: { readonly simulate?: true },
  terminal: Terminal,
  catalog: Catalog,
): Promise<number> {
  const found = await findScenario(name, catalog);
  const registry = simulate ? await catalog.registry() : found.registry;
  // As it would be read from a file: the keys in the order of the schema.
  const scenario = readScenario(simulate ? simulated(found.scenario, registry) : found.scenario, registry);
  warn(warningsOf(scenario, registry), terminal);
  await terminal.write(jsonText(scenario));
  return 0;
}

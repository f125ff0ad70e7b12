import { simulated } from '../../io/simulate/simulate.ts';
import { readScenario } from '../../io/scenarios/scenario.ts';
import { warningsOf } from '../../io/scenarios/warnings.ts';
import { findScenario } from '../system/input.ts';
import { jsonText } from '../system/terminal.ts';
import type { Terminal } from '../system/terminal.ts';
import { captureOptionsOf, type CaptureFlags } from './capture-options.ts';
import { warn } from './warnings.ts';
import type { Catalog } from '../../protocols/catalog.ts';
import { shortened } from '../../io/scenarios/short/shorten.ts';
import { writeShort } from '../../io/scenarios/short/yaml.ts';

export type ShowOptions = CaptureFlags & { readonly simulate?: true; readonly short?: true; readonly json?: true };

/** The full form is JSON in any case. */
export async function show(
  name: string,
  { simulate, short, json, ...flags }: ShowOptions,
  terminal: Terminal,
  catalog: Catalog,
): Promise<number> {
  const found = await findScenario(name, catalog, captureOptionsOf(flags));
  const registry = simulate || (short && !found.scenario.source) ? await catalog.registry() : found.registry;
  // As it would be read from a file: the keys in the order of the schema.
  const scenario = readScenario(simulate ? simulated(found.scenario, registry) : found.scenario, registry);
  warn(warningsOf(scenario, registry), terminal);
  const source = short && shortened(scenario, registry);
  await terminal.write(source && !json ? writeShort(source) : jsonText(source?.document ?? scenario));
  return 0;
}

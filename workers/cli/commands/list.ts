import { simulated } from '../../io/captures/simulate/simulate.ts';
import { bugsOf, readScenario } from '../../io/scenarios/scenario.ts';
import { warningsOf } from '../../io/scenarios/warnings.ts';
import { builtinScenarios, registry } from '../../protocols/registry.ts';
import { findScenario } from '../system/input.ts';
import { jsonText, table } from '../system/terminal.ts';
import type { Terminal } from '../system/terminal.ts';
import { warn } from './warnings.ts';

export async function list(options: { readonly json?: true }, terminal: Terminal): Promise<number> {
  const rows = builtinScenarios.map((scenario) => ({
    id: scenario.id,
    family: scenario.family,
    title: scenario.text.en.title,
    protocols: [...new Set(scenario.processes.map((spec) => spec.protocol))],
    bugs: bugsOf(scenario, registry),
  }));
  const text = options.json
    ? jsonText(rows)
    : table(
        ['id', 'title', 'protocols', 'bug switches'],
        rows.map((row) => [row.id, row.title, row.protocols.join(', '), row.bugs.join(', ')]),
      );
  await terminal.write(text);
  return 0;
}

/** A scenario is JSON in any case. */
export async function show(
  name: string,
  { simulate }: { readonly simulate?: true },
  terminal: Terminal,
): Promise<number> {
  const found = findScenario(name);
  // As it would be read from a file: the keys in the order of the schema.
  const scenario = readScenario(simulate ? simulated(found, registry) : found, registry);
  warn(warningsOf(scenario, registry), terminal);
  await terminal.write(jsonText(scenario));
  return 0;
}

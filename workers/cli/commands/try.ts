import { judgeSuggestion } from '../../analysis/lessons/suggestion.ts';
import type { Scenario } from '../../core/model/scenario.ts';
import { registryFor } from '../../io/scenarios/needs.ts';
import { warningsOf } from '../../io/scenarios/warnings.ts';
import type { Catalog } from '../../protocols/catalog.ts';
import { findScenario } from '../system/input.ts';
import { jsonText, table, type Terminal } from '../system/terminal.ts';
import { warn } from './warnings.ts';

/** A result that only a search finds is missed by a single run, so the output names the search. */
function searchHint(name: string, { suggestion }: Scenario): string {
  if (suggestion?.open !== 'explore' && suggestion?.open !== 'hunt') return '';
  const command = ['netsplit', suggestion.open, name, ...(suggestion.bugs ?? []).map((bug) => `--bug ${bug}`)];
  return `\nThis is one run. The suggestion goes on with a search, which "try" does not run: ${command.join(' ')}\n`;
}

/** Runs a scenario with its suggestion and without. @returns 1 where an expected result is missed */
export async function trySuggestion(
  name: string,
  options: { readonly json?: true },
  terminal: Terminal,
  catalog: Catalog,
): Promise<number> {
  const { scenario } = await findScenario(name, catalog, { terminal });
  // A setting may exchange the scenario's protocols for others.
  const registry = await registryFor(scenario, catalog);
  warn(warningsOf(scenario, registry), terminal);
  const work = judgeSuggestion({ scenario, registry });
  let step = work.next();
  while (!step.done) step = work.next();
  const results = step.value;
  const cell = ({ met, value }: (typeof results)[number]['without']): string => {
    const figure = typeof value === 'number' ? Number(value.toPrecision(6)) : value;
    return `${met ? 'met' : 'missed'}${figure === null ? '' : ` (${figure})`}`;
  };
  const rows = results.map((result) => [result.text, cell(result), cell(result.without)]);
  await terminal.write(
    options.json
      ? jsonText({ scenario: scenario.id, expectations: results })
      : table(['expected', 'with the suggestion', 'without'], rows) + searchHint(name, scenario),
  );
  return results.every(({ met }) => met) ? 0 : 1;
}

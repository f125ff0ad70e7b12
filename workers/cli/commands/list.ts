import { simulated } from '../../io/captures/simulate/simulate.ts';
import { bugsOf, readScenario } from '../../io/scenarios/scenario.ts';
import { searchOf } from '../../io/scenarios/search.ts';
import { warningsOf } from '../../io/scenarios/warnings.ts';
import { findScenario } from '../system/input.ts';
import { jsonText, table } from '../system/terminal.ts';
import type { Terminal } from '../system/terminal.ts';
import { warn } from './warnings.ts';
import type { Catalog } from '../../protocols/catalog.ts';

/** Columns of a terminal whose width is unknown. */
const COLUMNS_USUAL = 80;
/** From this width on, the table names the protocols too. */
const COLUMNS_WIDE = 120;
const GAP = 2;

export type ListOptions = { readonly json?: true; readonly search?: string };

/** The table fits the terminal: titles are cut where they must be, and only the JSON has the bug switches. */
export async function list(options: ListOptions, terminal: Terminal, catalog: Catalog): Promise<number> {
  const registry = await catalog.registry();
  const { search } = options;
  const scenarios =
    search === undefined ? await catalog.scenarios() : searchOf(await catalog.families())(search).scenarios;
  const rows = scenarios.map((scenario) => ({
    id: scenario.id,
    family: scenario.family,
    title: scenario.text.en.title,
    protocols: [...new Set(scenario.processes.map((spec) => spec.protocol))],
    bugs: bugsOf(scenario, registry),
  }));
  await terminal.write(options.json ? jsonText(rows) : fittedTable(rows, terminal.columns ?? COLUMNS_USUAL));
  return 0;
}

type Row = { readonly id: string; readonly title: string; readonly protocols: readonly string[] };

function fittedTable(rows: readonly Row[], columns: number): string {
  const count = columns >= COLUMNS_WIDE ? 3 : 2;
  const cells = rows.map(({ id, title, protocols }) => [id, title, protocols.join(', ')].slice(0, count));
  const widthOf = (column: number): number => Math.max(0, ...cells.map((row) => row[column]!.length)) + GAP;
  const room = Math.max(10, columns - widthOf(0) - (count === 3 ? widthOf(2) : 0));
  const cut = (title: string): string => (title.length > room ? `${title.slice(0, room - 1)}…` : title);
  return table(
    ['id', 'title', 'protocols'].slice(0, count),
    cells.map((row) => row.with(1, cut(row[1]!))),
  );
}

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

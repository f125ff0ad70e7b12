import { existsSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { jsonText, table } from '../system/terminal.ts';
import type { Catalog } from '../../protocols/catalog.ts';
import type { Context } from './shared/context.ts';

/** Columns of a terminal whose width is unknown. */
const COLUMNS_USUAL = 80;
/** The minimum terminal width at which the table also lists the protocols. */
const COLUMNS_WIDE = 120;
const GAP = 2;

export type ListOptions = { readonly json?: true; readonly search?: string };

type Row = {
  readonly id: string;
  readonly family: string;
  readonly title: string;
  readonly protocols: readonly string[];
  readonly bugs: readonly unknown[];
};

/** The output of `list --json`, which the build leaves beside the bundle: computing it loads every family. */
const PREBUILT = path.join(import.meta.dirname, 'netsplit.list.json');

/** The table fits the terminal: titles are cut where they must be, and only the JSON has the bug switches. */
export async function list({ terminal, catalog }: Context, { json, search }: ListOptions): Promise<number> {
  const isPrebuilt = search === undefined && existsSync(PREBUILT);
  const rows = isPrebuilt ? (JSON.parse(readFileSync(PREBUILT, 'utf8')) as Row[]) : await rowsOf(catalog, search);
  await terminal.write(json ? jsonText(rows) : fittedTable(rows, terminal.columns ?? COLUMNS_USUAL));
  return 0;
}

async function rowsOf(catalog: Catalog, search: string | undefined): Promise<readonly Row[]> {
  const { listBugs } = await import('../../io/scenarios/settings.ts');
  const { searchOf } = await import('../../io/scenarios/search.ts');
  const registry = await catalog.registry();
  const scenarios =
    search === undefined ? await catalog.scenarios() : searchOf(await catalog.families())(search).scenarios;
  return scenarios.map((scenario) => ({
    id: scenario.id,
    family: scenario.family,
    title: scenario.text.en.title,
    protocols: [...new Set(scenario.processes.map((spec) => spec.protocol))],
    bugs: listBugs(scenario, registry),
  }));
}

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

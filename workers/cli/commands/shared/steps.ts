/** `--steps` and `--format`, for `run` and `routes`. */
import {
  cellText,
  STEP_EVENTS_MAX,
  STEP_ROWS_MAX,
  tableTexts,
  type StepTable,
  type StepTables,
} from '../../../core/model/presentation/steps.ts';
import type { Violation } from '../../../core/model/invariant.ts';
import { tableFormats } from '../../../core/util/table-text.ts';
import type { WrittenWarning } from '../../../io/scenarios/written-warning.ts';
import { shown } from '../../../io/text/input-error.ts';
import { CommandError, jsonText, table, type Terminal } from '../../system/terminal.ts';

export type StepsOptions = { readonly steps?: true; readonly format?: string; readonly json?: true };

export function checkFormat({ steps, format, json }: StepsOptions): void {
  if (format === undefined) return;
  if (!steps || json) throw new CommandError('--format goes with --steps, and not with --json', {});
  if (!Object.hasOwn(tableFormats, format)) {
    throw new CommandError('--format is {text}; markdown, csv or latex is expected', { text: shown(format) });
  }
}

/** @param isUnfinished the run has reached its horizon before it came to rest */
export function stepsWarnings({ tables, isCut }: StepTables, isUnfinished = false): WrittenWarning[] {
  if (tables.length === 0) return [{ code: 'no-steps', text: 'Nothing happened that the tables of steps show.' }];
  const text = `The tables end early: they cover the first ${STEP_EVENTS_MAX} events, in at most ${STEP_ROWS_MAX} rows each.`;
  if (isCut) return [{ code: 'steps-cut', text }];
  return isUnfinished
    ? [{ code: 'steps-cut', text: 'The tables end early: the run was not over yet, and --until extends it.' }]
    : [];
}

function stepsJson({ tables }: StepTables) {
  return tables.map((steps) => {
    const [columns, ...rows] = tableTexts(steps, 'en');
    return { title: cellText(steps.title, 'en'), columns, rows };
  });
}

/** Tables get titles only if there are several. */
function stepsText({ tables }: StepTables, { format }: StepsOptions): string {
  const style = format === undefined ? undefined : tableFormats[format as keyof typeof tableFormats];
  const written = (steps: StepTable): string => {
    const rows = tableTexts(steps, 'en');
    const body = style ? style.write(rows) : table(rows[0]!, rows.slice(1));
    const title = cellText(steps.title, 'en');
    return tables.length === 1 ? body : (style?.heading(title) ?? table([title], [])) + body;
  };
  return tables.map(written).join('\n');
}

/**
 * Prints the tables. No summary follows them, so the first violation is named on standard error.
 * @param document the fields that `--json` prints beside the tables
 */
export async function writeSteps(
  steps: StepTables,
  document: object,
  [first]: readonly Violation[],
  options: StepsOptions,
  terminal: Terminal,
): Promise<void> {
  await terminal.write(options.json ? jsonText({ ...document, tables: stepsJson(steps) }) : stepsText(steps, options));
  if (first) terminal.fail(`netsplit: the invariant ${first.invariant} was violated at event ${first.event}`);
}

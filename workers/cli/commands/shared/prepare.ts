import { decodeText } from '../../../io/text/encoding.ts';
import { parseJson } from '../../../io/text/json-text.ts';
import { shown } from '../../../io/text/input-error.ts';
import { applySettings, checkParameterNames, isFromFile } from '../../../io/scenarios/settings.ts';
import { readSetting } from '../../../io/scenarios/read-setting.ts';
import { withExpectations } from '../../../io/scenarios/expectations.ts';
import { readTrace, traceWarnings } from '../../../io/scenarios/trace.ts';
import type { Json } from '../../../core/util/json.ts';
import { readFile, wholeNumber, findScenario } from '../../system/input.ts';
import { CommandError, type Terminal } from '../../system/terminal.ts';
import { noEffect } from '../../unused-options.ts';
import { isDrawn } from '../../../core/model/part-positions.ts';
import type { Warning } from '../../../io/scenarios/warnings.ts';
import { declaring } from '../../../io/scenarios/short/source.ts';
import { readInterventions } from '../../../io/scenarios/added-interventions.ts';
import type { Context } from './context.ts';
import type { Runnable } from '../../../analysis/runs/run.ts';

/** The options that change a scenario before it runs. */
export type ScenarioOptions = {
  readonly simulate?: true;
  readonly seed?: string;
  readonly set?: readonly string[];
  readonly bug?: readonly string[];
  readonly expect?: readonly string[];
};

/** Parses `NAME=VALUE` by NAME's declared type; `NAME=@FILE` reads a file, whose ignored parts go to `warnings`. */
export function settingsOf(
  { scenario, registry }: Runnable,
  texts: readonly string[],
  warnings: Warning[],
): { readonly [name: string]: Json } {
  return Object.fromEntries(
    texts.map((text) => {
      const equals = text.indexOf('=');
      if (equals <= 0) throw new CommandError('--set is {text}; NAME=VALUE is expected', { text: shown(text) });
      const name = text.slice(0, equals);
      const value = text.slice(equals + 1);
      checkParameterNames(scenario, [name], registry);
      const declared = declaring(scenario, [name], registry);
      if (value.startsWith('@') && isFromFile(declared, name)) {
        return readFile(value.slice(1), (_file, bytes) => {
          const table = decodeText(bytes);
          warnings.push(...traceWarnings(table));
          return [name, readTrace(table)] as const;
        });
      }
      const typed = readSetting(declared, name, value);
      return [name, typeof typed === 'string' && isFromFile(declared, name) ? readTrace(typed) : typed] as const;
    }),
  );
}

/** Reads the file of `--with`. */
export function addedInterventions(file: string | undefined, { scenario, registry }: Runnable) {
  if (file === undefined) return [];
  return readFile(file, (_, bytes) => readInterventions(parseJson(decodeText(bytes)), scenario, registry));
}

const hasItems = (value: Json | undefined): boolean => Array.isArray(value) && value.length > 0;

/**
 * The scenario with the options applied.
 * @throws CommandError or InputError for an invalid option
 */
export function prepared(
  loaded: Runnable,
  options: ScenarioOptions,
): Runnable & { readonly warnings: readonly Warning[] } {
  const { scenario, registry } = loaded;
  const warnings: Warning[] = [];
  const set = settingsOf(loaded, options.set ?? [], warnings);
  const seed = options.seed === undefined ? scenario.seed : wholeNumber('--seed', options.seed);
  const bugs = options.bug ?? [];
  // Applying settings checks the whole scenario again, which takes long for the packets of a capture.
  const isChanged = Object.keys(set).length + bugs.length > 0;
  const changed = isChanged ? applySettings(scenario, { seed, set, bugs }, registry) : { ...scenario, seed };
  for (const { name, type, default: now } of changed.parameters) {
    const isReplaced = type === 'trace' && hasItems(set[name]) && !hasItems(now);
    if (isReplaced) warnings.push({ key: 'warning.trace-replaced', args: { name } });
  }
  return { scenario: withExpectations(changed, options.expect ?? [], registry), registry, warnings };
}

export function warnOfUnusedSimulate({ simulate }: ScenarioOptions, { scenario }: Runnable, terminal: Terminal): void {
  if (!simulate || isDrawn(scenario.source?.document)) return;
  terminal.fail(
    `netsplit: ${noEffect('--simulate', 'here: it is for drawings, and with `show` for recorded traffic')}`,
  );
}

export async function loadScenario(name: string, options: ScenarioOptions, { catalog, terminal }: Context) {
  const found = await findScenario(name, catalog, { terminal, simulate: options.simulate });
  warnOfUnusedSimulate(options, found, terminal);
  return found;
}

/** A scenario by its id or from a file, with the options applied. */
export async function loadPrepared(name: string, options: ScenarioOptions, context: Context) {
  return prepared(await loadScenario(name, options, context), options);
}

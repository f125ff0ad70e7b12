import { decodeText } from '../../io/text/decode.ts';
import { shown } from '../../io/text/input-error.ts';
import { applySettings, checkParameterNames, isFromFile, readSetting } from '../../io/scenarios/settings.ts';
import { readTrace } from '../../io/scenarios/trace.ts';
import type { Json } from '../../core/util/json.ts';
import type { Scenario } from '../../core/model/scenario.ts';
import { registry } from '../../protocols/registry.ts';
import { readFile, wholeNumber } from '../system/input.ts';
import { CommandError } from '../system/terminal.ts';

/** `NAME=VALUE` as typed; the scenario says what type VALUE has. `NAME=@FILE` reads what may come from a file. */
function settingsOf(scenario: Scenario, texts: readonly string[]): { readonly [name: string]: Json } {
  return Object.fromEntries(
    texts.map((text) => {
      const equals = text.indexOf('=');
      if (equals <= 0) throw new CommandError('--set is {text}; NAME=VALUE is expected', { text: shown(text) });
      const name = text.slice(0, equals);
      const value = text.slice(equals + 1);
      checkParameterNames(scenario, [name], registry);
      if (value.startsWith('@') && isFromFile(scenario, name)) {
        return [name, readFile(value.slice(1), (_file, bytes) => readTrace(decodeText(bytes)))] as const;
      }
      return [name, readSetting(scenario, name, value)] as const;
    }),
  );
}

/** The scenario with the settings of `--set`. */
export function withSettings(scenario: Scenario, texts: readonly string[]): Scenario {
  return texts.length === 0
    ? scenario
    : applySettings(scenario, { seed: scenario.seed, set: settingsOf(scenario, texts), bugs: [] }, registry);
}

/**
 * The scenario with what the options lay over it.
 * @throws CommandError or InputError for what does not fit
 */
export function prepared(
  scenario: Scenario,
  options: { readonly seed?: string; readonly set?: readonly string[]; readonly bug?: readonly string[] },
): Scenario {
  const set = settingsOf(scenario, options.set ?? []);
  const seed = options.seed === undefined ? scenario.seed : wholeNumber('--seed', options.seed);
  return applySettings(scenario, { seed, set, bugs: options.bug ?? [] }, registry);
}

import type { Json } from '../../../workers/core/util/json.ts';
import type { Parameter } from '../../../workers/core/model/scenario.ts';
import { validateValue, formatMisfitArgs } from '../../../workers/core/model/setting.ts';
import type { Sentence } from '../../run/interventions/sentences.ts';
import { formatDuration } from '../../base/i18n/format.ts';
import { parseFieldValue, showValue } from '../../run/settings/values.ts';
import { runtimeKey } from '../../base/i18n/keys.ts';

/** The parameter for one value of its list. */
export function itemParameter({ list: _list, counts: _counts, ...rest }: Parameter): Parameter {
  return rest;
}

/** A value as it stands in its field: what is shown can be typed back. */
export function showSetting(parameter: Parameter, value: Json): string {
  if (Array.isArray(value)) return value.map((item: Json) => showSetting(parameter, item)).join(', ');
  return parameter.type === 'duration' && typeof value === 'number'
    ? formatDuration(value)
    : showValue(parameter, value);
}

/**
 * Why a value does not fit, said with the name that stands beside its field; null where it does.
 * @param name how the setting is called
 */
export function misfit(parameter: Parameter, value: Json, name: string): Sentence | null {
  const wrong = validateValue(parameter, value, name, null);
  if (!wrong) return null;
  // What is no value of the type stands in the field as it was typed, without quotes.
  const typed = Array.isArray(value) ? (value as readonly Json[]).find((item) => typeof item === 'string') : value;
  return {
    key: runtimeKey(wrong.key),
    args: { ...formatMisfitArgs(wrong, formatDuration), name, ...(typeof typed === 'string' && { found: typed }) },
  };
}

/** Reads what was typed for a setting. @returns the value, or what is wrong with it */
export function readSetting(
  parameter: Parameter,
  typed: string,
  name: string,
): { readonly value: Json } | { readonly wrong: Sentence } {
  const value = parseFieldValue(parameter, typed);
  const wrong = misfit(parameter, value, name);
  return wrong ? { wrong } : { value };
}

import type { Json } from '../../../workers/core/util/json.ts';
import type { Parameter } from '../../../workers/core/model/scenario.ts';
import { validateValue, formatMisfitArgs, type Range } from '../../../workers/core/model/setting.ts';
import type { Sentence } from '../../run/interventions/sentences.ts';
import { formatDuration } from '../../base/i18n/format.ts';
import { parseFieldValue, showValue } from '../../run/settings/values.ts';
import { runtimeKey } from '../../base/i18n/keys.ts';

/** The parameter that describes a single item of a list parameter. */
export function itemParameter({ list: _list, counts: _counts, ...rest }: Parameter): Parameter {
  return rest;
}

/** Formats a value for its input field, so that `readSetting` can parse the text again. */
export function showSetting(range: Range, value: Json): string {
  if (Array.isArray(value)) return value.map((item: Json) => showSetting(range, item)).join(', ');
  return range.type === 'duration' && typeof value === 'number' ? formatDuration(value) : showValue(range, value);
}

/**
 * Why a value is invalid, naming the setting by its label; null if it is valid.
 * @param name the setting's label
 */
export function misfit(range: Range, value: Json, name: string): Sentence | null {
  const wrong = validateValue(range, value, name, null);
  if (!wrong) return null;
  // A value of the wrong type is quoted as it was typed, without added quotes.
  const typed = Array.isArray(value) ? (value as readonly Json[]).find((item) => typeof item === 'string') : value;
  return {
    key: runtimeKey(wrong.key),
    args: { ...formatMisfitArgs(wrong, formatDuration), name, ...(typeof typed === 'string' && { found: typed }) },
  };
}

/** Parses the text typed for a setting. @returns the value, or the error */
export function readSetting(
  range: Range,
  typed: string,
  name: string,
): { readonly value: Json } | { readonly wrong: Sentence } {
  const value = parseFieldValue(range, typed);
  const wrong = misfit(range, value, name);
  return wrong ? { wrong } : { value };
}

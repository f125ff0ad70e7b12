import type { Parameter, Scenario } from '../../core/model/scenario.ts';
import { parseDuration } from '../../core/model/time.ts';
import type { Json } from '../../core/util/json.ts';
import { InputError } from '../text/input-error.ts';
import { findParameter } from './settings.ts';
import { readBareNumber } from '../../core/model/quantity.ts';
import { readSettingNumber, splitList } from '../../core/model/units.ts';

/** Parses one typed value; anything but a number or a boolean stays text, and is rejected by its type. */
function readOne(parameter: Parameter, text: string): Json {
  if (parameter.type === 'integer' || parameter.type === 'number') return readSettingNumber(parameter, text) ?? text;
  if ((parameter.type === 'boolean' || parameter.orBoolean) && ['true', 'false'].includes(text)) return text === 'true';
  return parameter.type === 'duration' ? (parseDuration(text, Infinity) ?? text) : text;
}

/**
 * A value as it is typed after `NAME=`; a comma makes a list.
 * @throws InputError for a name that the scenario does not declare
 */
export function readSetting(scenario: Scenario, name: string, text: string): Json {
  const parameter = findParameter(scenario, name);
  if (parameter.list && text.trim() === '') return [];
  const items = parameter.list ? splitList(parameter, text) : [text.trim()];
  const bare = items.find((item) => (readBareNumber(item) ?? 0) > 0);
  if (scenario.source && parameter.type === 'duration' && bare !== undefined) {
    throw new InputError('short.no-unit', { path: name, found: bare });
  }
  const values = items.map((item) => readOne(parameter, item));
  return parameter.list ? values : values[0]!;
}

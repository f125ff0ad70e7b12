import type { Json } from '../../core/util/json.ts';
import type { Parameter } from '../../core/model/scenario.ts';
import { validateValue, formatMisfitArgs, type Misfit, type Nodes } from '../../core/model/setting.ts';
import { writeDuration } from '../../core/model/time.ts';
import { InputError } from '../text/input-error.ts';
import { nearest } from '../text/nearest.ts';

/** The variants of these errors that suggest the nearest name. */
const withNearest = {
  'settings.node': 'settings.node-nearest',
  'value.one-of': 'value.one-of-nearest',
  'value.unknown-key': 'value.unknown-key-nearest',
} as const;

export function refusal(misfit: Misfit): InputError {
  const { key, slip } = misfit;
  const args = formatMisfitArgs(misfit, writeDuration);
  const meant = slip ? nearest(slip.word, slip.known) : null;
  return meant === null || !(key in withNearest)
    ? new InputError(key, args)
    : new InputError(withNearest[key as keyof typeof withNearest], { ...args, nearest: meant });
}

/** @throws InputError when the value is not of the parameter's type or range; `path` names it */
export function checkParameterValue(parameter: Parameter, value: Json, nodes: Nodes, path: string): void {
  // A protocol may leave a value open until somebody chooses one.
  if (value === null && parameter.default === null) return;
  const given = parameter.list && !Array.isArray(value) ? [value] : value;
  // The list gives one node per value, so it must not be empty.
  const wrong = validateValue(parameter.counts ? { ...parameter, filled: true } : parameter, given, path, nodes);
  if (wrong) throw refusal(wrong);
}

/** Converts the values of settings between form fields and the short form. */
import type { Range, Shape } from '../../../../workers/core/model/setting.ts';
import { quantityOf, readSettingNumber, writeQuantity } from '../../../../workers/core/model/units.ts';
import { isObject, objectIn, type Json } from '../../../../workers/core/util/json.ts';
import { listOf } from './document.ts';
import { readQuantity, splitUnit, readBareNumber } from '../../../../workers/core/model/quantity.ts';

export const isRange = (shape: Shape): shape is Range => !['object', 'variant', 'json'].includes(shape.type);

/** The value that is given, or else the default, with its unit. */
export function shownValue(shape: Shape & { readonly default?: Json }, key: string, given: Json | undefined): string {
  const quantity = isRange(shape) ? quantityOf(shape, key) : null;
  const shown = (item: Json): string => {
    // A time that may be written as a switch, such as `failover: true`.
    if (typeof item === 'boolean' && shape.type === 'duration') return shownValue(shape, key, item ? undefined : 0);
    if (typeof item === 'number') return String(quantity ? writeQuantity(item, quantity) : item);
    return typeof item === 'string' ? item : JSON.stringify(item);
  };
  return listOf(given ?? shape.default)
    .map(shown)
    .join(', ');
}

/** A log is a list, or one line with semicolons. */
export const countRequests = (log: Json | undefined): number =>
  (typeof log === 'string' ? log.split(';') : listOf(log)).length;

/** A short summary of a value: a curve's range, or the first entry of percentiles or a histogram. */
export function summariseValue(
  shape: Shape & { readonly default?: Json },
  key: string,
  given: Json | undefined,
): string {
  if (isObject(given)) {
    const [name = '', inner] = Object.entries(given)[0] ?? [];
    return isObject(inner) ? `≤ ${Object.keys(inner).at(-1)}` : `${name} ${shownValue(shape, key, inner)}`;
  }
  if (key !== 'rate' || !Array.isArray(given)) {
    return shape.type === 'trace' ? String(countRequests(given)) : shownValue(shape, key, given);
  }
  const rates = listOf(given).map(
    (point) => readQuantity(shownValue(shape, key, objectIn(point)['rate']), 'rate') ?? 0,
  );
  return `${Math.min(...rates)}–${Math.max(...rates)}/s`;
}

/**
 * Parses one typed value into its short form and its full form. A bare number takes the unit that the field showed:
 * `20` in place of `10ms` is 20 ms.
 */
export function typedValue(range: Range, key: string, typed: string, shown: string): readonly [Json, Json] {
  if (range.type === 'text' || range.type === 'node') return [typed, typed];
  if (range.type === 'boolean') return [typed === 'true', typed === 'true'];
  const quantity = quantityOf(range, key);
  const [digits, typedUnit] = splitUnit(typed);
  const usual = quantity === 'duration' ? 'ms' : quantity === 'share' ? '%' : '';
  const shownUnit = /^0s?$/.test(shown) || shown === '' ? usual : (/[^\d.]*$/.exec(shown)?.[0] ?? '');
  const unit = typedUnit || (quantity === null ? '' : shownUnit);
  const value = readSettingNumber({ ...range, name: key }, `${digits} ${unit}`);
  if (value === null) return [typed, typed];
  // In the text, a comma would end the value between braces.
  return [unit === '' ? value : `${readBareNumber(digits, true)}${unit}`, value];
}

/** Parses handwritten values by the settings' declarations: with units, and with a single item for a list. */
import {
  defaultsOf,
  validateValue,
  validateSetting,
  validateDependentBounds,
  type Nodes,
  type Fields,
  type Misfit,
  type Range,
  type Settings,
  type Shape,
} from '../../../core/model/setting.ts';
import { isNumeric, quantityOf, readSettingNumber, writeQuantity, type TypedRange } from '../../../core/model/units.ts';
import { isObject, type Json, type JsonObject } from '../../../core/util/json.ts';
import { ShortError } from '../../text/short-error.ts';
import { shown, InputError } from '../../text/input-error.ts';
import { refusal } from '../parameter.ts';
import type { Names } from './nodes.ts';
import { isList, itemsOf, mapValues, type Path, type Reader } from './reader.ts';
import { hasAmbiguousComma, readBareNumber } from '../../../core/model/quantity.ts';

/** The key that decides which units a value takes: for an item of a list, the list's. */
const keyOf = (path: Path): string => path.findLast((step) => typeof step === 'string') ?? '';

/** For these limits, `unlimited` stands for the highest value. */
export const mayBeUnlimited = ({ maximum }: Range, key: string): boolean =>
  maximum !== undefined && ['workers', 'connections', 'pool', 'partitions'].includes(key.split('/')[0]!);

/** In the full form a bare number is nanoseconds, which nobody means by `work: 10`. */
function refuseBareNumber(duration: Json, name: string): void {
  const bare = typeof duration === 'string' ? readBareNumber(duration) : duration;
  if (typeof bare === 'number' && bare > 0) throw new ShortError('short.no-unit', { path: name, found: bare });
}

function plainOne(range: TypedRange, value: Json, path: Path, name: string): Json {
  if (range.type === 'text' || range.type === 'node') {
    return typeof value === 'number' || typeof value === 'boolean' ? String(value) : value;
  }
  if (value === 'unlimited' && mayBeUnlimited(range, keyOf(path))) return range.maximum!;
  const { name: key = keyOf(path) } = range;
  const quantity = quantityOf(range, key);
  if (quantity === 'duration') refuseBareNumber(value, name);
  if (!isNumeric(range) || typeof value !== 'string') return value;
  // Without brackets, `3,1` may be one number or two.
  if (range.list && typeof path.at(-1) === 'string' && /\d[,，]\d/.test(value)) {
    throw new InputError('settings.comma', { name, found: shown(value) });
  }
  const number = readSettingNumber({ ...range, name: key }, value);
  // The validation that follows says what is wrong with the others.
  if (number !== null || quantity === null || hasAmbiguousComma(value)) return number ?? value;
  throw new ShortError(`short.${quantity}`, { path: name, found: shown(value) });
}

function fieldsOf(shape: Shape, value: JsonObject): Fields {
  if (shape.type === 'object') return shape.fields;
  const which = shape.type === 'variant' ? value[shape.by] : undefined;
  return shape.type === 'variant' && typeof which === 'string' && Object.hasOwn(shape.of, which)
    ? shape.of[which]!
    : {};
}

/** An object with each declared field converted. */
function mapFields(shape: Shape, value: Json, convert: (field: Shape, item: Json, key: string) => Json): Json {
  if (!isObject(value)) return value;
  const fields = fieldsOf(shape, value);
  return mapValues(value, (item, key) => (Object.hasOwn(fields, key) ? convert(fields[key]!, item, key) : item));
}

/** Converts a value to the full form. It is validated afterwards. */
function plain(reader: Reader, shape: Shape, value: Json, path: Path, names: Names | null): Json {
  if (shape.type === 'json' || shape.type === 'trace' || value === null) return value;
  const one = (item: Json, at: Path): Json =>
    shape.type === 'object' || shape.type === 'variant'
      ? mapFields(shape, item, (field, inner, key) => plain(reader, field, inner, [...at, key], names))
      : (reader.attempt(at, (name) => plainOne(shape, item, at, name)) ?? null);
  if (!shape.list) return one(value, path);
  if (shape.type === 'node' && names) return names.list(value, path);
  return itemsOf(value, path).map(([item, at]) => one(item, at));
}

function readChecked<Of extends Shape>(
  reader: Reader,
  shape: Of,
  written: Json,
  path: Path,
  names: Names | null,
  validate: (shape: Of, value: Json, name: string, nodes: Nodes) => Misfit | null,
): Json | undefined {
  const errors = reader.findings.length;
  const value = plain(reader, shape, written, path, names);
  if (reader.findings.length > errors) return undefined;
  return reader.attempt(path, (name) => {
    const wrong = validate(shape, value, name, names?.ids ?? null);
    if (wrong) throw refusal(wrong);
    return value;
  });
}

/** @returns undefined after an error */
export function readValue(
  reader: Reader,
  shape: Shape,
  value: Json,
  path: Path,
  names: Names | null,
): Json | undefined {
  return readChecked(reader, shape, value, path, names, validateValue);
}

/** @returns undefined where the value is left out, and after an error */
export function readNumber(reader: Reader, range: Range, value: Json | undefined, path: Path): number | undefined {
  const number = value === undefined ? undefined : readValue(reader, range, value, path, null);
  return typeof number === 'number' ? number : undefined;
}

/**
 * The settings that an object gives, without those that are wrong.
 * @param others further keys that the object may have
 */
export function readSettings(
  reader: Reader,
  settings: Settings,
  given: Json | undefined,
  path: Path,
  names: Names | null,
  others: readonly string[] = [],
): JsonObject {
  const fields = reader.fields(given, path, [...Object.keys(settings), ...others]);
  const entries = Object.entries(fields).flatMap(([key, written]) => {
    if (others.includes(key)) return [];
    const setting = settings[key]!;
    const value = readChecked(reader, setting, written, [...path, key], names, validateSetting);
    if ('orBoolean' in setting && typeof value === 'boolean') return [[key, value ? setting.default : 0] as const];
    return value === undefined ? [] : [[key, value] as const];
  });
  return Object.fromEntries(entries);
}

/** Reports the settings that conflict with others. */
export function checkBounds(reader: Reader, settings: Settings, config: JsonObject, path: Path): void {
  const whole = { ...defaultsOf(settings, config), ...config };
  for (const [key, setting] of Object.entries(settings)) {
    reader.attempt([...path, key], (name) => {
      const misfit = validateDependentBounds(setting, whole, key, name);
      if (misfit) throw refusal(misfit);
    });
  }
}

/** Converts a value of the full form to its handwritten form. */
export function writtenValue(shape: Shape, value: Json, key: string): Json {
  if (shape.type === 'json' || shape.type === 'trace') return value;
  if (isList(value)) return value.map((item) => writtenValue(shape, item, key));
  if (shape.type === 'object' || shape.type === 'variant') return mapFields(shape, value, writtenValue);
  const quantity = quantityOf(shape, key);
  return quantity !== null && typeof value === 'number' ? writeQuantity(value, quantity) : value;
}

export function writtenSettings(settings: Settings, config: JsonObject): JsonObject {
  return mapValues(config, (value, key) => (settings[key] ? writtenValue(settings[key], value, key) : value));
}

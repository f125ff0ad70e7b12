/** The setting and the value that a typed key of a part stands for. */
import type { Setting } from '../../../../core/model/setting.ts';
import { quantityOf } from '../../../../core/model/units.ts';
import { isObject, objectIn, type Json, type JsonObject } from '../../../../core/util/json.ts';
import { partKinds, type KindName } from '../../../../protocols/systems/parts/kinds.ts';
import { shareOfPercentile } from '../part-values.ts';
import { readPart } from '../parts.ts';
import { itemsOf, Reader, mapValues } from '../reader.ts';
import { bare, meanings, scalingWords, settingWords, timeWords, wrapperWords } from './words.ts';

/** The end of `latency_ms` or `timeoutSeconds`. */
export const UNIT_OF_KEY = /[-_](ms|s|secs?|seconds)$|(Ms|Secs?|Seconds)$/;
const RANGE = /^(\d+) ?([a-z]*) ?(?:-|~|\.\.|to) ?(\d+) ?([a-z]*)$/;

export const textOf = (value: Json | undefined): string =>
  typeof value === 'string' || typeof value === 'number' ? String(value) : '';

/** @param usual the unit of a bare number, unless its key has one */
export function correctDuration(value: Json, key = '', usual = 's'): Json {
  const [, digits, typed] = /^(?:~|about |around |大?约 ?)?([\d.]+) ?(\D*)$/.exec(textOf(value)) ?? [];
  const [unit] = meanings(typed || (UNIT_OF_KEY.exec(key)?.[0] ?? usual), timeWords);
  return digits === undefined || unit === undefined || unit === typed || value === 0 ? value : `${digits}${unit}`;
}

function correctRate(value: Json): Json {
  const [, before, digits, thousands, after] = /^(\D*)(\d+(?:\.\d+)?)(k?)(\D*)$/i.exec(textOf(value)) ?? [];
  if (digits === undefined || before === '-') return value;
  const period = /(?:\/|per |每) ?([a-z]+|秒|分|小时)/i.exec(`${before} ${after}`) ?? /^ ?[rqt]p([sm])$/i.exec(after!);
  const [unit] = meanings(period?.[1] ?? (after ? '' : 's'), timeWords);
  return unit === undefined ? value : `${Number(digits) * (thousands ? 1000 : 1)}/${unit}`;
}

const correctShare = (value: Json): Json => (typeof value === 'number' && value > 1 ? `${value}%` : value);

function correctCount(value: Json): Json {
  const [, min, , max] = RANGE.exec(textOf(value)) ?? [];
  if (max) return { min: Number(min), max: Number(max) };
  if (!isObject(value)) return Number(textOf(value)) || value;
  const entries = Object.entries(value).map(([typed, inner]) => {
    const [key = typed] = meanings(typed, scalingWords);
    return [key, key === 'target' ? correctShare(inner) : inner];
  });
  return Object.fromEntries(entries);
}

function correctWork(value: Json, key: string): Json {
  const [, min, first, max, unit] = RANGE.exec(textOf(value)) ?? [];
  if (unit) return { min: `${min}${first || unit}`, max: `${max}${unit}` };
  if (!isObject(value)) return correctDuration(value, key, 'ms');
  const mean = value['mean'] ?? value['avg'];
  if (mean !== undefined) return correctDuration(mean, key, 'ms');
  return mapValues(value, (time) => correctDuration(time, key, 'ms'));
}

function correctValue(name: string, shape: Setting, key: string, value: Json): Json {
  if (name === 'count') return correctCount(value);
  if (name === 'work') return correctWork(value, key);
  if (name === 'retries' && /^(max)?attempts$/.test(bare(key)) && typeof value === 'number') return value - 1;
  switch (shape.type) {
    case 'object':
      if (isObject(value)) return Object.entries(value).map(([own, inner]) => ({ name: own, ...objectIn(inner) }));
      return itemsOf(value, []).map(([item]) => (typeof item === 'string' ? { name: item } : item));
    case 'text':
      return shape.choices?.find((choice) => bare(choice).startsWith(bare(textOf(value)) || ' ')) ?? value;
    case 'duration':
      return correctDuration(value, key, name !== 'ttl' && Number(textOf(value)) >= 100 ? 'ms' : 's');
    case 'number':
      return quantityOf(shape, name) === 'rate' ? correctRate(value) : correctShare(value);
    default:
      return value;
  }
}

export function fits(is: KindName, settings: JsonObject, parts: readonly string[] = []): boolean {
  const reader = new Reader();
  readPart(reader, '', { is, ...settings }, parts);
  return reader.findings.length === 0;
}

/** The settings of this kind of part that a key may stand for. */
export function settingsMeant(is: KindName, key: string): readonly string[] {
  const known = Object.keys(partKinds[is].settings);
  const word = key.replace(UNIT_OF_KEY, '');
  const same = known.filter((name) => bare(name) === bare(key) || bare(name) === bare(word));
  return [...same, ...meanings(word, settingWords).filter((name) => known.includes(name))];
}

/** @returns no setting for a key that stands for none, or whose value fits none */
export function correctSetting(is: KindName, key: string, value: Json): JsonObject {
  const { settings } = partKinds[is];
  if (Object.hasOwn(settings, key) && fits(is, { [key]: value })) return { [key]: value };
  const meant = settingsMeant(is, key)
    .map((name) => ({ [name]: correctValue(name, settings[name]!, key, value) }))
    .find((setting) => fits(is, setting));
  if (meant) return meant;
  if (is === 'service' && meanings(key, scalingWords).length > 0 && key !== 'cpu' && key !== 'target') {
    return { count: correctCount({ [key]: value }) };
  }
  if ('work' in settings && key.startsWith('p') && shareOfPercentile(key)) {
    return { work: correctWork({ [key]: value }, key) };
  }
  const prefix = meanings(key, wrapperWords).length > 0 ? '' : key;
  const inner = Object.entries(isObject(value) ? value : {});
  return Object.assign({}, ...inner.map(([name, given]) => correctSetting(is, prefix + name, given)));
}

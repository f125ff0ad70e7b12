/** Which JSON can be written as a field table of AMQP 0-9-1 (section 4.2.5.5), as headers are. */
import type { Misfit } from '../../../core/model/setting.ts';
import { isObject, type Json } from '../../../core/util/json.ts';
import { shown } from '../../../core/util/shown.ts';

const NAME_BYTES_MAX = 255;

export function textLength(text: string): number {
  let length = 0;
  for (const character of text) {
    length += character < '\u0080' ? 1 : character < '\u0800' ? 2 : character.length === 1 ? 3 : 4;
  }
  return length;
}

export function misfitOfValue(value: Json, name: string): Misfit | null {
  if (typeof value === 'number' && Math.abs(value) > Number.MAX_SAFE_INTEGER) {
    return {
      key: 'settings.maximum',
      args: { name: `|${name}|`, found: Math.abs(value), maximum: Number.MAX_SAFE_INTEGER },
    };
  }
  const misfits = Array.isArray(value)
    ? value.map((item, at) => misfitOfValue(item, `${name}[${at}]`))
    : isObject(value)
      ? Object.keys(value)
          .sort()
          .map((key) => misfitOfName(key, name) ?? misfitOfValue(value[key]!, `${name}.${key}`))
      : [];
  return misfits.find((misfit) => misfit !== null) ?? null;
}

function misfitOfName(key: string, name: string): Misfit | null {
  const found = textLength(key);
  if (found <= NAME_BYTES_MAX) return null;
  return { key: 'settings.maximum', args: { name: `${name}.${shown(key)}.length`, found, maximum: NAME_BYTES_MAX } };
}

export function misfitOfHeaders(value: Json, name: string): Misfit | null {
  if (isObject(value)) return misfitOfValue(value, name);
  return { key: 'value.type', args: { path: name, found: shown(value), expected: 'Object' } };
}

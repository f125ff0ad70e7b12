import type { Json } from '../core/util/json.ts';
import type { Field } from './field.ts';
import type { Bits } from './wire.ts';

/** A whole number as `0x…`, two digits a byte. */
export const hexText = (value: number, size: number): string => `0x${value.toString(16).padStart(2 * size, '0')}`;

/** Splits the bytes of a value into bit fields. Each field has the position of these bytes, and its own mask. */
export function readBits<Result>(
  value: number,
  offset: number,
  length: number,
  body: (bits: Bits) => Result,
): { readonly result: Result; readonly parts: readonly Field[] } {
  const parts: Field[] = [];
  const partOf = (mask: number): number => Math.floor((value & mask) / (mask & -mask)) >>> 0;
  const add = (name: string, mask: number, found: Json, meaning?: string): void => {
    parts.push(
      meaning === undefined
        ? { name, value: found, offset, length, mask }
        : { name, value: found, meaning, offset, length, mask },
    );
  };
  const result = body({
    number(name, mask, names) {
      const number = partOf(mask);
      add(name, mask, number, names?.[number]);
      return number;
    },
    flag(name, mask) {
      add(name, mask, (value & mask) !== 0);
      return (value & mask) !== 0;
    },
    hex: (name, mask) => add(name, mask, hexText(partOf(mask), length)),
  });
  return { result, parts };
}

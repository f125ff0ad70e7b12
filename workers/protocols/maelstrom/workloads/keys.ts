/** The keys of transactions and logs, as Elle draws them: a few are in use, and each is replaced after its last write. */
import type { Random, WorkloadOptions } from './workload.ts';

export type Keys = {
  readonly active: readonly { readonly key: number; readonly writes: number }[];
  readonly next: number;
};

const KEY_COUNT = 10;

export function firstKeys({ keyCount }: WorkloadOptions): Keys {
  const active = Array.from({ length: keyCount ?? KEY_COUNT }, (_item, key) => ({ key, writes: 0 }));
  return { active, next: active.length };
}

/** Each place among the active keys is twice as likely as the one before. */
function drawPlace({ active }: Keys, random: Random): number {
  const bits = Math.min(active.length, 30);
  return active.length - bits + 31 - Math.clz32(1 + random((1 << bits) - 1));
}

export function drawKey(keys: Keys, random: Random): number {
  return keys.active[drawPlace(keys, random)]!.key;
}

/** A key, and a value that was never written to it: 1, 2, 3, … */
export function drawWrite(
  keys: Keys,
  { maxWritesPerKey }: WorkloadOptions,
  random: Random,
): { readonly keys: Keys; readonly key: number; readonly value: number } {
  const place = drawPlace(keys, random);
  const drawn = keys.active[place]!;
  const isSpent = drawn.writes >= maxWritesPerKey;
  const [key, value] = isSpent ? [keys.next, 1] : [drawn.key, drawn.writes + 1];
  const active = keys.active.with(place, { key, writes: value });
  return { keys: { active, next: isSpent ? keys.next + 1 : keys.next }, key, value };
}

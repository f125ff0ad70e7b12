/** Assigns each line of a history to a register. */
import { canonicalText } from '../../core/util/canonical.ts';
import { shown } from '../../io/text/input-error.ts';
import { isList, type HistoryEntry, type Value } from './entry.ts';
import type { Placed } from './order.ts';
import { CommandError } from '../system/terminal.ts';

export type KeyedEntry = HistoryEntry & { readonly key: string };

/** Jepsen's `independent` tests write the key into the value, and a read begins as `[key, null]`. */
function isTuple(value: Value): value is readonly [Value, Value] {
  return isList(value) && value.length === 2;
}

function hasTuples(placed: readonly Placed[]): boolean {
  const reads = placed.filter(({ entry }) => entry.type === 'invoke' && entry.op === 'get');
  return reads.length > 0 && reads.every(({ entry: { value } }) => isTuple(value) && value[1] === null);
}

function fromTuple({ entry, line }: Placed): Placed<KeyedEntry> {
  if (!isTuple(entry.value)) {
    throw new CommandError('line {line}: value is {value}; [key, value] is expected, as in the reads of this history', {
      line,
      value: shown(entry.value),
    });
  }
  const [key, value] = entry.value;
  return { entry: { ...entry, key: typeof key === 'string' ? key : canonicalText(key), value }, line };
}

/**
 * Every line with its key. A history without keys is that of one register, whose key is the empty text.
 * @throws CommandError where only some lines have one
 */
export function withKeys(placed: readonly Placed[]): readonly Placed<KeyedEntry>[] {
  const isKeyed = placed.some(({ entry }) => entry.key !== null);
  if (!isKeyed && hasTuples(placed)) return placed.map(fromTuple);
  return placed.map(({ entry, line }) => {
    if (isKeyed && entry.key === null) {
      throw new CommandError('line {line}: key is missing; other lines have one', { line });
    }
    return { entry: { ...entry, key: entry.key ?? '' }, line };
  });
}
